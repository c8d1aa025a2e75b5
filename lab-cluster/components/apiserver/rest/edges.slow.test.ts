// Tests of values at the limits of what a field accepts: how they are stored, and the errors for values beyond.
import { beforeEach, describe, expect, test } from 'vitest';
import type { ApiResponse } from '../../../api/shared/requests/request.ts';
import { type ApiLab, createApiLab } from '../../../testing/fixtures/api-lab.ts';

const NS = '/api/v1/namespaces/default';
const PODS = `${NS}/pods`;
const MAPS = `${NS}/configmaps`;
const SETS = '/apis/apps/v1/namespaces/default/daemonsets';
const SLICES = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices';
const LEASES = '/apis/coordination.k8s.io/v1/namespaces/default/leases';
const SHA = `sha256:${'a'.repeat(64)}`;

let lab: ApiLab;

beforeEach(() => {
  lab = createApiLab();
  lab.post(`${NS}/serviceaccounts`, { metadata: { name: 'default' } });
});

/** Returns the part of an answer's object at a path with dots. */
function at(answer: ApiResponse, path: string): unknown {
  return path
    .split('.')
    .reduce<unknown>((part, key) => (part as Record<string, unknown> | undefined)?.[key], answer.body);
}

function messageOf(answer: ApiResponse): string {
  return String(at(answer, 'message'));
}

function pod(spec: object, container: object = {}): object {
  return { metadata: { name: 'p' }, spec: { containers: [{ name: 'c', image: 'nginx', ...container }], ...spec } };
}

function template(spec: object = {}, container: object = {}): object {
  return {
    metadata: { labels: { app: 'a' } },
    spec: { containers: [{ name: 'c', image: 'nginx', ...container }], ...spec },
  };
}

describe('times', () => {
  test('are stored in UTC, in whole seconds', () => {
    const event = {
      metadata: { name: 'e' },
      involvedObject: { namespace: 'default' },
      firstTimestamp: '2024-01-01T01:00:00.9+02:00',
    };
    expect(at(lab.post(`${NS}/events`, event), 'firstTimestamp')).toBe('2023-12-31T23:00:00Z');
  });

  test('that do not exist are rejected', () => {
    const event = {
      metadata: { name: 'e' },
      involvedObject: { namespace: 'default' },
      firstTimestamp: '2023-02-29T01:00:00Z',
    };
    const refused = lab.post(`${NS}/events`, event);
    expect(refused.code).toBe(400);
    expect(messageOf(refused)).toContain('handled as a Event: parsing time "2023-02-29T01:00:00Z": day out of range');
  });

  test('of leases need exactly six digits after the second', () => {
    const lease = (renewTime: unknown): ApiResponse =>
      lab.post(LEASES, { metadata: { name: 'l' }, spec: { renewTime } });
    expect(messageOf(lease('2024-01-01T01:00:00Z'))).toContain('cannot parse "Z" as ".000000"');
    expect(messageOf(lease(5))).toContain(
      'json: cannot unmarshal number into Go struct field LeaseSpec.spec.renewTime of type string',
    );
    expect(at(lease('2024-01-01T01:00:00.500000+01:00'), 'spec.renewTime')).toBe('2024-01-01T00:00:00.500000Z');
  });
});

describe('quantities', () => {
  test.each([
    ['0.0001', '1m'],
    ['1.0000000001', '1001m'],
    ['1n', '1m'],
    ['1e-10', '1e-3'],
    ['100e-4', '10e-3'],
    ['1e21', '1e21'],
    ['1e100', '10e99'],
    ['99999Ei', '9223372036854775807'],
    [' 1', '1'],
    [1.5, '1500m'],
  ])('%j is stored as %s, in thousandths at most and within the range of int64', (cpu, stored) => {
    expect(at(lab.post(PODS, pod({}, { resources: { limits: { cpu } } })), 'spec.containers.0.resources')).toEqual({
      limits: { cpu: stored },
      requests: { cpu: stored },
    });
  });
});

