// testing/tutorials/cases/preset-cka.sh has what users type in this cluster.
import { expect, test } from 'vitest';
import { TypedLab } from '../../testing/sessions/typed-lab.ts';
import { createCluster } from '../create-cluster.ts';

test('replays a connection from the control plane exactly, and saves an added worker under its name', async () => {
  const lab = await TypedLab.start({ preset: 'cka', workers: 1 });
  lab.type('kubelab worker add; kubectl run web --image=nginx; kubectl wait pod/web --for=condition=Ready; sleep 3');
  expect(lab.type(`curl -sS -m 2 $(kubectl get pod web -o jsonpath='{.status.podIP}')`)).toContain('Welcome to nginx');
  const { fragment } = await lab.call('makeLink', { files: {}, commands: [] });
  expect(await lab.call('openLink', { address: fragment })).toEqual({ type: 'replayed' });
  const { nodes } = createCluster({ preset: 'cka', resume: lab.cluster.save() ?? expect.unreachable() }).parts.machines;
  expect(nodes.map(({ name, address }) => `${name} ${address}`)).toEqual([
    'controlplane 10.0.0.10',
    'node01 10.0.1.1',
    'node02 10.0.1.2',
  ]);
}, 60_000);
