// Tests of server-side apply: creation, owners, conflicts, force, removed fields, and errors.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject, ManagedFieldsEntry } from '../../../api/shared/object/object.ts';
import type { ApiResponse } from '../../../api/shared/requests/request.ts';
import { type ApiLab, createApiLab } from '../../../testing/fixtures/api-lab.ts';

const WEB = '/apis/apps/v1/namespaces/default/deployments/web';
const MAP = '/api/v1/namespaces/default/configmaps/m';

function apply(
  lab: ApiLab,
  path: string,
  body: unknown,
  fieldManager: string,
  query: Record<string, string> = {},
): ApiResponse {
  return lab.ask({
    method: 'PATCH',
    path,
    body,
    headers: { 'content-type': 'application/apply-patch+yaml', 'user-agent': 'test' },
    query: { fieldManager, ...query },
  });
}

function configMap(data: Readonly<Record<string, string>>): unknown {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'm' }, data };
}

interface Container {
  readonly name: string;
  readonly image: string;
  readonly [field: string]: unknown;
}

function deployment(containers: readonly Container[], spec: object = {}): unknown {
  const labels = { app: 'web' };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } }, ...spec },
  };
}

const C = { name: 'c', image: 'nginx' };

function dataOf(response: ApiResponse): unknown {
  return (response.body as { data?: unknown }).data;
}

function ownersOf(response: ApiResponse): readonly ManagedFieldsEntry[] {
  return (response.body as KubeObject).metadata.managedFields ?? [];
}

function statusOf(response: ApiResponse): Status {
  return response.body as Status;
}

describe('creating an object by an apply', () => {
  it('requires permission to create, while a change only requires permission to patch', () => {
    const lab = createApiLab();
    const api = 'rbac.authorization.k8s.io';
    const rules = [{ apiGroups: [''], resources: ['configmaps'], verbs: ['patch'] }];
    const metadata = { name: 'patcher' };
    lab.post(`/apis/${api}/v1/clusterroles`, { apiVersion: `${api}/v1`, kind: 'ClusterRole', metadata, rules });
    const roleRef = { apiGroup: api, kind: 'ClusterRole', name: 'patcher' };
    const subjects = [{ apiGroup: api, kind: 'User', name: 'jane' }];
    lab.post(`/apis/${api}/v1/clusterrolebindings`, {
      apiVersion: `${api}/v1`,
      kind: 'ClusterRoleBinding',
      metadata,
      roleRef,
      subjects,
    });
    const asJane = (): ApiResponse =>
      lab.ask({
        method: 'PATCH',
        path: MAP,
        body: configMap({ a: '1' }),
        headers: { 'content-type': 'application/apply-patch+yaml' },
        query: { fieldManager: 'jane' },
        user: { name: 'jane', groups: ['system:authenticated'] },
      });
    const refused = asJane();
    expect(refused.code).toBe(403);
    expect((refused.body as Status).message).toBe(
      'configmaps "m" is forbidden: User "jane" cannot create resource "configmaps" in API group "" in the namespace "default"',
    );
    expect(apply(lab, MAP, configMap({ a: '1' }), 'other').code).toBe(201);
    expect(asJane().code).toBe(200);
  });
});

