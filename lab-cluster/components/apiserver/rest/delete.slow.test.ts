// Tests of deletions: the effect of each option, the answers, and invalid combinations.
import { beforeEach, describe, expect, test } from 'vitest';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiResponse, ObjectList } from '../../../api/shared/requests/request.ts';
import { type ApiLab, createApiLab } from '../../../testing/fixtures/api-lab.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
const PODS = '/api/v1/namespaces/default/pods';

let lab: ApiLab;

beforeEach(() => {
  lab = createApiLab();
  lab.post('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
});

const objectOf = ({ body }: ApiResponse): KubeObject => body as KubeObject;
const messageOf = ({ code, body }: ApiResponse): readonly [number, string | undefined] => [
  code,
  (body as Status).message,
];
const put = (name: string, metadata: object = {}): KubeObject =>
  objectOf(lab.post(MAPS, { metadata: { name, ...metadata } }));
const names = (response: ApiResponse): readonly string[] =>
  (response.body as ObjectList).items.map(({ metadata }) => metadata.name);

describe('the answer to a deletion', () => {
  test('is a Status that names the deleted object, without a code', () => {
    const { uid } = put('a').metadata;
    const body = {
      kind: 'Status',
      apiVersion: 'v1',
      metadata: {},
      status: 'Success',
      details: { name: 'a', kind: 'configmaps', uid },
    };
    expect(lab.delete(`${MAPS}/a`)).toMatchObject({ code: 200, body });
    expect(lab.get(`${MAPS}/a`).code).toBe(404);
  });

  test('is the object with a deletion time if it has a finalizer', () => {
    put('a', { finalizers: ['example.com/hold'] });
    const { code, body } = lab.delete(`${MAPS}/a`);
    expect([code, body]).toMatchObject([
      200,
      { kind: 'ConfigMap', metadata: { deletionGracePeriodSeconds: 0, finalizers: ['example.com/hold'] } },
    ]);
    expect(objectOf({ code, body }).metadata.deletionTimestamp).toBeDefined();
  });

  test('is the deleted object for some kinds', () => {
    expect(objectOf(lab.delete('/api/v1/namespaces/default/serviceaccounts/default')).kind).toBe('ServiceAccount');
  });

  test('is 202 if the object has a finalizer and orphanDependents is false', () => {
    put('a', { finalizers: ['example.com/hold'] });
    expect(lab.delete(`${MAPS}/a`, { orphanDependents: false }).code).toBe(202);
  });
});

describe('propagation', () => {
  test.each([
    ['Orphan', ['orphan']],
    ['Foreground', ['foregroundDeletion']],
  ])('%s sets a finalizer for the garbage collector', (propagationPolicy, finalizers) => {
    put('a');
    expect(objectOf(lab.delete(`${MAPS}/a`, undefined, { propagationPolicy })).metadata.finalizers).toEqual(finalizers);
    expect(lab.get(`${MAPS}/a`).code).toBe(200);
  });

  test('Background removes the finalizer that an earlier deletion has set', () => {
    put('a');
    lab.delete(`${MAPS}/a`, { propagationPolicy: 'Foreground' });
    lab.delete(`${MAPS}/a`, { propagationPolicy: 'Background' });
    expect(lab.get(`${MAPS}/a`).code).toBe(404);
  });

  test('has no effect on events, which cannot be owners', () => {
    const events = '/api/v1/namespaces/default/events';
    lab.post(events, { metadata: { name: 'e' }, involvedObject: { namespace: 'default' } });
    lab.delete(`${events}/e`, { propagationPolicy: 'Orphan' });
    expect(lab.get(`${events}/e`).code).toBe(404);
  });

  test('is read from the body, and the query is ignored then', () => {
    put('a');
    lab.delete(`${MAPS}/a`, { kind: 'DeleteOptions', apiVersion: 'v1' }, { propagationPolicy: 'Foreground' });
    expect(lab.get(`${MAPS}/a`).code).toBe(404);
  });
});

describe('an invalid deletion', () => {
  test.each<readonly [object, string]>([
    [
      { propagationPolicy: 'Never' },
      'propagationPolicy: Unsupported value: "Never": supported values: "Foreground", "Background", "Orphan", "nil"',
    ],
    [
      { propagationPolicy: 'Orphan', orphanDependents: true },
      'propagationPolicy: Invalid value: "Orphan": orphanDependents and deletionPropagation cannot be both set',
    ],
    [{ dryRun: ['Some'] }, 'dryRun: Unsupported value: ["Some"]: supported values: "All"'],
  ])('with %o is rejected', (options, why) => {
    put('a');
    expect(messageOf(lab.delete(`${MAPS}/a`, options))).toEqual([
      422,
      `DeleteOptions.meta.k8s.io "" is invalid: ${why}`,
    ]);
  });

  test('is rejected with the precondition that failed', () => {
    const { uid, resourceVersion } = put('a').metadata;
    const wrong = messageOf(lab.delete(`${MAPS}/a`, { preconditions: { uid: 'x' } }));
    expect(wrong).toEqual([
      409,
      `Operation cannot be fulfilled on ConfigMap "a": the UID in the precondition (x) does not match the UID in record (${uid}). The object might have been deleted and then recreated`,
    ]);
    expect(messageOf(lab.delete(`${MAPS}/a`, { preconditions: { resourceVersion: '1' } }))[1]).toContain(
      `in record (${resourceVersion})`,
    );
    expect(lab.delete(`${MAPS}/a`, { preconditions: { uid, resourceVersion } }).code).toBe(200);
  });

  test('is rejected with the group of the kind, if it has one', () => {
    const path = '/apis/coordination.k8s.io/v1/namespaces/default/leases';
    lab.post(path, { metadata: { name: 'l' }, spec: {} });
    expect(messageOf(lab.delete(`${path}/l`, { preconditions: { uid: 'x' } }))[1]).toMatch(
      /^Operation cannot be fulfilled on Lease.coordination.k8s.io "l": /,
    );
  });
});

describe('a graceful deletion', () => {
  const pod = { metadata: { name: 'p' }, spec: { nodeName: 'node-1', containers: [{ name: 'c', image: 'nginx' }] } };
  const grace = (response: ApiResponse): unknown => [
    response.code,
    objectOf(response).metadata.deletionGracePeriodSeconds,
  ];

  test('can become shorter but not longer', () => {
    lab.post(PODS, pod);
    expect(grace(lab.delete(`${PODS}/p`))).toEqual([200, 30]);
    const first = objectOf(lab.get(`${PODS}/p`)).metadata.deletionTimestamp;
    expect(grace(lab.delete(`${PODS}/p`, { gracePeriodSeconds: 60 }))).toEqual([200, 30]);
    expect(objectOf(lab.get(`${PODS}/p`)).metadata.deletionTimestamp).toBe(first);
    expect(grace(lab.delete(`${PODS}/p`, { gracePeriodSeconds: 5 }))).toEqual([200, 5]);
    lab.delete(`${PODS}/p`, { gracePeriodSeconds: 0 });
    expect(lab.get(`${PODS}/p`).code).toBe(404);
  });

  test('ends after a second if the new grace period is already over', () => {
    lab.post(PODS, pod);
    lab.delete(`${PODS}/p`);
    lab.run(20_000);
    expect(grace(lab.delete(`${PODS}/p`, { gracePeriodSeconds: 10 }))).toEqual([200, 1]);
  });

  test('of a finished pod also gets the requested shorter time, and a negative one means a second', () => {
    lab.post(PODS, pod);
    lab.delete(`${PODS}/p`);
    lab.patch(`${PODS}/p/status`, { status: { phase: 'Succeeded' } }, 'merge');
    expect(grace(lab.delete(`${PODS}/p`, { gracePeriodSeconds: 20 }))).toEqual([200, 20]);
    expect(grace(lab.delete(`${PODS}/p`, { gracePeriodSeconds: -3 }))).toEqual([200, 1]);
    lab.post(PODS, { ...pod, metadata: { name: 'q' } });
    expect(grace(lab.delete(`${PODS}/q`, { gracePeriodSeconds: -1 }))).toEqual([200, 1]);
  });

  test('in a dry run changes nothing', () => {
    lab.post(PODS, pod);
    const before = objectOf(lab.get(`${PODS}/p`));
    expect(lab.delete(`${PODS}/p`, undefined, { dryRun: 'All' }).code).toBe(200);
    expect(objectOf(lab.get(`${PODS}/p`))).toBe(before);
  });
});

describe('the deletion of a collection', () => {
  test('returns the selected objects as they were before', () => {
    for (const name of ['a', 'b', 'c'])
      put(name, { labels: { n: name }, ...(name === 'b' ? { finalizers: ['example.com/hold'] } : {}) });
    const answer = lab.delete(MAPS, undefined, { labelSelector: 'n in (a,b)' });
    expect(names(answer)).toEqual(['a', 'b']);
    expect((answer.body as ObjectList).items[1]?.metadata.deletionTimestamp).toBeUndefined();
    expect(names(lab.get(MAPS))).toEqual(['b', 'c']);
  });

  test('reports an invalid selection before invalid options', () => {
    const [code, message] = messageOf(lab.delete(MAPS, { propagationPolicy: 'Never' }, { fieldSelector: 'data.k=v' }));
    expect([code, message]).toEqual([
      400,
      '"data.k" is not a known field selector: only "metadata.name", "metadata.namespace"',
    ]);
  });

  test('with a limit deletes one page and returns a token for the next', () => {
    for (const name of ['a', 'b', 'c']) put(name);
    const answer = lab.delete(MAPS, undefined, { limit: '2' });
    expect([names(answer), (answer.body as ObjectList).metadata.remainingItemCount]).toEqual([['a', 'b'], 1]);
    expect(names(lab.get(MAPS))).toEqual(['c']);
  });

  test('in a dry run deletes nothing', () => {
    put('a');
    expect(names(lab.delete(MAPS, { dryRun: ['All'] }))).toEqual(['a']);
    expect(names(lab.get(MAPS))).toEqual(['a']);
  });
});

describe('a PUT to a free name', () => {
  test('creates the object if the kind allows it', () => {
    const path = '/apis/coordination.k8s.io/v1/namespaces/default/leases/l';
    const answer = lab.put(path, { metadata: { name: 'l' }, spec: { holderIdentity: 'me' } });
    expect(answer).toMatchObject({ code: 201, body: { metadata: { name: 'l' } } });
    const service = lab.put('/api/v1/namespaces/default/services/s', {
      metadata: { name: 's' },
      spec: { ports: [{ port: 80 }] },
    });
    expect([service.code, (service.body as unknown as { spec: { clusterIP: string } }).spec.clusterIP]).toEqual([
      201,
      expect.stringMatching(/^10\./),
    ]);
  });

  test('creates a runtime class, whose later updates need a version', () => {
    const path = '/apis/node.k8s.io/v1/runtimeclasses/fast';
    const fast = { metadata: { name: 'fast' }, handler: 'fast' };
    expect(lab.put(path, fast).code).toBe(201);
    expect(messageOf(lab.put(path, fast))).toEqual([
      422,
      'runtimeclasses.node.k8s.io "fast" is invalid: metadata.resourceVersion: Invalid value: 0: must be specified for an update',
    ]);
  });

  test('is rejected with code 404 for other kinds, even with a uid', () => {
    expect(messageOf(lab.put(`${MAPS}/new`, { metadata: { name: 'new' } }))).toEqual([
      404,
      'configmaps "new" not found',
    ]);
    expect(lab.put(`${MAPS}/new`, { metadata: { name: 'new', uid: 'x' } }).code).toBe(404);
  });

  test('is a conflict if the kind allows creation but the request expects a uid', () => {
    const roles = '/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles';
    const mismatch = 'Precondition failed: UID in precondition: x, UID in object meta: ';
    const why = `StorageError: invalid object, Code: 4, Key: /registry/roles/default/new, ResourceVersion: 0, AdditionalErrorMsg: ${mismatch}`;
    expect(messageOf(lab.put(`${roles}/new`, { metadata: { name: 'new', uid: 'x' } }))).toEqual([
      409,
      `Operation cannot be fulfilled on roles.rbac.authorization.k8s.io "new": ${why}`,
    ]);
  });
});
