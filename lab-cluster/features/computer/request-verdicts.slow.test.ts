// Tests the verdict on requests that pass an Ingress controller: it is what curl got, with what happened behind the
// controller.
import { expect, test } from 'vitest';
import type { PacketWalk } from '../../components/network/packet-walk-types.ts';
import { ScriptRunner } from './script-runner.ts';
import { applySample } from '../../testing/fixtures/apply-sample.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import { deploymentManifest } from '../../testing/fixtures/manifests.ts';
import { completeWalk } from '../../cluster/observe/observe-request.ts';

test('a request through an Ingress has the result that curl got, and the assumptions about its backend', () => {
  const cluster = bootedCluster({ addons: true });
  const client = new ClusterClient(cluster);
  const network = '/apis/networking.k8s.io/v1/namespaces/default';
  applySample(client, 'ingress-nginx.yaml');
  client.run(30);
  const backends = { web: 80, own: 80, closed: 81, fenced: 80, empty: 80 };
  for (const [name, targetPort] of Object.entries(backends)) {
    const image = name === 'own' ? 'example/shop:1' : 'nginx:1.27';
    if (name !== 'empty')
      client.post('/apis/apps/v1/namespaces/default/deployments', deploymentManifest(name, 1, image));
    const spec = { selector: { app: name }, ports: [{ port: 80, targetPort }] };
    client.post('/api/v1/namespaces/default/services', { metadata: { name }, spec });
    const paths = [{ path: '/', pathType: 'Prefix', backend: { service: { name, port: { number: 80 } } } }];
    client.post(`${network}/ingresses`, {
      metadata: { name },
      spec: { ingressClassName: 'nginx', rules: [{ host: name, http: { paths } }] },
    });
  }
  client.post(`${network}/networkpolicies`, {
    metadata: { name: 'fence' },
    spec: { podSelector: { matchLabels: { app: 'fenced' } } },
  });
  client.run(30);
  let last: PacketWalk | undefined;
  cluster.onPacket((walk) => (last = walk));
  const runner = new ScriptRunner(cluster);
  const results = Object.keys(backends).map((name) => {
    const { stdout } = runner.run(
      `curl -s -m 3 -o /dev/null -w '%{http_code}' -H 'Host: ${name}' 198.51.100.1; sleep 0.2`,
    );
    const { reply, assumed, flow } = completeWalk(cluster, last as PacketWalk);
    const isAssumed = assumed?.texts.some((text) => text.includes('example/shop:1')) === true;
    return [name, stdout, reply?.result, reply?.text, flow?.path?.failure?.station, isAssumed];
  });
  expect(results).toEqual([
    ['web', '200', 'received', 'answered 200 OK', undefined, false],
    ['own', '200', 'received', 'answered 200 OK', undefined, true],
    ['closed', '502', 'failed', 'answered 502 Bad Gateway', 'port', false],
    ['fenced', '000', 'failed', 'sent no answer: the client gave up after 3 s', 'ingress', false],
    ['empty', '503', 'failed', expect.stringMatching(/^answered 503 Service/), 'route', false],
  ]);
});
