// Tests what the checks of manifests say about other releases. The sentences in notes.golden.txt are model-labelled.
import { expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { checkManifest } from '../check-manifest.ts';
import { onlyBuiltInOf } from '../custom/catalog-for.ts';
import { type GateSwitches, releaseNamed } from '../shared/releases/release.ts';
import { ReleaseChecks } from './release-checks.ts';

const object = (type: string, fields = '', name = 'a'): unknown =>
  parse(`{apiVersion: ${type.replace(' ', ', kind: ')}, metadata: {name: ${name}}, ${fields}}`);
const podSpec = (spec: string, container = ''): string =>
  `spec: {containers: [{name: a, image: nginx, ${container}}], ${spec}}`;
const pod = (spec: string, container = ''): unknown => object('v1 Pod', podSpec(spec, container));
const policy = (cidr: string): unknown =>
  object('networking.k8s.io/v1 NetworkPolicy', `spec: {ingress: [{from: [{ipBlock: {cidr: ${cidr}}}]}]}`);
const MUTATION = `spec: {reinvocationPolicy: Never, mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: 'Object{}'}}],
  matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}}`;
const mutation = object('admissionregistration.k8s.io/v1 MutatingAdmissionPolicy', MUTATION);
const CLAIM = 'accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}';
const AUTOSCALER = 'scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, maxReplicas: 5';

const CASES: readonly (readonly [title: string, manifest: unknown, gates?: GateSwitches])[] = [
  ['a dropped field', pod('hostnameOverride: a.example')],
  ['its gate is on', pod('hostnameOverride: a.example'), { HostnameOverride: true }],
  ['its gate is off', pod('hostnameOverride: a.example'), { HostnameOverride: false }],
  [
    'dropped items',
    pod(
      'volumes: [{name: a, image: {reference: a}}, {name: b, emptyDir: {}}]',
      'volumeMounts: [{name: a, mountPath: /a}]',
    ),
  ],
  [
    'restart rules',
    pod('', 'restartPolicy: Never, restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [42]}}]'),
  ],
  [
    'a dropped field with a later value',
    pod('', 'restartPolicy: Never, restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In}}]'),
  ],
  [
    'restart rules of a sidecar',
    pod(
      'initContainers: [{name: b, image: b, restartPolicy: Always, restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In}}]}]',
    ),
  ],
  [
    'a field that only a release in between drops',
    object(
      'resource.k8s.io/v1 ResourceClaim',
      'spec: {devices: {requests: [{name: a, exactly: {deviceClassName: a, tolerations: [{key: a}]}}]}}',
    ),
  ],
  ['a dropped field with a wrong value', pod('hostnameOverride: A_b')],
  ['a new field with the value of another', pod('', 'livenessProbe: {httpGet: {port: 80, protocol: HTTPS}}')],
  [
    'a drop in all releases, without a gate',
    object('v1 PersistentVolumeClaim', `spec: {${CLAIM}, dataSource: {kind: VolumeSnapshot, name: a}}`),
  ],
  [
    'the rules of the stored version',
    object('autoscaling/v1 HorizontalPodAutoscaler', `spec: {${AUTOSCALER}, minReplicas: 6}`),
  ],
  [
    'tolerance',
    object('autoscaling/v2 HorizontalPodAutoscaler', `spec: {${AUTOSCALER}, behavior: {scaleUp: {tolerance: 50m}}}`),
  ],
  [
    'an error after a drop',
    pod('volumes: [{name: a}]', 'env: [{name: A, valueFrom: {fileKeyRef: {volumeName: a, path: a, key: A}}}]'),
  ],
  ['a gate that is off in all releases', pod('', 'lifecycle: {stopSignal: SIGUSR1}')],
  ['a new field that is off', pod('schedulingGroup: {podGroupName: a}')],
  ['a removed field', pod('workloadRef: {name: a}')],
  ['a new field that is on', object('storage.k8s.io/v1 CSIDriver', 'spec: {preventPodSchedulingIfMissing: true}')],
  ['a new value that is off', pod("tolerations: [{key: a, operator: Gt, value: '1'}]")],
  ['a relaxed rule', object('v1 Service', 'spec: {ports: [{port: 80}]}', '1st')],
  ['a stricter rule', policy('192.168.1.5/24')],
  ['a new warning', object('v1 Service', 'spec: {externalIPs: [192.0.2.7], ports: [{port: 80}]}')],
  ['a new kind', mutation],
  ['a kind whose gate is off', mutation, { MutatingAdmissionPolicy: false }],
  ['the beta version of a new kind', object('certificates.k8s.io/v1beta1 PodCertificateRequest')],
  ['an API that is off', object('scheduling.k8s.io/v1alpha1 Workload')],
  ['mistakes in all releases', pod("schedulingGate: [], securityContext: {workloadRef: {}}, nodeSelector: {'a b': c}")],
  ['what is converted, and not dropped', object('v1 Secret', 'stringData: {a: b}')],
];

test('names the releases that accept, drop or reject a part', async () => {
  const lines = CASES.flatMap(([title, manifest, gates = {}]) => [
    `# ${title}`,
    ...['1.34', '1.36'].flatMap((minor) =>
      checkManifest(manifest, onlyBuiltInOf(releaseNamed(minor)?.withGates(gates) ?? expect.unreachable())).map(
        ({ severity, field, releaseNote = '(no note)' }) => `${minor} ${severity} ${field}: ${releaseNote}`,
      ),
    ),
  ]);
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(`${import.meta.dirname}/notes.golden.txt`);
});

test('a release that drops a field does not count as rejecting it', () => {
  const template = object('v1 PodTemplate', `template: {${podSpec('volumes: [{name: a, image: {}}]')}}`);
  expect(checkManifest(template, onlyBuiltInOf(releaseNamed('1.37') ?? expect.unreachable()))).toMatchObject([
    { releaseNote: 'As written, it is rejected from Kubernetes 1.37.' },
  ]);
});

test('a release that lacks a field does not count as keeping it', () => {
  const probed = pod('', 'livenessProbe: {httpGet: {port: 80, protocol: TCP}}');
  expect(checkManifest(probed, onlyBuiltInOf(releaseNamed('1.37') ?? expect.unreachable()))).toMatchObject([
    { releaseNote: '`protocol` is dropped in Kubernetes 1.37. No version up to 1.37 keeps it by default.' },
  ]);
});

const CONTAINER =
  'env: [{name: A, valueFrom: {secretKeyRef: {name: a, key: a}}}], resources: {limits: {cpu: 1}}, livenessProbe: {httpGet: {port: 80}}';
const SPEC = podSpec('volumes: [{name: a, configMap: {name: a}}], tolerations: [{operator: Exists}]', CONTAINER);
const WORKLOAD = `spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, ${SPEC}}}`;

test.each([
  object('v1 Pod', SPEC),
  object('apps/v1 Deployment', WORKLOAD),
  object('batch/v1 Job', `spec: {template: {${podSpec('restartPolicy: Never')}}}`),
  object('v1 Service', 'spec: {ports: [{port: 80}]}'),
  object('v1 ConfigMap', 'data: {a: b}'),
  policy('10.0.0.0/8'),
])('checks a usual $kind only once', (manifest) => {
  const runs = vi.spyOn(ReleaseChecks.prototype, 'with');
  const problems = checkManifest(manifest);
  const different = new Set(runs.mock.results.map(({ value }): unknown => value));
  runs.mockRestore();
  expect([problems, different.size]).toEqual([[], 1]);
});
