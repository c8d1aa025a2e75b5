// Tests the links of claims, bindings, StatefulSets, and of the objects that govern workloads.
import { expect, test } from 'vitest';
import { brokenLines, editLines, linkLines, manifest, service, workload } from './testing.ts';

const cluster = { scope: 'cluster' } as const;
const claim = (spec: string): string =>
  manifest(
    'PersistentVolumeClaim',
    'data',
    `spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}, ${spec}}`,
  );
const volume = (size: string, mode = 'ReadWriteOnce'): string =>
  manifest(
    'PersistentVolume',
    'disk',
    `spec: {storageClassName: manual, accessModes: [${mode}], capacity: {storage: ${size}}, hostPath: {path: /a}}`,
  );

test('a claim needs its class, unless a volume has that class', () => {
  const manual = claim('storageClassName: manual');
  expect(linkLines([manual], cluster)).toEqual([
    'missing-class fails spec.storageClassName: there is no StorageClass manual',
  ]);
  expect(linkLines([manual, volume('2Gi')], cluster)).toEqual([
    'unknown: only PersistentVolumes have the class manual',
    'whole PersistentVolume/disk',
  ]);
});

test.each([
  [
    'storageClassName: manual',
    volume('1Gi'),
    'spec: no free volume fits it; PersistentVolume disk has 1Gi, and the claim asks for 2Gi',
  ],
  [
    'storageClassName: ""',
    volume('2Gi'),
    'spec: no free volume fits it, and none is created; PersistentVolume disk has the class manual, and the claim asks for no class',
  ],
  [
    'volumeName: disk',
    volume('2Gi'),
    'spec.volumeName: PersistentVolume disk has the class manual, and the claim asks for no class',
  ],
  [
    'volumeName: disk, storageClassName: manual',
    volume('2Gi', 'ReadOnlyMany'),
    'spec.volumeName: PersistentVolume disk has ReadOnlyMany, and the claim asks for ReadWriteOnce',
  ],
])('a claim with %s says why the volume does not fit', (spec, disk, line) => {
  expect(brokenLines([claim(spec), disk], cluster)).toEqual([`missing-volume fails ${line}`]);
});

const binding = (role: string, subject: string): string =>
  manifest('RoleBinding', 'shop/read', `roleRef: {${role}}, subjects: [{${subject}}]`);
const VIEW = 'kind: ClusterRole, name: view';
const account = manifest('ServiceAccount', 'shop/robot');

test('an account is linked to its binding, and that to its role', () => {
  const files = [
    binding('kind: Role, name: pods', 'kind: ServiceAccount, name: robot'),
    manifest('Role', 'shop/pods'),
    account,
  ];
  expect(linkLines(files)).toEqual(['whole Role/pods', 'whole ServiceAccount/robot']);
  expect(linkLines(files.toReversed())).toEqual(['whole RoleBinding/read']);
});

test.each([
  [
    'kind: ServiceAccount, name: robot, namespace: default',
    'fails subjects[0].namespace: the namespace default has no ServiceAccount robot; the namespace shop has one',
  ],
  ['kind: ServiceAccount, name: robbot', 'fails subjects[0].name: ServiceAccount robbot does not exist; robot exists'],
  [
    'kind: User, name: robot',
    'may-fail subjects[0].kind: robot is a ServiceAccount, and the subject has the kind User',
  ],
])('the subject {%s} misses the account', (subject, line) => {
  expect(brokenLines([binding(VIEW, subject), account])).toEqual([`missing-subject ${line}`]);
});

test('an absent account without a near miss is harmless', () => {
  expect(
    brokenLines(
      [binding(VIEW, 'kind: ServiceAccount, name: later'), manifest('ClusterRole', 'view'), account],
      cluster,
    ),
  ).toEqual([]);
});

test('a role of the other kind is named', () => {
  expect(
    editLines([binding('kind: Role, name: pods', 'kind: User, name: jo'), manifest('ClusterRole', 'pods')]),
  ).toEqual(['set roleRef.kind "ClusterRole"']);
});

