// Tests that the model finds no mistake in the objects with which a cluster starts.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

// The other presets have the objects of `kubeadm`, with more copies of its static pods.
test.each(['managed', 'kubeadm'])('the objects of the preset %s have no mistake', (preset) => {
  const cluster = bootedCluster({ preset, addons: true });
  cluster.runToIdle(20_000_000);
  const application = cluster.parts.application.at();
  const { objects } = application.around;
  const mistakes = objects.flatMap((object) => application.mistakesOf(object));
  expect(
    mistakes.map(({ name, object, because }) => `${name} ${object.kind}/${object.metadata.name}: ${because}`),
  ).toEqual([]);
  const dns = objects.filter(({ kind, metadata }) => kind === 'Service' && metadata.name === 'kube-dns');
  expect(new Set(dns.flatMap((service) => application.linksOf(service)).map(({ state }) => state))).toEqual(
    new Set(['whole']),
  );
});