describe('an apply', () => {
  it('creates a missing object, and owns only the fields that it sets', () => {
    const lab = createApiLab();
    const created = apply(
      lab,
      MAP,
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: m}\ndata: {k: v1, only: a}\n',
      'a',
    );
    expect(created.code).toBe(201);
    expect(ownersOf(created).map(({ manager, operation, fieldsV1 }) => ({ manager, operation, fieldsV1 }))).toEqual([
      { manager: 'a', operation: 'Apply', fieldsV1: { 'f:data': { 'f:k': {}, 'f:only': {} } } },
    ]);
  });

  it('without a change writes nothing', () => {
    const lab = createApiLab();
    const created = apply(lab, MAP, configMap({ k: 'v1' }), 'a').body as KubeObject;
    lab.run(5_000);
    expect((apply(lab, MAP, configMap({ k: 'v1' }), 'a').body as KubeObject).metadata).toEqual(created.metadata);
  });

  it("is rejected with upstream's message if another manager owns a field with another value", () => {
    const lab = createApiLab();
    apply(lab, MAP, configMap({ k: 'v1', l: 'v1' }), 'a');
    const one = apply(lab, MAP, configMap({ k: 'v2' }), 'b');
    expect([one.code, statusOf(one).message]).toEqual([
      409,
      'Apply failed with 1 conflict: conflict with "a": .data.k',
    ]);
    const two = apply(lab, MAP, configMap({ k: 'v2', l: 'v2' }), 'b');
    expect(statusOf(two).message).toBe('Apply failed with 2 conflicts: conflicts with "a":\n- .data.k\n- .data.l');
    expect(statusOf(two).details?.causes).toEqual([
      { reason: 'FieldManagerConflict', message: 'conflict with "a"', field: '.data.k' },
      { reason: 'FieldManagerConflict', message: 'conflict with "a"', field: '.data.l' },
    ]);
  });

  it('also conflicts with updates, and the error names their version', () => {
    const lab = createApiLab();
    lab.post('/apis/apps/v1/namespaces/default/deployments', deployment([C], { replicas: 2 }));
    const refused = apply(lab, WEB, deployment([C], { replicas: 3 }), 'b');
    expect(statusOf(refused).message).toBe(
      'Apply failed with 1 conflict: conflict with "unknown" using apps/v1: .spec.replicas',
    );
  });

  it('with force takes fields from their owner', () => {
    const lab = createApiLab();
    apply(lab, MAP, configMap({ k: 'v1', only: 'a' }), 'a');
    const forced = apply(lab, MAP, configMap({ k: 'v2' }), 'b', { force: 'true' });
    expect(dataOf(forced)).toEqual({ k: 'v2', only: 'a' });
    expect(ownersOf(forced).map(({ fieldsV1 }) => fieldsV1)).toEqual([
      { 'f:data': { 'f:only': {} } },
      { 'f:data': { 'f:k': {} } },
    ]);
  });

  it('removes the fields that it no longer contains, unless another manager owns them', () => {
    const lab = createApiLab();
    apply(lab, MAP, configMap({ mine: '1', ours: '1' }), 'a');
    apply(lab, MAP, configMap({ ours: '1' }), 'b');
    const left = apply(lab, MAP, configMap({ other: '1' }), 'a');
    expect(dataOf(left)).toEqual({ ours: '1', other: '1' });
  });

  it("merges lists by their keys, and removes only the manager's own items", () => {
    const lab = createApiLab();
    apply(lab, WEB, deployment([C, { name: 'mine', image: 'i' }]), 'a');
    const both = apply(lab, WEB, deployment([{ name: 'sidecar', image: 's' }]), 'b');
    expect(containerNames(both)).toEqual(['c', 'mine', 'sidecar']);
    const left = apply(lab, WEB, deployment([C]), 'a');
    expect(containerNames(left)).toEqual(['c', 'sidecar']);
  });

  it('keeps the order of the applied list, with the items of others between', () => {
    const lab = createApiLab();
    const named = (name: string): Container => ({ name, image: 'i' });
    apply(lab, WEB, deployment(['a', 'b', 'c'].map(named)), 'one');
    const turned = apply(lab, WEB, deployment(['c', 'x', 'a'].map(named)), 'two');
    expect(containerNames(turned)).toEqual(['b', 'c', 'x', 'a']);
  });

  it('with dryRun changes nothing', () => {
    const lab = createApiLab();
    expect(apply(lab, MAP, configMap({ k: 'v' }), 'a', { dryRun: 'All' }).code).toBe(201);
    expect(lab.get(MAP).code).toBe(404);
  });

  it('of the status owns status fields under its subresource, and cannot set the spec', () => {
    const lab = createApiLab();
    apply(lab, WEB, deployment([C], { replicas: 1 }), 'a');
    const status = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web' },
      spec: { replicas: 9 },
      status: { replicas: 1 },
    };
    const answer = apply(lab, `${WEB}/status`, status, 'controller');
    expect((answer.body as unknown as { spec: { replicas: number } }).spec.replicas).toBe(1);
    const entry = ownersOf(answer).find(({ manager }) => manager === 'controller');
    expect(entry).toMatchObject({
      subresource: 'status',
      operation: 'Apply',
      fieldsV1: { 'f:status': { 'f:replicas': {} } },
    });
    expect(entry?.fieldsV1).not.toHaveProperty('f:spec');
  });

  it('by kubectl takes over fields of client-side apply, and keeps its annotation up to date', () => {
    const lab = createApiLab();
    const annotations = {
      'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(deployment([C], { replicas: 2 })),
    };
    const before = deployment([C], { replicas: 2 }) as { metadata: object };
    const query = { fieldManager: 'kubectl-client-side-apply' };
    lab.post(
      '/apis/apps/v1/namespaces/default/deployments',
      { ...before, metadata: { name: 'web', annotations } },
      query,
    );
    expect(apply(lab, WEB, deployment([C], { replicas: 3 }), 'someone').code).toBe(409);
    const moved = apply(lab, WEB, deployment([C], { replicas: 3 }), 'kubectl');
    expect(moved.code).toBe(200);
    const lastApplied = (moved.body as KubeObject).metadata.annotations?.[
      'kubectl.kubernetes.io/last-applied-configuration'
    ];
    expect(JSON.parse(lastApplied ?? '')).toMatchObject({ spec: { replicas: 3 } });
  });

  it.each<[string, unknown, Record<string, string>, number, string]>([
    [
      'without a manager',
      configMap({}),
      { fieldManager: '' },
      422,
      'fieldManager: Required value: is required for apply patch',
    ],
    [
      'with managedFields',
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'm', managedFields: [{}] } },
      {},
      400,
      'metadata.managedFields must be nil',
    ],
    [
      'of another kind',
      { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'm' } },
      {},
      400,
      'invalid object type: /v1, Kind=Secret',
    ],
    [
      'of another name',
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'x' } },
      {},
      400,
      'the name of the object (x) does not match the name on the URL (m)',
    ],
    [
      'with an unknown field',
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'm' }, dat: {} },
      {},
      500,
      'failed to create typed patch object (/m; /v1, Kind=ConfigMap): .dat: field not declared in schema',
    ],
    [
      'with a number for a text',
      configMap({ k: 1 as unknown as string }),
      {},
      500,
      'failed to create typed patch object (/m; /v1, Kind=ConfigMap): .data.k: expected string, got &value.valueUnstructured{Value:1}',
    ],
    [
      'with a text for a map',
      configMap('x' as unknown as Record<string, string>),
      {},
      500,
      'failed to create typed patch object (/m; /v1, Kind=ConfigMap): .data: expected map, got &{x}',
    ],
    [
      'with an unreadable time',
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'm', deletionTimestamp: 'a/b' } },
      {},
      500,
      'failed to convert new object (/m; /v1, Kind=ConfigMap) to proper version: unable to convert unstructured object to /v1, ' +
        'Kind=ConfigMap: parsing time "a/b" as "2006-01-02T15:04:05Z07:00": cannot parse "a/b" as "2006"',
    ],
    [
      'with bytes that are not base64',
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'm' }, binaryData: { k: 'a.b' } },
      {},
      500,
      'unable to convert unstructured object to /v1, Kind=ConfigMap: error decoding from json: illegal base64 data at input byte 1',
    ],
  ])('%s is rejected', (_, body, query, code, words) => {
    const answer = apply(createApiLab(), MAP, body, 'a', query);
    expect([answer.code, statusOf(answer).message]).toEqual([code, expect.stringContaining(words)]);
  });

  it('adds an item if a key is null, because only an absent key has a default', () => {
    const lab = createApiLab();
    const service = (port: object): unknown => ({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 's' },
      spec: { ports: [port] },
    });
    const path = '/api/v1/namespaces/default/services/s';
    expect(apply(lab, path, service({ port: 80 }), 'a').code).toBe(201);
    expect(apply(lab, path, service({ port: 80 }), 'b').code).toBe(200);
    const refused = apply(lab, path, service({ port: 80, protocol: null }), 'b');
    expect([refused.code, statusOf(refused).message]).toEqual([
      422,
      expect.stringContaining('spec.ports[1]: Duplicate value'),
    ]);
  });

  it('accepts managedFields with an unreadable entry, and ignores them', () => {
    const lab = createApiLab();
    const withOwners = (managedFields: unknown): unknown => ({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'm', managedFields },
    });
    expect(apply(lab, MAP, withOwners([null]), 'a').code).toBe(201);
    expect(apply(lab, MAP, withOwners([null]), 'a').code).toBe(200);
    expect(apply(lab, MAP, withOwners([]), 'a').code).toBe(400);
  });

  it('with two items of the same key is rejected', () => {
    const answer = apply(createApiLab(), WEB, deployment([C, C]), 'a');
    expect(statusOf(answer).message).toBe(
      'failed to create typed patch object (/web; apps/v1, Kind=Deployment): .spec.template.spec.containers: duplicate entries for key [name="c"]',
    );
  });
});