test('the Service of a StatefulSet matters only if its pods have peers', () => {
  const set = (replicas: number): string =>
    workload('db', 'image: redis', { kind: 'StatefulSet', spec: `serviceName: db, replicas: ${replicas}` });
  const headless = (name: string, app: string): string =>
    service(name, '{port: 6379}', `clusterIP: None, selector: {app: ${app}}`);
  expect(brokenLines([set(1)], cluster)).toEqual([]);
  expect(brokenLines([set(2)], cluster)).toEqual([
    'stateful-set-service may-fail spec.serviceName: Service db does not exist',
  ]);
  expect(editLines([set(2), headless('peers', 'db')])).toEqual(['set spec.serviceName "peers"']);
  expect(brokenLines([set(2), headless('db', 'web'), workload('web')])).toEqual([
    'stateful-set-service may-fail spec.serviceName: Service db selects other pods, but not those of this StatefulSet',
  ]);
});

test('pods can call each other by name through a Service with a cluster IP', () => {
  const set = workload('db', 'image: redis, args: [--replicaof, db-0.db, "6379"]', {
    kind: 'StatefulSet',
    spec: 'serviceName: db',
  });
  expect(brokenLines([set, service('db', '{port: 6379}')])).toEqual([]);
});

test('a Service with a similar name is a near miss only for pods that call each other by name', () => {
  const set = (container: string): string =>
    workload('db', container, { kind: 'StatefulSet', spec: 'serviceName: db-svc, replicas: 2' });
  expect(editLines([set('image: redis'), service('db')])).toEqual([]);
  expect(editLines([set('image: redis, args: [--replicaof, db-0.db-svc]'), service('db')])).toEqual([
    'set spec.serviceName "db"',
  ]);
});

test('the beginning of a generated name is no near miss', () => {
  const user = workload('web', 'image: nginx', { pod: 'volumes: [{name: c, configMap: {name: files-x7k2p}}]' });
  expect(brokenLines([user, '{apiVersion: v1, kind: ConfigMap, metadata: {generateName: files-}}'])).toEqual([]);
});

test.each([
  ['apiVersion: apps/v1, kind: Deployment, name: shop', []],
  ['apiVersion: apps/v1, kind: Deployment, name: shoop', ['set spec.scaleTargetRef.name "shop"']],
  ['apiVersion: apps/v1, kind: StatefulSet, name: shop', ['set spec.scaleTargetRef.kind "Deployment"']],
  ['apiVersion: extensions/v1beta1, kind: Deployment, name: shop', ['set spec.scaleTargetRef.apiVersion "apps/v1"']],
])('an autoscaler for {%s} has the quick fixes %j', (target, edits) => {
  expect(
    editLines([
      manifest('HorizontalPodAutoscaler', 'shop', `spec: {maxReplicas: 2, scaleTargetRef: {${target}}}`),
      workload('shop'),
    ]),
  ).toEqual(edits);
});

test('a budget or policy without pods is a mistake only beside a near miss', () => {
  const budget = (app: string): string =>
    manifest('PodDisruptionBudget', 'a', `spec: {selector: {matchLabels: {app: ${app}}}}`);
  expect(editLines([budget('shoop'), workload('shop')])).toEqual(['set spec.selector.matchLabels.app "shop"']);
  expect(linkLines([budget('cart'), workload('shop')], cluster)).toEqual(['unknown: no workload has its labels']);
});

test.each([
  ['NetworkPolicy', 'spec: {podSelector: {matchExpressions: [{key: app, operator: In, values: [shop, cart]}]}}'],
  ['ResourceQuota', ''],
  ['LimitRange', 'spec: {limits: []}'],
])('a %s governs the workloads of its namespace', (kind, fields) => {
  expect(linkLines([manifest(kind, 'a/rule', fields), workload('a/shop'), workload('b/cart')])).toEqual([
    'whole Deployment/shop',
  ]);
});

test('in a cluster, the role of a binding and the target of an autoscaler must exist', () => {
  expect(brokenLines([manifest('RoleBinding', 'read', 'roleRef: {kind: Role, name: reader}')], cluster)).toEqual([
    'missing-role fails roleRef.name: Role reader does not exist',
  ]);
  const target = 'scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}';
  expect(
    brokenLines([manifest('HorizontalPodAutoscaler', 'shop', `spec: {maxReplicas: 2, ${target}}`)], cluster),
  ).toEqual(['missing-scale-target fails spec.scaleTargetRef.name: Deployment shop does not exist']);
});
