// Tests errors and stored fields of small kinds. Expected: the answers of a Kubernetes 1.34 API server.
import { describe, expect, it } from 'vitest';
import { causesOf, container } from '../../testing/fixtures/admission-lab.ts';
import { createApiLab } from '../../testing/fixtures/api-lab.ts';
import type { ApiResponse } from '../shared/requests/request.ts';

const CORE = '/api/v1/namespaces/default';
const SLICES = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices';

const lab = createApiLab();

describe('an EndpointSlice', () => {
  it('without address type lacks a required value', () => {
    expect(causesOf(lab.post(SLICES, { metadata: { name: 'e' }, addressType: '', endpoints: [] }))).toEqual([
      'addressType: Required value',
    ]);
  });

  it('gets a new generation when its labels change, and none when its annotations change', () => {
    lab.post(SLICES, { metadata: { name: 'e' }, addressType: 'IPv4', endpoints: [] });
    const change = (metadata: object): unknown => lab.patch(`${SLICES}/e`, { metadata }, 'merge').body;
    expect(change({ annotations: { a: 'b' } })).toHaveProperty('metadata.generation', 1);
    expect(change({ labels: { a: 'b' } })).toHaveProperty('metadata.generation', 2);
  });
});

it('a ServiceAccount keeps only the names of its secrets', () => {
  const made = lab.post(`${CORE}/serviceaccounts`, {
    metadata: { name: 'a' },
    secrets: [{ name: 's', kind: 'Secret' }],
  });
  expect(made.body).toHaveProperty('secrets', [{ name: 's' }]);
  const changed = lab.patch(`${CORE}/serviceaccounts/a`, { secrets: [{ name: 't', namespace: 'n' }] }, 'merge');
  expect(changed.body).toHaveProperty('secrets', [{ name: 't' }]);
});

it('a RuntimeClass reports its overhead and tolerations under the paths that upstream gives them', () => {
  const runtimeClass = {
    metadata: { name: 'r' },
    handler: 'h',
    overhead: { podFixed: { 'a.b/c': '100m' } },
    scheduling: { tolerations: [{ effect: 'NoExecute' }] },
  };
  expect(causesOf(lab.post('/apis/node.k8s.io/v1/runtimeclasses', runtimeClass))).toEqual([
    'overhead.limits[a.b/c]: Invalid value: "100m": must be an integer',
    'scheduling.tolerations.tolerations[0].operator: Invalid value: "": operator must be Exists when `key` is empty, which means "match all values and all keys"',
  ]);
});

it('a ClusterRole gives a second error for an invalid selector', () => {
  const clusterRoleSelectors = [{ matchExpressions: [{ key: 'a', operator: 'In' }] }];
  const role = { metadata: { name: 'c' }, aggregationRule: { clusterRoleSelectors } };
  expect(causesOf(lab.post('/apis/rbac.authorization.k8s.io/v1/clusterroles', role))).toEqual([
    "aggregationRule.clusterRoleSelectors[0].matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'",
    'aggregationRule.clusterRoleSelectors[0]: Invalid value: null: invalid label selector.',
  ]);
});

describe('a ResourceQuota', () => {
  const QUOTAS = `${CORE}/resourcequotas`;

  it('gives one error for an unknown scope, whatever resources it limits', () => {
    expect(
      causesOf(lab.post(QUOTAS, { metadata: { name: 'q' }, spec: { scopes: ['x'], hard: { cpu: '1' } } })),
    ).toEqual(['spec.scopes: Invalid value: ["x"]: unsupported scope']);
  });

  it('cannot get scopes later, not even an empty one', () => {
    lab.post(QUOTAS, { metadata: { name: 'q' }, spec: {} });
    expect(causesOf(lab.patch(`${QUOTAS}/q`, { spec: { scopes: [''] } }, 'merge'))).toContain(
      'spec.scopes: Invalid value: [""]: field is immutable',
    );
  });
});

it('a ControllerRevision prints empty data as it was sent', () => {
  const path = '/apis/apps/v1/namespaces/default/controllerrevisions';
  lab.post(path, { metadata: { name: 'r' }, revision: 1, data: { a: 1 } });
  expect(causesOf(lab.patch(`${path}/r`, { data: '' }, 'merge'))).toEqual([
    'data: Invalid value: "": field is immutable',
  ]);
});

describe('a status update', () => {
  const CRON_JOBS = '/apis/batch/v1/namespaces/default/cronjobs';
  const ATTACHMENTS = '/apis/storage.k8s.io/v1/volumeattachments';
  const template = { metadata: { labels: { a: 'b' } }, spec: { ...container(), restartPolicy: 'Never' } };
  const error = 'metadata.uid: Invalid value: "u": field is immutable';

  it('of a CronJob gives the error of a changed uid once', () => {
    const spec = { schedule: '0 0 * * *', jobTemplate: { spec: { template } } };
    lab.post(CRON_JOBS, { metadata: { name: 'c' }, spec });
    expect(causesOf(lab.patch(`${CRON_JOBS}/c/status`, { metadata: { uid: 'u' } }, 'merge'))).toEqual([error]);
  });

  it('of a VolumeAttachment ignores changed labels, but no changed uid', () => {
    const spec = { attacher: 'a.b', nodeName: 'n', source: { persistentVolumeName: 'v' } };
    lab.post(ATTACHMENTS, { metadata: { name: 'a' }, spec });
    const change = (metadata: object): ApiResponse => lab.patch(`${ATTACHMENTS}/a/status`, { metadata }, 'merge');
    expect(change({ labels: { a: 'b' } }).body).not.toHaveProperty('metadata.labels');
    expect(causesOf(change({ uid: 'u' }))).toEqual([error]);
    expect(change({ generateName: 'No!' }).code).toBe(422);
  });

  it('of a ReplicationController without labels gives it the default ones', () => {
    const path = `${CORE}/replicationcontrollers`;
    lab.post(path, { metadata: { name: 'r' }, spec: { template: { ...template, spec: container() } } });
    expect(lab.patch(`${path}/r/status`, { metadata: { labels: null } }, 'merge').body).toHaveProperty(
      'metadata.labels',
      { a: 'b' },
    );
  });
});
