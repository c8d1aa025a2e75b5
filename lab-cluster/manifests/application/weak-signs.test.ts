// Tests pairs of manifests that differ in one sign. With the sign, the files probably work, so the warning disappears.
import { expect, test } from 'vitest';
import { deployment, manifest, OWN_IMAGE, pod, service } from './hazards/testing.ts';
import type { ApplicationInput } from './surroundings.ts';
import { mistakeLines } from './testing.ts';

function namesIn(documents: readonly string[], input: Partial<ApplicationInput> = {}): readonly string[] {
  return [...new Set(mistakeLines(documents.join('\n---\n'), input).map((line) => line.replace(/ .*/s, '')))];
}

const claim = (fields = ''): string =>
  manifest(
    'v1',
    'PersistentVolumeClaim',
    'data',
    `spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, ${fields}}`,
  );
const VOLUME = 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]';
const JENKINS = [
  claim(),
  pod('image: jenkins/jenkins:lts, volumeMounts: [{name: data, mountPath: /var/jenkins_home}]', VOLUME),
];
const NON_ROOT = pod('image: nginx, securityContext: {runAsNonRoot: true}');
const ROUTE = manifest('route.openshift.io/v1', 'Route', 'shop', 'spec: {}');
const WITH_DISK = deployment(`${OWN_IMAGE}, volumeMounts: [{name: data, mountPath: /data}]`, VOLUME);
const PROBED = deployment(
  `${OWN_IMAGE}, ports: [{containerPort: 80}], livenessProbe: {tcpSocket: {port: 8080}}, readinessProbe: {tcpSocket: {port: 8080}}`,
);
const sleeping = (image: string): readonly string[] => [
  service('shop'),
  deployment(`image: ${image}, command: [sleep, "3600"], ports: [{containerPort: 80}]`),
];
const withPort = (more: string): readonly string[] => [
  service('shop'),
  deployment(`${OWN_IMAGE}, env: [{name: PORT, value: "8181"}, ${more}]`),
];
const statefulSet = (replicas: number, container = OWN_IMAGE): string =>
  deployment(container, '', `replicas: ${replicas}, serviceName: db`).replace('Deployment', 'StatefulSet');
const headless = (fields = ''): string =>
  manifest('v1', 'Service', 'peers', `spec: {clusterIP: None, selector: {app: shop}, ${fields}}`);
const announcing = (variable: string): readonly string[] => [
  headless(),
  statefulSet(1, `${OWN_IMAGE}, env: [{name: ${variable}, value: shop-0.db}]`),
];
const bound = (namespace: string): readonly string[] => [
  manifest('v1', 'Namespace', 'edge', 'spec: {}'),
  service('shop').replace('{name: shop}', '{name: shop, namespace: edge}'),
  deployment(OWN_IMAGE),
  manifest('v1', 'ServiceAccount', 'shop', 'secrets: []'),
  manifest(
    'rbac.authorization.k8s.io/v1',
    'ClusterRoleBinding',
    'shop',
    `roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}, subjects: [{kind: ServiceAccount, name: shop, namespace: ${namespace}}]`,
  ),
];
const script = (extra: string): readonly string[] => [pod(`${OWN_IMAGE}, command: [sh, -c, serve --all, ${extra}]`)];

test.each([
  ['image-start-fails', 'OpenShift assigns the group of a disk', JENKINS, [...JENKINS, ROUTE]],
  ['root-with-run-as-non-root', 'OpenShift assigns the user', [NON_ROOT], [NON_ROOT, ROUTE]],
  [
    'disk-blocks-update',
    'the user writes the volume',
    [claim(), WITH_DISK],
    [claim('storageClassName: manual'), WITH_DISK],
  ],
  [
    'probe-misses-container',
    'two probes agree and no Service uses the declared port',
    [PROBED, service('shop')],
    [PROBED],
  ],
  ['port-not-listening', 'the pods are placeholders without a server', sleeping('nginx'), sleeping('busybox')],
  [
    'port-not-declared',
    'PORT is a part of another variable',
    withPort(''),
    withPort('{name: LINK, value: "http://example.com:$(PORT)"}'),
  ],
  [
    'stateful-set-service',
    'the headless Service has no port',
    [statefulSet(2), headless('ports: [{port: 80}]')],
    [statefulSet(2), headless()],
  ],
  [
    'stateful-set-service',
    'a single pod announces its name only to peers',
    announcing('ADVERTISED_HOST'),
    announcing('CLUSTER_ADVERTISE'),
  ],
  ['namespace-left-out', 'a binding shows that the command names the namespace', bound('other'), bound('edge')],
  ['shell-arguments', 'the lost item does nothing', script('now'), script('wait')],
])('%s disappears if %s', (name, _, faulty, working) => {
  expect(namesIn(faulty)).toEqual([name]);
  expect(namesIn(working)).toEqual([]);
});

test('a Route in the old version v1 also shows OpenShift', () => {
  expect(namesIn(JENKINS, { unreadable: [{ kind: 'Route', name: 'shop' }] })).toEqual([]);
});
