// Stories of the controllers that are one file each, and of the namespace controller.
import { expect } from 'vitest';
import { controllerStories } from '../../testing/stories/control-plane-story.ts';
import { podSpec, WEB, webPod, workload } from '../../testing/stories/workloads.ts';
import { rootCaController } from './certificates/root-ca.ts';
import { clusterRoleAggregationController } from './clusterrole-aggregation.ts';
import type { Controller } from './define-controller.ts';
import { disruptionController } from './disruption.ts';
import { namespaceController } from './namespace/namespace.ts';
import { podGarbageCollector } from './pod-garbage-collector.ts';
import { resourceQuotaController } from './resource-quota.ts';
import { serviceAccountTokenController } from './service-account-token.ts';
import { serviceAccountController } from './service-account.ts';
import { serviceCidrsController } from './service-cidrs.ts';

const story = (...controllers: Controller[]) => controllerStories(import.meta.dirname, ...controllers);
const finalizers = ['example.com/keep'];
const BUDGET = 'poddisruptionbudgets/web';
const selector = { matchLabels: WEB };

story(serviceAccountController, rootCaController)(
  'namespace-defaults',
  'a namespace keeps its account and certificate until it is deleted',
  (s) => {
    s.reject(/POST .*serviceaccounts/);
    s.reject(/POST .*configmaps/);
    s.create('namespaces/team');
    s.patch('configmaps/team/kube-root-ca.crt', { data: { more: 'x' } });
    s.patch('configmaps/team/kube-root-ca.crt', { data: { 'ca.crt': 'x' } });
    s.delete('serviceaccounts/team/default');
    s.delete('namespaces/team');
    s.delete('serviceaccounts/team/default');
    s.delete('configmaps/team/kube-root-ca.crt');
  },
);

story(namespaceController)('namespace-deletion', 'a namespace loses its pods first, and names what keeps it', (s) => {
  s.given('a namespace with a running pod, and a ConfigMap with a finalizer', () => {
    s.create('namespaces/team');
    s.create('serviceaccounts/team/default');
    s.create('pods/team/p', webPod({}, { nodeName: 'node-1' }));
    s.create('configmaps/team/held', { metadata: { finalizers } });
  });
  s.reject(/GET .*namespaces\/team$/);
  s.reject(/PUT .*status/);
  s.delete('namespaces/team');
  s.wait(6);
  s.delete('pods/team/p', { gracePeriodSeconds: 0 });
  s.reject(/DELETE .*secrets/);
  s.reject(/GET .*limitranges/);
  s.wait(6);
  s.patch('configmaps/team/held', { metadata: { finalizers: null } });
  s.reject(/PUT .*finalize/);
  s.wait(20);
});

story(serviceAccountTokenController)(
  'tokens',
  'a token Secret is filled, repaired, and deleted with its account',
  (s) => {
    const secret = (account: string, more = {}) => ({
      type: 'kubernetes.io/service-account-token',
      metadata: { annotations: { 'kubernetes.io/service-account.name': account, ...more } },
    });
    s.reject(/GET .*serviceaccounts\/default/);
    s.reject(/PUT/);
    s.create('secrets/token', secret('default'));
    for (const data of [{ namespace: 'eA==' }, { 'ca.crt': null }, { token: null }, { token: 'eA==' }])
      s.patch('secrets/token', { data });
    expect(s.get('secrets/token')).toMatchObject({ data: { namespace: btoa('default'), token: 'eA==' } });
    s.create('secrets/earlier', secret('default', { 'kubernetes.io/service-account.uid': 'earlier' }));
    s.create('secrets/plain', { ...secret('missing'), type: 'Opaque' });
    s.reject(/DELETE/);
    s.delete('serviceaccounts/default');
  },
);

story(clusterRoleAggregationController)(
  'aggregation',
  'an aggregated role has the rules of matching roles once each, by name',
  (s) => {
    const rule = (resource: string) => ({ apiGroups: [''], resources: [resource], verbs: ['get'] });
    s.given('the roles b and a', () => {
      s.create('clusterroles/b', { metadata: { labels: WEB }, rules: [rule('pods'), rule('nodes')] });
      s.create('clusterroles/a', { metadata: { labels: WEB }, rules: [rule('secrets'), rule('pods')] });
    });
    s.reject(/PATCH/);
    s.create('clusterroles/sum', { metadata: { labels: WEB }, aggregationRule: { clusterRoleSelectors: [selector] } });
    s.patch('clusterroles/a', { metadata: { labels: null } });
  },
);

story(resourceQuotaController)(
  'quota',
  'a quota frees what ended or deleted objects used, and corrects itself every five minutes',
  (s) => {
    const containers = [{ name: 'c', image: 'nginx', resources: { requests: { cpu: '100m' } } }];
    s.create('pods/p', { spec: podSpec({ containers }) });
    s.create('configmaps/here');
    s.create('configmaps/kube-public/elsewhere');
    s.reject(/PUT/);
    s.create('resourcequotas/all', { spec: { hard: { pods: '5', 'requests.cpu': '1', configmaps: '5' } } });
    s.create('resourcequotas/best-effort', { spec: { hard: { pods: '5' }, scopes: ['BestEffort'] } });
    s.endPod('pods/p', 0);
    s.delete('resourcequotas/best-effort');
    s.delete('configmaps/here');
    s.patch('resourcequotas/all', { spec: { hard: { configmaps: null } } });
    for (const pods of ['3', '4']) {
      s.setStatus('resourcequotas/all', { used: { pods } });
      s.wait(300);
    }
  },
);