describe('pods', () => {
  test.each([
    ['nginx', 'Always'],
    ['nginx:1.27', 'IfNotPresent'],
    ['localhost:5000/nginx', 'Always'],
    ['registry.example.com/Team/nginx', 'IfNotPresent'],
    ['Nginx', 'IfNotPresent'],
    ['nginx:latest:1', 'IfNotPresent'],
    [`nginx@${SHA}`, 'IfNotPresent'],
    [`nginx:latest@${SHA}`, 'Always'],
    ['a'.repeat(64), 'IfNotPresent'],
  ])('get for the image %s the pull policy %s by default', (image, policy) => {
    expect(at(lab.post(PODS, pod({}, { image })), 'spec.containers.0.imagePullPolicy')).toBe(policy);
  });

  test('use serviceAccountName if both names of the service account are set', () => {
    const spec = {
      selector: { matchLabels: { app: 'a' } },
      template: template({ serviceAccount: 'old', serviceAccountName: 'new' }),
    };
    const made = lab.post('/apis/apps/v1/namespaces/default/deployments', { metadata: { name: 'd' }, spec });
    expect(at(made, 'spec.template.spec')).toMatchObject({ serviceAccount: 'new', serviceAccountName: 'new' });
  });

  test('need whenUnsatisfiable in a spread constraint, because it has no default', () => {
    const refused = lab.post(
      PODS,
      pod({ topologySpreadConstraints: [{ maxSkew: 1, topologyKey: 'zone', labelSelector: {} }] }),
    );
    expect(messageOf(refused)).toContain(
      'spec.topologySpreadConstraints[0].whenUnsatisfiable: Unsupported value: "": supported values: "DoNotSchedule", "ScheduleAnyway"',
    );
  });

  test.each([
    [{ apiVersion: 'v2', fieldPath: 'metadata.name' }, 'error converting fieldPath: unsupported pod version: v2'],
    [
      { fieldPath: "spec.nodeName['x']" },
      "error converting fieldPath: field label does not support subscript: spec.nodeName['x']",
    ],
    [{ fieldPath: 'spec.hostname' }, 'error converting fieldPath: field label not supported: spec.hostname'],
    [{ fieldPath: "metadata.labels['a['b']" }, `Invalid value: "a['b": name part must consist of`],
  ])('cannot have a variable from %j', (fieldRef, why) => {
    expect(messageOf(lab.post(PODS, pod({}, { env: [{ name: 'a', valueFrom: { fieldRef } }] })))).toContain(why);
  });

  test('can have a variable from the old field name `spec.host`', () => {
    const env = [{ name: 'a', valueFrom: { fieldRef: { fieldPath: 'spec.host' } } }];
    expect(lab.post(PODS, pod({}, { env })).code).toBe(201);
  });
});

describe('owner references', () => {
  test.each([
    ['a/b/c', 'Thing', 'metadata.ownerReferences.apiVersion: Invalid value: "a/b/c": version must not be empty'],
    ['/v1', 'Event', '/v1, Kind=Event is disallowed from being an owner'],
  ])('with version %s and kind %s are rejected', (apiVersion, kind, why) => {
    const ownerReferences = [{ apiVersion, kind, name: 'x', uid: 'u' }];
    expect(messageOf(lab.post(MAPS, { metadata: { name: 'm', ownerReferences } }))).toContain(why);
  });

  test('with two controllers are rejected', () => {
    const ownerReferences = ['Boat', 'Ship'].map((kind) => ({
      apiVersion: 'a.b/v1',
      kind,
      name: 'x',
      uid: kind,
      controller: true,
    }));
    expect(messageOf(lab.post(MAPS, { metadata: { name: 'm', ownerReferences } }))).toContain(
      'in references for Boat/x and Ship/x',
    );
  });
});

describe('lengths are measured in bytes', () => {
  test('for the decoded certificate of a local API service', () => {
    const spec = { group: 'x.y', version: 'v1', groupPriorityMinimum: 1, versionPriority: 1, caBundle: 'YWJj' };
    const refused = lab.post('/apis/apiregistration.k8s.io/v1/apiservices', { metadata: { name: 'v1.x.y' }, spec });
    expect(messageOf(refused)).toContain('spec.caBundle: Invalid value: "3 bytes"');
  });

  test('for the reason of an event', () => {
    const rest = {
      reportingController: 'a/b',
      reportingInstance: 'x',
      action: 'a',
      type: 'Normal',
      regarding: { namespace: 'default' },
    };
    const event = { metadata: { name: 'e' }, eventTime: '2024-01-01T10:00:00.000000Z', ...rest };
    const events = '/apis/events.k8s.io/v1/namespaces/default/events';
    expect(messageOf(lab.post(events, { ...event, reason: 'é'.repeat(65) }))).toContain(
      'reason: Invalid value: "": can have at most 128',
    );
    expect(lab.post(events, { ...event, reason: 'é'.repeat(64) }).code).toBe(201);
  });
});

