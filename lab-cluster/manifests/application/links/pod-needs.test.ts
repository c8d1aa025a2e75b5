// Tests the links from a workload to its configuration, claims, account and pull secrets.
import { expect, test } from 'vitest';
import { createApplication } from '../application.ts';
import { applicationOf, mistakeLines } from '../testing.ts';
import { brokenLines, editLines, lineOf, linkLines, manifest, service, workload } from './testing.ts';

const cluster = { scope: 'cluster' } as const;
const reading = (name: string, more = ''): string =>
  workload('web', `image: nginx, envFrom: [{configMapRef: {name: ${name}, ${more}}}]`);
const withKey = (key: string): string =>
  workload('web', `image: nginx, env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: ${key}}}}]`);
const withPod = (pod: string, container = 'image: nginx'): string => workload('web', container, { pod });
const AT = 'envFrom[0].configMapRef.name:';

test('an absent ConfigMap is unknown in files, and missing in the cluster', () => {
  expect(linkLines([reading('settings')])).toEqual(['unknown: ConfigMap settings is not in these files']);
  expect(linkLines([reading('settings')], cluster)).toEqual([
    `missing-config-map fails ${AT} it needs ConfigMap settings, which does not exist`,
  ]);
});

test('a near miss in files is a mistake, unless the reference is optional or a manifest cannot be read', () => {
  const near = manifest('ConfigMap', 'settings');
  expect(editLines([reading('setings'), near])).toEqual(['set envFrom[0].configMapRef.name "settings"']);
  expect(brokenLines([reading('setings', 'optional: true'), near])).toEqual([]);
  expect(brokenLines([reading('setings'), near], { unreadable: [{ kind: 'ConfigMap', name: '' }] })).toEqual([]);
});

test('a name without the hash of kustomize is a mistake without a quick fix', () => {
  const files = [reading('settings'), manifest('ConfigMap', 'settings-7g2fk5mt9b')];
  expect(linkLines(files)).toEqual([
    `missing-config-map fails ${AT} it needs ConfigMap settings, which does not exist; settings-7g2fk5mt9b exists`,
  ]);
  expect(editLines(files)).toEqual([]);
});

test('a name with more words is no near miss if another workload uses it', () => {
  const files = [reading('settings'), manifest('ConfigMap', 'cart-settings')];
  expect(brokenLines(files)).toEqual([
    `missing-config-map may-fail ${AT} it needs ConfigMap settings, which does not exist; cart-settings exists`,
  ]);
  expect(brokenLines([...files, reading('cart-settings')])).toEqual([]);
});

test('a key must be in one version of the Secret', () => {
  const secret = manifest('Secret', 'db', 'stringData: {password: hidden}');
  expect(linkLines([withKey('password'), secret])).toEqual(['whole Secret/db:password']);
  expect(linkLines([withKey('user'), secret])).toEqual([
    'missing-key fails env[0].valueFrom.secretKeyRef.key: it needs the key user, which Secret db does not have; it has password',
  ]);
  expect(brokenLines([withKey('user'), secret, manifest('Secret', 'db', 'stringData: {user: hidden}')])).toEqual([]);
});

test('a Secret that an operator makes is not missing', () => {
  expect(linkLines([withKey('tls.crt'), manifest('Certificate', 'web', 'spec: {secretName: db}')], cluster)).toEqual([
    'unknown: the operator of Certificate web creates Secret db',
  ]);
});

test('the items of a projected volume are checked, but only if a container mounts it', () => {
  const volumes =
    'volumes: [{name: v, projected: {sources: [{configMap: {name: c, items: [{key: app.yml, path: a}]}}]}}]';
  const map = manifest('ConfigMap', 'c', 'data: {app.yaml: ""}');
  const mounting = withPod(volumes, 'image: nginx, volumeMounts: [{name: v, mountPath: /v}]');
  expect(editLines([mounting, map])).toEqual(['set volumes[0].projected.sources[0].configMap.items[0].key "app.yaml"']);
  expect(brokenLines([withPod(volumes), map], cluster)).toEqual([]);
});