story(disruptionController)(
  'budget',
  'a budget counts against the replicas of the Deployment, and expects evicted pods for two minutes',
  (s) => {
    s.given('a Deployment of 3 replicas, with a ready pod in each of two ReplicaSets', () => {
      s.create('deployments/web', workload({ replicas: 3 }));
      for (const name of ['a', 'b']) {
        s.create(`replicasets/${name}`, { metadata: s.ownedBy('deployments/web'), ...workload() });
        s.create(`pods/${name}`, webPod(s.ownedBy(`replicasets/${name}`)));
      }
      s.runPods();
    });
    s.reject(/PUT/);
    s.create(BUDGET, { spec: { selector, maxUnavailable: '34%' } });
    s.setStatus(BUDGET, { disruptedPods: { a: s.timestamp } });
    s.wait(125);
    s.patch(BUDGET, { spec: { maxUnavailable: null, minAvailable: '50%' } });
    s.create('pods/bare', webPod());
    s.patch(BUDGET, { spec: { minAvailable: 1 } });
    s.delete('pods/a');
  },
);

story(disruptionController)(
  'budget-owners',
  'a budget allows no eviction while it cannot find the size of a controller',
  (s) => {
    s.create(BUDGET, { spec: { selector, maxUnavailable: 1 } });
    s.create('configmaps/owner');
    s.create('pods/a', webPod(s.ownedBy('configmaps/owner')));
    s.patch('pods/a', {
      metadata: {
        ownerReferences: [
          { $patch: 'replace' },
          { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'gone', uid: 'u', controller: true },
        ],
      },
    });
    s.patch(BUDGET, { spec: { maxUnavailable: null } });
    s.delete(BUDGET);
  },
);

story(podGarbageCollector)('pod-garbage', 'pods that no kubelet will end are marked as failed and deleted', (s) => {
  s.given('pods on the nodes "lost", "back" and "broken", of which only the last exists', () => {
    s.addNode('broken', { conditions: [{ type: 'Ready', status: 'Unknown' }] });
    for (const nodeName of ['lost', 'back', 'broken']) s.create(`pods/on-${nodeName}`, webPod({}, { nodeName }));
    s.create('pods/stays', webPod({}, { nodeName: 'broken' }));
    s.create('pods/unscheduled', webPod({ finalizers }));
  });
  s.addNode('back');
  s.delete('pods/unscheduled');
  s.delete('pods/on-broken');
  s.wait(20);
  s.reject(/DELETE/);
  s.patch('nodes/broken', { spec: { taints: [{ key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' }] } });
  s.wait(20);
  s.reject(/GET .*nodes\/lost/);
  s.reject(/PATCH/);
  s.wait(20);
});

story(serviceCidrsController)(
  'service-ranges',
  'a deleted range stays while only it contains the address of a Service',
  (s) => {
    const range = (cidr: string) => ({ spec: { cidrs: [cidr] } });
    s.reject(/PATCH .*more$/);
    s.reject(/PATCH .*status/);
    s.create('servicecidrs/more', range('10.200.0.0/24'));
    s.create('services/web', { spec: { clusterIP: '10.200.0.9', ports: [{ port: 80 }] } });
    s.delete('servicecidrs/more');
    s.wait(20);
    s.create('servicecidrs/wider', range('10.200.0.0/20'));
    s.delete('servicecidrs/wider');
    s.delete('services/web');
    s.reject(/PATCH/);
    s.wait(10);
  },
);

story(namespaceController)(
  'namespace-aggregated',
  'a namespace waits for aggregated servers, and deletes what they hold',
  (s) => {
    const resources = [
      { resource: 'boats', scope: 'Namespaced', verbs: ['delete', 'list'] },
      { resource: 'nets', scope: 'Namespaced', verbs: ['delete', 'deletecollection'] },
      { resource: 'harbours', scope: 'Cluster', verbs: ['delete'] },
      { resource: 'reports', scope: 'Namespaced', verbs: ['list'] },
    ];
    const discovery = (freshness: string) => ({
      items: [
        {
          metadata: { name: 'example.com' },
          versions: ['v2', 'v1'].map((version) => ({ version, freshness, resources })),
        },
      ],
    });
    s.create('namespaces/team');
    s.answer(/GET \/apis$/, discovery('Stale'));
    s.answer(/example.com/, { items: [{ metadata: { name: 'kept' } }, {}] });
    s.reject(/DELETE .*boats\/kept$/);
    s.reject(/DELETE .*nets$/, 'NotFound');
    s.delete('namespaces/team');
    s.wait(5);
    s.step('the server is back and has no objects', () => {
      s.answer(/GET \/apis$/, discovery('Current'));
      s.answer(/example.com\/v2.*(boats|nets)$/, {}, 404);
    });
    s.wait(5);
  },
);
