// Tests which fields of a watched object the extension keeps.
import { expect, test } from 'vitest';
import { trim } from './trim.ts';

const revision = { 'deployment.kubernetes.io/revision': '2' };
const kept = { name: 'a', labels: { app: 'a' } };
const head = {
  apiVersion: 'v1',
  kind: 'Any',
  metadata: { ...kept, managedFields: [{}], annotations: { ...revision, note: 'long' } },
};
const short = { apiVersion: 'v1', kind: 'Any', metadata: kept };
const condition = (type: string, status: string): object => ({ type, status });
const conditions = [
  condition('Ready', 'True'),
  condition('Initialized', 'True'),
  condition('ContainersReady', 'True'),
  condition('PodScheduled', 'False'),
];
const running = { name: 'c', ready: true, started: true, restartCount: 1, state: { running: {} } };
const waiting = { name: 'd', ready: false, restartCount: 0 };
const status = { phase: 'Running', reason: 'Why', nominatedNodeName: 'node-2', podIP: '10.0.0.1' };

test.each<[string, string, object, object]>([
  [
    'a Service without its annotations and managers',
    'services',
    { spec: { type: 'NodePort' } },
    { spec: { type: 'NodePort' } },
  ],
  [
    'a Deployment with its revision, without its template',
    'deployments',
    { spec: { replicas: 1, template: {} } },
    { metadata: { ...kept, annotations: revision }, spec: { replicas: 1 } },
  ],
  ['a ReplicaSet without a revision', 'replicasets', { metadata: kept }, { spec: {} }],
  ['a Secret without its values', 'secrets', { type: 'Opaque', data: { key: 'c2VjcmV0' } }, { data: { key: '' } }],
  ['an empty ConfigMap', 'configmaps', {}, { data: {} }],
  [
    'a definition without its schemas',
    'customresourcedefinitions',
    { spec: { group: 'a.example.com', versions: [{ name: 'v1', served: true, storage: false, schema: {} }] } },
    { spec: { group: 'a.example.com', versions: [{ name: 'v1', served: true, storage: false }] } },
  ],
  ['an empty pod', 'pods', {}, { spec: { containers: [] }, status: { conditions: [], containerStatuses: [] } }],
  [
    'a pod with the fields of its row',
    'pods',
    {
      spec: { nodeName: 'node-1', volumes: [], containers: [{ name: 'c', image: 'nginx', env: [] }, { name: 'd' }] },
      status: { ...status, hostIP: '10.0.1.1', conditions, containerStatuses: [{ ...running, imageID: 'x' }, waiting] },
    },
    {
      spec: { nodeName: 'node-1', containers: [{ name: 'c', image: 'nginx' }, { name: 'd' }] },
      status: { ...status, conditions: [conditions[0], conditions[3]], containerStatuses: [running, waiting] },
    },
  ],
  [
    'a pod with the progress of its init containers',
    'pods',
    {
      spec: { initContainers: [{ name: 'c', image: 'nginx', restartPolicy: 'Always' }, { name: 'd' }] },
      status: { conditions, initContainerStatuses: [running] },
    },
    {
      spec: { containers: [], initContainers: [{ name: 'c', restartPolicy: 'Always' }, { name: 'd' }] },
      status: {
        conditions: [conditions[0], conditions[1], conditions[3]],
        initContainerStatuses: [running],
        containerStatuses: [],
      },
    },
  ],
])('keeps %s', (_, plural, fields, expected) => {
  expect(trim(plural, { ...head, ...fields } as never)).toStrictEqual({ ...short, ...expected });
});
