// Tests in a simulated cluster what the card and the picture blame when calls fail, and what they say after a repair.
import { expect, test } from 'vitest';
import { trafficAt } from '../../lab-cluster/cluster/observe/observe-traffic.ts';
import { ScriptRunner } from '../../lab-cluster/features/computer/script-runner.ts';
import type { Cluster } from '../../lab-cluster/index.ts';
import { flowManifest, flowService, flowWorkload } from '../../lab-cluster/manifests/project/needs/testing.ts';
import { bootedCluster } from '../../lab-cluster/testing/fixtures/boot.ts';
import { viewOf } from '../dev/cluster-state.ts';
import { captionOf } from './subject.ts';
import type { ViewState } from './view-state.ts';

const PROXY = 'server { listen 80; location / { proxy_pass http://api:8080; } }';
/** It looks the name up for each request. */
const RESOLVING_PROXY = `server { listen 80; resolver 10.96.0.10 valid=1s; set $api http://api.default.svc.cluster.local:8080;
  location / { proxy_pass $api; } }`;
const POLICY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: front-egress }
spec:
  podSelector: { matchLabels: { app: front } }
  policyTypes: [Egress]
  egress: [{ to: [{ podSelector: { matchLabels: { app: api } } }] }]`;
const CURL = 'sleep 5; curl -s -m 60 -o /dev/null 198.51.100.1; sleep 2';
const setPort = (port: number) =>
  `kubectl patch service api -p '{"spec":{"ports":[{"port":8080,"targetPort":${port}}]}}'`;

/** nginx in front calls the Service api, which sends to `targetPort`. */
function shopAfter(script: string, targetPort = 80, proxy = PROXY): Cluster {
  const shop = [
    flowManifest('ConfigMap', 'conf', `data: { default.conf: ${JSON.stringify(proxy)} }`),
    flowWorkload('front', {
      container: 'volumeMounts: [{ name: c, mountPath: /etc/nginx/conf.d }]',
      pod: 'volumes: [{ name: c, configMap: { name: conf } }]',
    }),
    flowService('front', 'front', 'type: LoadBalancer, ports: [{ port: 80 }]'),
    flowWorkload('api'),
    flowService('api', 'api', `ports: [{ port: 8080, targetPort: ${targetPort} }]`),
  ];
  const cluster = bootedCluster({ addons: true });
  const shell = new ScriptRunner(cluster, { files: { 'shop.yaml': shop.join('\n---\n'), 'policy.yaml': POLICY } });
  shell.run(`kubectl apply -f shop.yaml; kubectl scale deploy front --replicas=2; sleep 30; ${script}`);
  return cluster;
}

function applicationView(cluster: Cluster): ViewState {
  const diagram = cluster.diagrams.at(undefined, cluster.diagrams.basisAt(undefined, cluster.verdicts()));
  const application = { diagram, traffic: trafficAt(cluster.parts, diagram), isPast: false };
  return { ...viewOf(cluster), application, actions: cluster.episodes(10).toReversed() };
}

test('a policy that blocks DNS is the object to edit, also after a request has failed', () => {
  const view = applicationView(shopAfter(`kubectl apply -f policy.yaml; ${CURL}`, 80, RESOLVING_PROXY));
  const { text, repair } = captionOf(view);
  expect(repair?.object).toBe('networkpolicies/default/front-egress');
  expect(text).toMatch(/dropped the DNS query.* CoreDNS\.$/);
  expect(captionOf({ ...view, application: undefined }).repair?.object).toBe(repair?.object);
});

test.each([
  ['from the start', CURL, 81],
  ['since an edit', `${setPort(81)}; ${CURL}`, 80],
])('the card blames the Service, and not its caller, if it is wrong %s', (_, script, targetPort) => {
  const view = applicationView(shopAfter(script, targetPort));
  const front = view.application?.diagram.cards.find(({ key }) => key === 'deployments/default/front')?.workload;
  expect(front?.trouble).toBe('waiting');
  expect(front?.pods.map(({ state }) => state)).not.toContain('failing');
  expect(captionOf(view).placeText).toBe('Problem 1 of 1');
  expect(captionOf(view).repair?.object).toBe('services/default/api');
});

test('after a repair the card says so, and offers a request in place of the calls that failed before', () => {
  const cluster = shopAfter(`${setPort(81)}; ${CURL}; ${setPort(80)}; sleep 5`);
  const repaired = { text: 'The mistake is repaired.', root: cluster.newestEpisode, objects: ['services/default/api'] };
  expect(captionOf({ ...applicationView(cluster), repaired })).toMatchObject({
    text: expect.stringMatching(/^The mistake is repaired\. /),
    caveat: 'The failed calls are from before the repair.',
    offer: { label: expect.stringMatching(/Open My App|Send Request/) },
  });
  const ofAnother = { ...repaired, objects: ['services/default/other'] };
  expect(captionOf({ ...applicationView(cluster), repaired: ofAnother }).tone).toBe('bad');
});

test('a repair that has not worked is not announced', () => {
  const cluster = shopAfter(`${setPort(81)}; ${setPort(82)}; ${CURL}`);
  const repaired = { text: 'The mistake is repaired.', root: cluster.newestEpisode, objects: ['services/default/api'] };
  const { tone, text } = captionOf({ ...applicationView(cluster), repaired });
  expect(tone).toBe('bad');
  expect(text).not.toContain('repaired');
});