describe('tolerations of a runtime class', () => {
  test('count as duplicates if they differ only in their seconds', () => {
    const tolerations = [10, 20].map((tolerationSeconds) => ({
      key: 'a',
      operator: 'Exists',
      effect: 'NoExecute',
      tolerationSeconds,
    }));
    const refused = lab.post('/apis/node.k8s.io/v1/runtimeclasses', {
      metadata: { name: 'r' },
      handler: 'h',
      scheduling: { tolerations },
    });
    const value = '{"Key":"a","Operator":"Exists","Value":"","Effect":"NoExecute","TolerationSeconds":20}';
    expect(messageOf(refused)).toContain(`scheduling.tolerations[1]: Duplicate value: ${value}`);
  });
});

describe('an endpoint slice', () => {
  const endpoint = { addresses: ['10.0.0.1'], deprecatedTopology: { zone: 'a' } };
  const slice = { metadata: { name: 's' }, addressType: 'IPv4', endpoints: [endpoint] };

  test('drops the deprecated topology, on creation and on update', () => {
    expect(at(lab.post(SLICES, slice), 'endpoints')).toEqual([{ addresses: ['10.0.0.1'], conditions: {} }]);
    const changed = lab.put(`${SLICES}/s`, { ...slice, endpoints: [{ ...endpoint, addresses: ['10.0.0.2'] }] });
    expect(at(changed, 'endpoints')).toEqual([{ addresses: ['10.0.0.2'], conditions: {} }]);
    expect(at(changed, 'metadata.generation')).toBe(2);
  });
});

describe('empty values as Go prints them', () => {
  test.each([
    [SLICES, { addressType: 'IPv4', endpoints: [{ addresses: ['10.0.0.1'] }] }, 'ports', null],
    [SLICES, { addressType: 'IPv4', ports: [] }, 'ports', null],
    [`${NS}/limitranges`, {}, 'spec', { limits: null }],
    ['/apis/storage.k8s.io/v1/csinodes', {}, 'spec', { drivers: null }],
    [
      '/apis/storage.k8s.io/v1/csinodes',
      { spec: { drivers: [{ name: 'a.b', nodeID: 'n' }] } },
      'spec',
      { drivers: [{ name: 'a.b', nodeID: 'n', topologyKeys: null }] },
    ],
    ['/api/v1/nodes', {}, 'status.daemonEndpoints', { kubeletEndpoint: { Port: 0 } }],
    ['/api/v1/nodes', {}, 'status.nodeInfo.kubeletVersion', ''],
    ['/apis/storage.k8s.io/v1/csidrivers', { spec: { tokenRequests: [{}] } }, 'spec.tokenRequests', [{ audience: '' }]],
  ])('%s with %j has them in the field %s', (path, sent, field, printed) => {
    const made = lab.post(path, { metadata: { name: 'x' }, ...sent });
    expect(made.code).toBe(201);
    expect(at(made, field)).toEqual(printed);
    // The answer can be sent back unchanged, and creates no new version.
    const again = lab.put(`${path}/x`, made.body);
    expect(again.code).toBe(200);
    expect(at(again, 'metadata.resourceVersion')).toBe(at(made, 'metadata.resourceVersion'));
  });
});

describe('a daemon set', () => {
  test('keeps its template generation, even if a status update changes the annotation', () => {
    const spec = { selector: { matchLabels: { app: 'a' } }, template: template() };
    lab.post(SETS, { metadata: { name: 'd' }, spec });
    const annotations = { 'deprecated.daemonset.template.generation': '7' };
    const reported = lab.patch(`${SETS}/d/status`, { metadata: { annotations }, status: { numberReady: 1 } }, 'merge');
    expect(at(reported, 'metadata.annotations')).toEqual({ 'deprecated.daemonset.template.generation': '1' });
  });
});

describe('a namespace in a finalize request', () => {
  const path = '/api/v1/namespaces/room/finalize';
  const room = {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: 'room', labels: { a: 'b' } },
    spec: { finalizers: ['kubernetes'] },
  };

  test('also updates its labels, and unknown fields cause warnings', () => {
    lab.post('/api/v1/namespaces', { metadata: { name: 'room' } });
    const answer = lab.put(path, { ...room, extra: 1 }, { fieldValidation: 'Warn' });
    expect(answer).toMatchObject({ code: 200, warnings: ['unknown field "extra"'] });
    expect(at(answer, 'metadata.labels')).toMatchObject({ a: 'b' });
  });

  test('must have the name in the path', () => {
    lab.post('/api/v1/namespaces', { metadata: { name: 'room' } });
    expect(lab.put(path, { ...room, metadata: { name: 'other' } }).code).toBe(400);
  });
});