test('a subPath must be a file or folder of the volume', () => {
  const files = (subPath: string, items = ''): string[] => [
    withPod(
      `volumes: [{name: v, configMap: {name: c, items: [${items}]}}]`,
      `image: nginx, volumeMounts: [{name: v, mountPath: /a, subPath: ${subPath}}]`,
    ),
    manifest('ConfigMap', 'c', 'data: {app.yml: ""}'),
  ];
  expect(editLines(files('app.yaml'))).toEqual(['set volumeMounts[0].subPath "app.yml"']);
  expect(brokenLines(files('app.yaml'))).toEqual([
    'sub-path-not-a-key fails volumeMounts[0].subPath: its subPath is app.yaml, and the volume of ConfigMap c has no such file; app.yml exists',
  ]);
  expect(brokenLines(files('app.yml'))).toEqual([]);
  expect(brokenLines(files('etc', '{key: app.yml, path: etc/app.yml}'))).toEqual([]);
});

test('an account, a class and a claim must exist in the cluster, except those of Kubernetes', () => {
  const pod =
    'serviceAccountName: web, priorityClassName: high, volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]';
  expect(linkLines([withPod(pod)], cluster)).toEqual([
    'missing-service-account fails serviceAccountName: ServiceAccount web does not exist',
    'missing-class fails priorityClassName: PriorityClass high does not exist',
    'missing-claim fails volumes[0].persistentVolumeClaim.claimName: PersistentVolumeClaim data does not exist',
  ]);
  expect(
    brokenLines([withPod('serviceAccountName: default, priorityClassName: system-node-critical')], cluster),
  ).toEqual([]);
});

test('a pull secret matters only for an image that may be private', () => {
  const pod = 'imagePullSecrets: [{name: login}]';
  expect(brokenLines([withPod(pod)], cluster)).toEqual([]);
  expect(brokenLines([withPod(pod, 'image: example/api')], cluster)).toEqual([
    'missing-pull-secret may-fail imagePullSecrets[0].name: its pull secret login does not exist',
  ]);
  expect(brokenLines([withPod(pod, 'image: example/api'), manifest('Secret', 'login')])).toEqual([
    'missing-pull-secret may-fail imagePullSecrets[0].name: the kubelet ignores Secret login, because its type is Opaque',
  ]);
});

test.each([
  [0, {}, 'unknown: it needs no pods now, but it needs ConfigMap settings, which does not exist'],
  [
    1,
    { replicas: 1, updatedReplicas: 1, readyReplicas: 1 },
    `missing-config-map can-hang ${AT} it needs ConfigMap settings, which does not exist`,
  ],
  [
    1,
    { replicas: 2, updatedReplicas: 1, readyReplicas: 1 },
    `missing-config-map fails ${AT} it needs ConfigMap settings, which does not exist`,
  ],
])('with %s replicas and the status %j, a missing ConfigMap has its true outcome', (replicas, status, line) => {
  const objects = applicationOf(reading('settings'), cluster).around.objects.map((object) => ({
    ...object,
    metadata: { ...object.metadata, uid: 'stored' as typeof object.metadata.uid, generation: 1 },
    spec: { ...(object as unknown as { spec: object }).spec, replicas },
    status: { ...status, observedGeneration: 1 },
  }));
  const application = createApplication({ objects, ...cluster });
  expect(objects.flatMap((object) => application.linksOf(object)).map(lineOf)).toEqual([line]);
});

test('a mistyped namespace is found beside its Namespace', () => {
  expect(editLines([workload('shoop/web'), manifest('Namespace', 'shop')])).toEqual(['set metadata.namespace "shop"']);
  expect(brokenLines([workload('shop-test/web'), manifest('Namespace', 'shop')])).toEqual([]);
});

test('a mistyped namespace gets one warning, and its links to the right namespace get none', () => {
  const web = workload('shoop/web', 'image: nginx, envFrom: [{configMapRef: {name: c}}]');
  const all = [web, manifest('Namespace', 'shop'), manifest('ConfigMap', 'shop/c'), service('shop/web')];
  expect(mistakeLines(all.join('\n---\n'))).toEqual([
    'missing-namespace Deployment/web metadata.namespace: Namespace shoop does not exist; shop exists. Correct the name to shop',
  ]);
});

test('a much longer key that contains the missing one is no near miss', () => {
  const reader = workload(
    'web',
    'image: nginx, env: [{name: DB, valueFrom: {configMapKeyRef: {name: db, key: name}}}]',
  );
  expect(brokenLines([reader, manifest('ConfigMap', 'db', 'data: {username: a, host: b}')])).toEqual([
    'missing-key fails env[0].valueFrom.configMapKeyRef.key: it needs the key name, which ConfigMap db does not have; it has username and host',
  ]);
});
