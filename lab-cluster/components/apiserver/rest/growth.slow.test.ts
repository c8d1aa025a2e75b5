// Tests that the time for a request grows with its length, not with the square of it. Each case compares a large and a
// small request.
import { expect, test } from 'vitest';
import type { ApiRequest, ApiResponse } from '../../../api/shared/requests/request.ts';
import { type ApiLab, createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { costOf, growthOf, MAX_GROWTH } from '../../../testing/growth.ts';

type Request = Omit<ApiRequest, 'user'>;
interface Case {
  /** The larger size. */
  readonly size: number;
  readonly code: number;
  readonly request: (size: number) => Request;
  /** Creates what the request needs, in the same size. */
  readonly before?: (size: number) => Request;
}

const NAMESPACE = '/api/v1/namespaces/default';
const MAPS = `${NAMESPACE}/configmaps`;
const PODS = `${NAMESPACE}/pods`;
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const ROLES = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
const CLASSES = '/apis/storage.k8s.io/v1/storageclasses';
const JSON_TYPE = 'application/json';

const many = <T>(count: number, make: (at: number) => T): readonly T[] =>
  Array.from({ length: count }, (_, at) => make(at));
const send = (
  method: ApiRequest['method'],
  path: string,
  body: unknown,
  type = JSON_TYPE,
  query: Record<string, string> = {},
): Request => ({
  method,
  path,
  query,
  headers: { 'content-type': type },
  body: typeof body === 'string' ? body : JSON.stringify(body),
});
const map = (metadata: object, rest: object = {}): object => ({ metadata: { name: 'a', ...metadata }, ...rest });
const containers = (count: number, image = 'x'): readonly object[] => many(count, (at) => ({ name: `c${at}`, image }));
const pod = (spec: object): object => ({ metadata: { name: 'p' }, spec });
const oneContainer = (fields: object): object => pod({ containers: [{ name: 'c', image: 'x', ...fields }] });
const deployment = (list: readonly object[]): object => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'd' },
  spec: {
    selector: { matchLabels: { a: 'b' } },
    template: { metadata: { labels: { a: 'b' } }, spec: { containers: list } },
  },
});
const yaml = (text: string): Request => send('POST', MAPS, text, 'application/yaml');
const strategic = (path: string, body: unknown): Request =>
  send('PATCH', path, body, 'application/strategic-merge-patch+json');
const template = (list: readonly object[]): object => ({ spec: { template: { spec: { containers: list } } } });

