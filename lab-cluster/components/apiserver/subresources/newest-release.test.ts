// Tests what 1.37 changes in requests. No real server was at hand, so the answers follow its source.
import { expect, test } from 'vitest';
import type { Status } from '../../../api/shared/errors/status.ts';
import { NEWEST_RELEASE } from '../../../api/shared/releases/release.ts';
import { finished } from '../../../base/sim/task.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { outcomeOf, PODS } from '../../../testing/fixtures/kubelet-lab.ts';

const lab = createApiLab({
  release: NEWEST_RELEASE,
  outbound: ({ address, port }) => finished({ ok: true, code: 200, headers: [], body: `${address}:${port}` }),
});
const WEB = `${PODS}/web`;
lab.post('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
lab.post(PODS, { metadata: { name: 'web' }, spec: { containers: [{ name: 'c', image: 'i' }] } });
lab.patch(
  `${WEB}/status`,
  { status: { phase: 'Running', podIP: '192.0.2.5', conditions: [{ type: 'Ready', status: 'True' }] } },
  'merge',
);

test('rejects a binding with an invalid node name or label', () => {
  const bind = (name: string, labels: object) =>
    outcomeOf(lab.post(`${WEB}/binding`, { metadata: { name: 'web', labels }, target: { name } }));
  expect(bind('Node', {})).toMatch(/^500 target.name: Invalid value: "Node": a lowercase RFC 1123 subdomain/);
  expect(bind('node', { 'a/b/c': '' })).toMatch(/^500 metadata.labels: Invalid value: "a\/b\/c": a valid label key/);
});

test('names the budget as the cause of a forbidden eviction', () => {
  const budgets = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';
  const disruptedPods = Object.fromEntries(
    Array.from({ length: 2001 }, (_, index) => [`p${index}`, '2026-01-01T00:00:00Z']),
  );
  lab.post(budgets, { metadata: { name: 'all' }, spec: { selector: {}, minAvailable: 1 } });
  lab.patch(`${budgets}/all/status`, { status: { observedGeneration: 1, disruptedPods } }, 'merge');
  lab.run(100);
  const { body } = lab.post(`${WEB}/eviction`, {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name: 'web' },
  });
  const message =
    'The disruption budget all does not allow evicting pods currently: too many pending evictions not confirmed by PDB controller';
  expect((body as Status).details?.causes).toEqual([{ reason: 'DisruptionBudget', message }]);
});

test.each([
  ['ready', true, '200 192.0.2.5:8080'],
  ['unready', false, '503 no endpoints available for service "unready"'],
])('the proxy reads the EndpointSlices of a Service: %s', (name, ready, outcome) => {
  lab.post('/apis/discovery.k8s.io/v1/namespaces/default/endpointslices', {
    metadata: { name, labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    ports: [{ name: 'http', port: 8080 }],
    endpoints: [
      {
        addresses: ['192.0.2.5'],
        conditions: { ready },
        targetRef: { kind: 'Pod', namespace: 'default', name: 'web' },
      },
    ],
  });
  lab.run(100);
  expect(outcomeOf(lab.get(`/api/v1/namespaces/default/services/${name}:http/proxy/a`))).toBe(outcome);
});

test.each([
  ['merge-patch+json', '{', '400 invalid JSON patch'],
  ['apply-patch+yaml', 'a: [', '400 error encoding patch: yaml: line 1: did not find expected node content'],
])('rejects a malformed %s', (type, body, outcome) => {
  const headers = { 'content-type': `application/${type}` };
  expect(outcomeOf(lab.ask({ method: 'PATCH', path: WEB, query: { fieldManager: 'a' }, headers, body }))).toBe(outcome);
});

test('rejects an unsafe deletion of a sound object, and of a collection', () => {
  const options = { ignoreStoreReadErrorWithClusterBreakingPotential: true };
  expect(outcomeOf(lab.delete(WEB, options))).toMatch(/^409 .* because the object is decodable from storage$/);
  expect(outcomeOf(lab.delete(PODS, options))).toMatch(/^422 .* is not allowed with DELETECOLLECTION/);
});

test('marks only the newest of two default StorageClasses', () => {
  const path = '/apis/storage.k8s.io/v1/storageclasses';
  for (const name of ['a', 'b']) {
    lab.post(path, {
      metadata: { name, annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
      provisioner: 'p',
    });
    lab.run(1000);
  }
  const { body } = lab.ask({
    method: 'GET',
    path,
    headers: { accept: 'application/json;as=Table;g=meta.k8s.io;v=v1' },
  });
  expect((body as unknown as { rows: { cells: string[] }[] }).rows.map(({ cells }) => cells[0])).toEqual([
    'a',
    'b (default)',
  ]);
});