function containerNames(response: ApiResponse): readonly string[] {
  const { spec } = response.body as unknown as { spec: { template: { spec: { containers: readonly Container[] } } } };
  return spec.template.spec.containers.map(({ name }) => name);
}

describe('applies of random configurations', () => {
  const keys = ['a', 'b', 'c', 'd'];
  const data = fc.dictionary(fc.constantFrom(...keys), fc.constantFrom('1', '2'), { maxKeys: 4 });

  it('are idempotent: the second writes nothing', async () => {
    await fc.assert(
      fc.property(data, data, (first, second) => {
        const lab = createApiLab();
        apply(lab, MAP, configMap(first), 'x');
        const once = apply(lab, MAP, configMap(second), 'y', { force: 'true' }).body;
        expect(apply(lab, MAP, configMap(second), 'y').body).toEqual(once);
      }),
      { numRuns: 25 },
    );
  });

  it('keep what each manager has applied last, and remove a field when its last owner omits it', async () => {
    const step = fc.record({ manager: fc.constantFrom('x', 'y', 'z'), data });
    await fc.assert(
      fc.property(fc.array(step, { minLength: 1, maxLength: 6 }), (steps) => {
        const lab = createApiLab();
        const configurations = new Map<string, Record<string, string>>();
        let live: Record<string, string> = {};
        for (const { manager, data: wanted } of steps) {
          const before = configurations.get(manager) ?? {};
          configurations.set(manager, wanted);
          const others = [...configurations].filter(([name]) => name !== manager).map(([, owned]) => owned);
          // After an apply with force, managers with another value no longer own the field.
          for (const owned of others)
            for (const key of Object.keys(wanted))
              if (owned[key] !== undefined && live[key] !== wanted[key]) delete owned[key];
          const dropped = Object.keys(before).filter(
            (key) => wanted[key] === undefined && others.every((owned) => owned[key] === undefined),
          );
          live = { ...live, ...wanted };
          for (const key of dropped) delete live[key];
          const answer = apply(lab, MAP, configMap({ ...wanted }), manager, { force: 'true' });
          expect(dataOf(answer) ?? {}).toEqual(live);
          const owned = ownersOf(answer).find((entry) => entry.manager === manager)?.fieldsV1?.['f:data'] ?? {};
          expect(Object.keys(owned).sort()).toEqual(
            Object.keys(wanted)
              .map((key) => `f:${key}`)
              .sort(),
          );
        }
      }),
      { numRuns: 40 },
    );
  });

  it('with disjoint fields have the same result in either order', async () => {
    await fc.assert(
      fc.property(data, fc.subarray(keys, { minLength: 1, maxLength: 3 }), (values, chosen) => {
        // An empty map would be a field of its own, which both would own.
        const all: Record<string, string> = { a: '1', b: '1', c: '1', d: '1', ...values };
        const one = Object.fromEntries(Object.entries(all).filter(([key]) => chosen.includes(key)));
        const other = Object.fromEntries(Object.entries(all).filter(([key]) => !chosen.includes(key)));
        const inOrder = (steps: readonly (readonly [string, Record<string, string>])[]): unknown => {
          const lab = createApiLab();
          for (const [manager, wanted] of steps)
            expect(apply(lab, MAP, configMap(wanted), manager).code).toBeLessThan(300);
          const left = lab.get(MAP);
          return [
            dataOf(left) ?? {},
            ownersOf(left)
              .map(({ manager, fieldsV1 }) => [manager, fieldsV1])
              .sort(),
          ];
        };
        expect(
          inOrder([
            ['x', one],
            ['y', other],
          ]),
        ).toEqual(
          inOrder([
            ['y', other],
            ['x', one],
          ]),
        );
      }),
      { numRuns: 25 },
    );
  });
});