const CASES: Readonly<Record<string, Case>> = {
  'YAML that consists of quotes': { size: 400_000, code: 400, request: (size) => yaml('"'.repeat(size)) },
  'YAML with many errors in a list': { size: 200_000, code: 400, request: (size) => yaml(`[${','.repeat(size)}]`) },
  // Only the first document is read, like upstream.
  'YAML with many documents': { size: 80_000, code: 422, request: (size) => yaml('---\na: b\n'.repeat(size / 8)) },
  'YAML with many aliases': {
    size: 24_000,
    code: 422,
    request: (size) => yaml(`a: &a x\nb:\n${'- *a\n'.repeat(size)}`),
  },
  'YAML with many anchors': {
    size: 12_000,
    code: 422,
    request: (size) => yaml(many(size, (at) => `a${at}: &a${at} x\n`).join('')),
  },
  'JSON with many quotes in a text': {
    size: 160_000,
    code: 201,
    request: (size) => send('POST', MAPS, map({}, { data: { a: '"'.repeat(size) } })),
  },
  'unknown fields': {
    size: 16_000,
    code: 201,
    request: (size) => send('POST', MAPS, map(Object.fromEntries(many(size, (at) => [`LABELS${at}`, 1])))),
  },
  'invalid labels': {
    size: 8_000,
    code: 422,
    request: (size) => send('POST', MAPS, map({ labels: Object.fromEntries(many(size, (at) => [`u ${at}`, 'a b'])) })),
  },
  'ports of a container': {
    size: 16_000,
    code: 201,
    request: (size) => send('POST', PODS, oneContainer({ ports: many(size, (at) => ({ containerPort: at + 1 })) })),
  },
  'containers of a pod': {
    size: 8_000,
    code: 201,
    request: (size) => send('POST', PODS, pod({ containers: containers(size) })),
  },
  'warnings about one variable': {
    size: 16_000,
    code: 201,
    request: (size) => send('POST', PODS, oneContainer({ env: many(size, () => ({ name: 'E', value: 'x' })) })),
  },
  'a quantity with many digits': {
    size: 160_000,
    code: 201,
    request: (size) => send('POST', PODS, oneContainer({ resources: { requests: { cpu: '1'.repeat(size) } } })),
  },
  'operations of a JSON patch': {
    size: 8_000,
    code: 200,
    before: () => send('POST', MAPS, map({}, { data: { k: 'v' } })),
    request: (size) =>
      send(
        'PATCH',
        `${MAPS}/a`,
        many(size, (at) => ({ op: 'add', path: `/data/k${at}`, value: 'v' })),
        'application/json-patch+json',
      ),
  },
  'a strategic merge of long lists': {
    size: 8_000,
    code: 200,
    before: (size) => send('POST', DEPLOYMENTS, deployment(containers(size))),
    request: (size) => strategic(`${DEPLOYMENTS}/d`, template(containers(size, 'y'))),
  },
  'a strategic merge that deletes': {
    size: 8_000,
    code: 200,
    before: (size) => send('POST', DEPLOYMENTS, deployment(containers(size))),
    request: (size) =>
      strategic(`${DEPLOYMENTS}/d`, template(many(size - 1, (at) => ({ name: `c${at}`, $patch: 'delete' })))),
  },
  'an apply of a long list': {
    size: 6_000,
    code: 200,
    before: (size) => send('POST', DEPLOYMENTS, deployment(containers(size))),
    request: (size) =>
      send('PATCH', `${DEPLOYMENTS}/d`, deployment(containers(size, 'y')), 'application/apply-patch+yaml', {
        fieldManager: 'm',
        force: 'true',
      }),
  },
  'a rejected update of a pod': {
    size: 4_000,
    code: 422,
    before: (size) => send('POST', PODS, pod({ containers: containers(size) })),
    request: (size) => send('PUT', `${PODS}/p`, pod({ containers: containers(size).toReversed() })),
  },
  'a rejected update of a ClusterRole': {
    size: 16_000,
    code: 422,
    before: () => send('POST', ROLES, map({}, { rules: [] })),
    request: (size) => send('PUT', `${ROLES}/a`, map({}, { rules: many(size, () => ({})) })),
  },
  'equal topologies of a StorageClass': {
    size: 64_000,
    code: 422,
    request: (size) =>
      send('POST', CLASSES, map({}, { provisioner: 'a/b', allowedTopologies: many(size, () => ({})) })),
  },
  'a label selector': {
    size: 32_000,
    code: 200,
    request: (size) => ({
      method: 'GET',
      path: MAPS,
      query: { labelSelector: many(size, (at) => `a${at}=b`).join(',') },
    }),
  },
  'a field selector': {
    size: 32_000,
    code: 200,
    request: (size) => ({
      method: 'GET',
      path: MAPS,
      query: { fieldSelector: many(size, () => 'metadata.name=b').join(',') },
    }),
  },
  'an invalid continue token': {
    size: 400_000,
    code: 400,
    request: (size) => ({ method: 'GET', path: MAPS, query: { continue: 'a'.repeat(size) } }),
  },
};

async function costAt({ before, request, code }: Case, size: number): Promise<number> {
  const lab = createLab();
  if (before !== undefined) expect(lab.ask(before(size)).code).toBe(201);
  const sent = request(size);
  let answer: ApiResponse | undefined;
  const ms = await costOf(() => (answer = lab.ask(sent)));
  expect(answer?.code, JSON.stringify(answer?.body).slice(0, 300)).toBe(code);
  return ms;
}

function createLab(): ApiLab {
  const lab = createApiLab();
  lab.post(`${NAMESPACE}/serviceaccounts`, { metadata: { name: 'default' } });
  return lab;
}

test.each(Object.entries(CASES))('%s', async (_, one) => {
  expect(await growthOf(one.size, (size) => costAt(one, size))).toBeLessThan(MAX_GROWTH);
});