test('a null list in the extra fields of a user becomes an empty list', () => {
  const spec = { user: 'a', extra: { a: null }, resourceAttributes: { verb: 'get', resource: 'pods' } };
  expect(at(lab.post('/apis/authorization.k8s.io/v1/subjectaccessreviews', { spec }), 'spec.extra')).toEqual({ a: [] });
});

test('the name of an API service is only checked against its version and group', () => {
  const path = '/apis/apiregistration.k8s.io/v1/apiservices';
  const spec = { group: 'x.y', version: 'v1', groupPriorityMinimum: 1, versionPriority: 1 };
  const refused = lab.post(path, { metadata: { name: 'V1_x' }, spec });
  expect(messageOf(refused)).toBe(
    'APIService.apiregistration.k8s.io "V1_x" is invalid: metadata.name: Invalid value: "V1_x": must be `spec.version+"."+spec.group`: "v1.x.y"',
  );
  expect(messageOf(lab.post(path, { metadata: { name: 'a%b' }, spec }))).toMatch(
    /metadata.name: Invalid value: "a%b": may not contain '%'$/,
  );
});

describe('metadata in updates', () => {
  const causesOf = (answer: ApiResponse): readonly string[] =>
    ((at(answer, 'details.causes') ?? []) as readonly { readonly field: string }[]).map(({ field }) => field);

  test.each([
    [{ labels: { a: '-' } }, Array(5).fill('metadata.labels')],
    [{ finalizers: ['mine'] }, Array(3).fill('metadata.finalizers[0]')],
  ])('with %j has as many errors as upstream has checks', (metadata, causes) => {
    lab.post('/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles', { metadata: { name: 'r' } });
    const refused = lab.patch('/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles/r', { metadata }, 'merge');
    expect(refused.code).toBe(422);
    expect(causesOf(refused)).toEqual(causes);
  });

  test.each([
    [
      '/apis/apiregistration.k8s.io/v1/apiservices/v1.apps',
      { status: { conditions: [{ type: 'Available', status: 'False' }] } },
    ],
    ['/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/p', { status: { observedGeneration: 3 } }],
    ['/apis/storage.k8s.io/v1/volumeattachments/v', { status: { attached: true } }],
  ])('cannot change in an update of the status of %s', (path, status) => {
    const matchConstraints = {
      resourceRules: [{ operations: ['*'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }],
    };
    const policy = { matchConstraints, validations: [{ expression: 'true' }] };
    lab.post('/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies', {
      metadata: { name: 'p' },
      spec: policy,
    });
    const attachment = { attacher: 'a.b', nodeName: 'n', source: { persistentVolumeName: 'v' } };
    lab.post('/apis/storage.k8s.io/v1/volumeattachments', {
      metadata: { name: 'v', finalizers: ['a.b/c'] },
      spec: attachment,
    });
    const before = lab.get(path);
    const metadata = { labels: { a: 'b' }, annotations: { a: 'b' }, finalizers: ['d.e/f'] };
    const after = lab.patch(`${path}/status`, { metadata, ...status }, 'merge');
    expect(after.code).toBe(200);
    for (const field of ['labels', 'annotations', 'finalizers'])
      expect(at(after, `metadata.${field}`)).toEqual(at(before, `metadata.${field}`));
    expect(after.body).toMatchObject(status);
  });

  test('the status of a policy is validated', () => {
    const matchConstraints = {
      resourceRules: [{ operations: ['*'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }],
    };
    const spec = { matchConstraints, validations: [{ expression: 'true' }] };
    lab.post('/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies', { metadata: { name: 'p' }, spec });
    const status = { typeChecking: { expressionWarnings: [{}] }, conditions: [{ type: 'Ready', status: 'True' }] };
    const path = '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/p/status';
    expect(causesOf(lab.patch(path, { status }, 'merge'))).toEqual([
      'status.typeChecking.expressionWarnings[0].warning',
      'status.typeChecking.expressionWarnings[0].fieldRef',
      'status.conditions[0].lastTransitionTime',
      'status.conditions[0].reason',
    ]);
  });

  test('a network policy is validated twice', () => {
    const policies = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies';
    lab.post(policies, { metadata: { name: 'n' }, spec: { podSelector: {} } });
    const refused = lab.patch(`${policies}/n`, { spec: { policyTypes: ['Both'] } }, 'merge');
    expect(causesOf(refused)).toEqual(['spec.policyTypes[0]', 'spec.policyTypes[0]']);
  });
});
