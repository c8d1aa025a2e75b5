// Tests of what policies see of requests for subresources, of posted reviews, and of objects without a name in the
// request.
// Models the attributes that apiserver/pkg/endpoints/handlers give admission.
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { ApiRequest } from '../../../../api/shared/requests/request.ts';
import { type ApiLab, createApiLab } from '../../../../testing/fixtures/api-lab.ts';

const BASE = '/apis/admissionregistration.k8s.io/v1';
const CORE = '/api/v1/namespaces/default';
const APPS = '/apis/apps/v1/namespaces/default';
/** A CEL expression that prints everything a policy sees, in one line. */
const REPORT = [
  'request.operation',
  "request.resource.resource + (has(request.subResource) ? '/' + request.subResource : '')",
  "request.kind.group + '/' + request.kind.version + '.' + request.kind.kind",
  "(has(request.name) ? request.name : '-')",
  "(has(request.namespace) ? request.namespace : '-')",
  "(object == null ? '-' : object.kind) + ' ' + (oldObject == null ? '-' : oldObject.kind)",
  'request.options.kind',
].join(" + ' ' + ");

let lab: ApiLab;
beforeAll(() => {
  lab = createApiLab();
  const labels = { app: 'w' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
  const made = [
    lab.post(`${CORE}/serviceaccounts`, { metadata: { name: 'default' } }),
    lab.post(`${CORE}/pods`, { metadata: { name: 'p' }, spec: template.spec }),
    lab.post(`${APPS}/deployments`, { metadata: { name: 'w' }, spec: { selector: { matchLabels: labels }, template } }),
    lab.post('/api/v1/namespaces', { metadata: { name: 'n' } }),
    lab.post(`${CORE}/configmaps`, { metadata: { name: 'm' } }),
    lab.post(`${BASE}/validatingadmissionpolicies`, {
      metadata: { name: 'reporter' },
      spec: {
        matchConstraints: {
          resourceRules: [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*'] }],
        },
        matchConditions: [{ name: 'asked', expression: "request.userInfo.username == 'tester'" }],
        validations: [{ expression: 'false', messageExpression: REPORT }],
      },
    }),
    lab.post(`${BASE}/validatingadmissionpolicybindings`, {
      metadata: { name: 'reporter' },
      spec: { policyName: 'reporter', validationActions: ['Deny'] },
    }),
  ];
  expect(made.map(({ code }) => code)).toEqual(made.map(() => 201));
});

const MERGE = { 'content-type': 'application/merge-patch+json' };

/** Returns what the policy saw, or `-` and the status code if the policy did not run. */
function seen(method: ApiRequest['method'], path: string, body: unknown, query: Record<string, string> = {}): string {
  const headers = method === 'PATCH' ? MERGE : {};
  const user = { name: 'tester', groups: ['system:masters'] };
  const answer = lab.ask({ method, path, query, headers, user, ...(body === undefined ? {} : { body }) });
  const { message = '' } = (answer.body ?? {}) as { readonly message?: string };
  return /denied request: (.*)$/.exec(message)?.[1] ?? `- ${answer.code}`;
}

const scale = { apiVersion: 'autoscaling/v1', kind: 'Scale', metadata: { name: 'w' }, spec: { replicas: 3 } };
const review = { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' };

describe('a policy', () => {
  test.each<readonly [string, ApiRequest['method'], string, unknown, string]>([
    [
      'a scale',
      'PUT',
      `${APPS}/deployments/w/scale`,
      scale,
      'UPDATE deployments/scale autoscaling/v1.Scale w default Scale Scale UpdateOptions',
    ],
    [
      'a patched scale',
      'PATCH',
      `${APPS}/deployments/w/scale`,
      { spec: { replicas: 2 } },
      'UPDATE deployments/scale autoscaling/v1.Scale w default Scale Scale UpdateOptions',
    ],
    [
      'a status',
      'PATCH',
      `${APPS}/deployments/w/status`,
      { status: { replicas: 1 } },
      'UPDATE deployments/status apps/v1.Deployment w default Deployment Deployment UpdateOptions',
    ],
    [
      'an eviction',
      'POST',
      `${CORE}/pods/p/eviction`,
      { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'p' } },
      'CREATE pods/eviction policy/v1.Eviction p default Eviction - CreateOptions',
    ],
    [
      'a binding',
      'POST',
      `${CORE}/pods/p/binding`,
      { metadata: { name: 'p' }, target: { kind: 'Node', name: 'x' } },
      'CREATE pods/binding /v1.Binding p default Binding - CreateOptions',
    ],
    [
      'a binding posted to the old path',
      'POST',
      `${CORE}/bindings`,
      { metadata: { name: 'p' }, target: { kind: 'Node', name: 'x' } },
      'CREATE bindings /v1.Binding p default Binding - CreateOptions',
    ],
    [
      'a request for a token',
      'POST',
      `${CORE}/serviceaccounts/default/token`,
      { spec: {} },
      'CREATE serviceaccounts/token authentication.k8s.io/v1.TokenRequest default default TokenRequest - CreateOptions',
    ],
    [
      'ephemeral containers',
      'PATCH',
      `${CORE}/pods/p/ephemeralcontainers`,
      { spec: { ephemeralContainers: [{ name: 'e', image: 'busybox' }] } },
      'UPDATE pods/ephemeralcontainers /v1.Pod p default Pod Pod UpdateOptions',
    ],
    [
      'a resize',
      'PATCH',
      `${CORE}/pods/p/resize`,
      { metadata: { labels: { x: 'y' } } },
      'UPDATE pods/resize /v1.Pod p default Pod Pod UpdateOptions',
    ],
    [
      'the deletion of a pod',
      'DELETE',
      `${CORE}/pods/p`,
      undefined,
      'DELETE pods /v1.Pod p default - Pod DeleteOptions',
    ],
    [
      'the deletion of a collection',
      'DELETE',
      `${CORE}/configmaps`,
      undefined,
      'DELETE configmaps /v1.ConfigMap - default - ConfigMap DeleteOptions',
    ],
    [
      'a generated name',
      'POST',
      `${CORE}/configmaps`,
      { metadata: { generateName: 'g-' } },
      'CREATE configmaps /v1.ConfigMap - default ConfigMap - CreateOptions',
    ],
    [
      'a namespace',
      'POST',
      '/api/v1/namespaces',
      { metadata: { name: 'o' } },
      'CREATE namespaces /v1.Namespace o o Namespace - CreateOptions',
    ],
    [
      'the removal of finalizers',
      'PUT',
      '/api/v1/namespaces/n/finalize',
      { metadata: { name: 'n' }, spec: { finalizers: [] } },
      'UPDATE namespaces/finalize /v1.Namespace n n Namespace Namespace UpdateOptions',
    ],
    ['nothing of a review', 'POST', '/apis/authentication.k8s.io/v1/selfsubjectreviews', review, '- 201'],
    ['nothing of a request for logs', 'GET', `${CORE}/pods/p/log`, undefined, '- 204'],
  ])('sees %s', (_, method, path, body, expected) => {
    expect(seen(method, path, body)).toBe(expected);
  });

  test('sees the options of the request', () => {
    const policy = `${BASE}/validatingadmissionpolicies/reporter`;
    const options =
      "(has(request.options.dryRun) ? request.options.dryRun.join() : '-') + ' ' + (has(request.options.fieldManager) ? request.options.fieldManager : '-')" +
      " + ' ' + (has(request.options.propagationPolicy) ? request.options.propagationPolicy : '-')";
    const report = (messageExpression: string) =>
      lab.patch(policy, { spec: { validations: [{ expression: 'false', messageExpression }] } }, 'merge');
    expect(report(options).code).toBe(200);
    onTestFinished(() => void report(REPORT));
    expect(seen('POST', `${CORE}/configmaps`, { metadata: { name: 'z' } }, { dryRun: 'All', fieldManager: 'me' })).toBe(
      'All me -',
    );
    expect(seen('DELETE', `${CORE}/configmaps/m`, { propagationPolicy: 'Orphan' })).toBe('- - Orphan');
  });
});
