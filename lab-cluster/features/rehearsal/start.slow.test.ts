// Tests what a rehearsal says about an application that cannot be installed as it is written.
import { expect, test } from 'vitest';
import { flowService, flowWorkload } from '../../manifests/project/needs/testing.ts';
import { filesInMemory } from '../../clients/rendering/files-in-memory.ts';
import { reportOf } from '../../testing/rehearsals/weak-applications.ts';
import { readApplication } from './callers/read-application.ts';
import type { Report } from './rehearsal-types.ts';

const only = ['start'];
const namespace = '{ apiVersion: v1, kind: Namespace, metadata: { name: shop } }';
const chart = { '/app/Chart.yaml': '{ apiVersion: v2, name: app, version: 1.0.0 }' };

function pod(name: string, image = 'nginx:1.27', policy = 'IfNotPresent'): string {
  const container = `{ name: main, image: "${image}", imagePullPolicy: ${policy} }`;
  return `{ apiVersion: v1, kind: Pod, metadata: { name: ${name} }, spec: { containers: [${container}] } }`;
}

function reportOfFolder(files: Readonly<Record<string, string>>, ignored: readonly string[] = []): Promise<Report> {
  return reportOf('', {
    only,
    ignored,
    sources: readApplication({ paths: ['/app'], from: [] }, filesInMemory(files)).sources,
  });
}

test('fails for a folder whose Namespace comes after an object in it', async () => {
  const { findings } = await reportOfFolder({
    '/app/app.yaml': pod('web, namespace: shop'),
    '/app/namespace.yaml': namespace,
  });
  expect(findings).toMatchObject([
    { cause: 'late-namespace', place: { path: '/app/namespace.yaml' }, because: expect.stringContaining('Pod web') },
  ]);
});

test('finds a late Namespace also without a pod that keeps running', async () => {
  const settings = '{ apiVersion: v1, kind: ConfigMap, metadata: { name: web, namespace: shop } }';
  const { findings } = await reportOf(`${settings}\n---\n${namespace}`, { only });
  expect(findings).toMatchObject([{ cause: 'late-namespace' }]);
});

test('an accepted late Namespace has its labels before its pods come', async () => {
  const strict = namespace.replace('shop', 'shop, labels: { pod-security.kubernetes.io/enforce: restricted }');
  const { findings } = await reportOf(`${pod('web')}\n---\n${strict}`, {
    only,
    namespace: 'shop',
    ignored: ['late-namespace'],
  });
  expect(findings).toMatchObject([{ cause: 'rejected' }]);
});

test('names the template of each kind that the cluster of a chart lacks', async () => {
  const object = (apiVersion: string, kind: string): string =>
    `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: web }`;
  const { findings, notJudged } = await reportOfFolder({
    ...chart,
    '/app/templates/a.yaml': object('acme.io/v1', 'Gadget'),
    '/app/templates/b.yaml': object('acme.io/v1', 'Widget'),
  });
  expect([...notJudged, ...findings].map(({ cause, place }) => `${cause} ${place?.path}:${place?.line}`)).toEqual([
    'unknown-kind /app/templates/a.yaml:2',
    'unknown-kind /app/templates/b.yaml:2',
  ]);
});

test('names the template of a kind that Kubernetes has removed', async () => {
  const budget = 'apiVersion: policy/v1beta1\nkind: PodDisruptionBudget\nmetadata: { name: web }';
  const { findings } = await reportOfFolder({ ...chart, '/app/templates/a.yaml': budget });
  expect(findings).toMatchObject([{ cause: 'rejected', place: { path: '/app/templates/a.yaml', line: 1 } }]);
});

test('supplies an image that only real nodes may have, as try does, and fails for a mistyped one', async () => {
  const pods = [pod('never', 'acme/api:1', 'Never'), pod('loaded', 'my-api:1'), pod('typo', 'ngnix:1')];
  const { ignored, notJudged, assumptions } = await reportOf(pods.join('\n---\n'), {
    only,
    ignored: ['broken', 'image-cannot-be-pulled'],
  });
  expect(notJudged).toEqual([]);
  expect(ignored.map(({ cause, object }) => `${cause}:${object?.name}`)).toEqual(['broken:typo']);
  expect(assumptions.join()).toContain('the cluster has the image my-api:1');
});

test('tells apart the findings of one template in two namespaces', async () => {
  const overlay = (name: string): string => `{ namespace: ${name}, resources: [../base] }`;
  const files = {
    '/app/kustomization.yaml': 'resources: [blue, green]',
    '/app/blue/kustomization.yaml': overlay('blue'),
    '/app/green/kustomization.yaml': overlay('green'),
    '/app/base/kustomization.yaml': 'resources: [pod.yaml]',
    '/app/base/pod.yaml': pod('web', 'ngnix:1'),
  };
  const { ignored } = await reportOfFolder(files, ['broken']);
  expect(ignored.map(({ what }) => what)).toEqual(['Pod blue/web does not work', 'Pod green/web does not work']);
});

test('explains a crash at the start by its reason, and not by a risk of later updates', async () => {
  const server =
    '{ name: db, image: "postgres:15", env: [{ name: POSTGRES_PASSWORD, value: a }], volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }] }';
  const template = `{ metadata: { labels: { app: db } }, spec: { containers: [${server}], volumes: [{ name: data, persistentVolumeClaim: { claimName: db } }] } }`;
  const text = `{ apiVersion: apps/v1, kind: Deployment, metadata: { name: db }, spec: { selector: { matchLabels: { app: db } }, template: ${template} } }
---
{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: db }, spec: { storageClassName: gp2, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }`;
  expect((await reportOf(text, { only })).findings).toMatchObject([
    { cause: 'broken', because: expect.stringContaining('lost+found'), field: expect.arrayContaining(['mountPath']) },
  ]);
});

test('does not judge a Service whose only port an unknown program does not declare', async () => {
  const server = pod('web, labels: { app: web }', 'acme/api:1').replace(
    'name: main',
    '$&, ports: [{ containerPort: 3000 }]',
  );
  const service =
    '{ apiVersion: v1, kind: Service, metadata: { name: web }, spec: { selector: { app: web }, ports: [{ port: 80 }] } }';
  expect(await reportOf(`${server}\n---\n${service}`, { only })).toMatchObject({
    findings: [],
    notJudged: [{ cause: 'undeclared-port', because: expect.stringMatching(/^in Service web, it sends to port 80/) }],
  });
});

test.each([
  ['templates', 'v1', 'crds/'],
  ['crds', 'v2', 'Use a version'],
])('fails for a chart with a definition in %s/ and an object of %s', async (folder, version, advice) => {
  const versions = '[{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]';
  const spec = `{ group: acme.io, scope: Namespaced, names: { kind: Boat, plural: boats }, versions: ${versions} }`;
  const { findings } = await reportOfFolder({
    ...chart,
    [`/app/${folder}/kind.yaml`]: `apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: { name: boats.acme.io }\nspec: ${spec}`,
    '/app/templates/boat.yaml': `apiVersion: acme.io/${version}\nkind: Boat\nmetadata: { name: one }`,
  });
  expect(findings).toMatchObject([
    { cause: 'rejected', object: { kind: 'Boat' }, advice: expect.stringContaining(advice) },
  ]);
});

test('reports a hook that needs a Secret which its chart creates later', async () => {
  const { findings, notJudged } = await reportOfFolder({
    ...chart,
    '/app/templates/secret.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: { name: own }',
    '/app/templates/job.yaml': `apiVersion: batch/v1
kind: Job
metadata: { name: migrate, annotations: { helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded } }
spec: { template: { spec: { restartPolicy: Never, containers: [{ name: main, image: "acme/migrate:1", envFrom: [{ secretRef: { name: own } }] }] } } }`,
  });
  expect([...findings, ...notJudged]).toMatchObject([
    { cause: 'rejected', place: { path: '/app/templates/job.yaml' } },
  ]);
});

test('gives the line of a manifest without a name, and does not blame the routes to a local image beside it', async () => {
  const manifests = [
    pod('web, labels: { app: web }', 'acme/api:1', 'Never'),
    '{ apiVersion: v1, kind: Service, metadata: {} }',
    '{ apiVersion: v1, kind: Service, metadata: { name: web }, spec: { selector: { app: web }, ports: [{ port: 80 }] } }',
    '{ apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: web }, spec: { ingressClassName: nginx, defaultBackend: { service: { name: web, port: { number: 80 } } } } }',
  ];
  expect(await reportOf(manifests.join('\n---\n'), { only })).toMatchObject({
    findings: [{ cause: 'rejected', place: { line: 3 } }],
    notJudged: [],
  });
});

test('rehearses a chart with a ServiceMonitor, and assumes that the cluster knows the kind', async () => {
  const { outcome, assumptions } = await reportOfFolder({
    ...chart,
    '/app/templates/pod.yaml': pod('web'),
    '/app/templates/monitor.yaml':
      'apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: { name: web }\nspec: {}',
  });
  expect(outcome).toBe('passed');
  expect(assumptions.join()).toContain('the cluster has CustomResourceDefinition servicemonitors');
});

test('an upgrade may bring a definition after its object, and the report names that assumption', async () => {
  const version = '{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }';
  const spec = `{ group: acme.io, scope: Namespaced, names: { kind: Boat, plural: boats }, versions: [${version}] }`;
  const manifests = [
    pod('web'),
    '{ apiVersion: acme.io/v1, kind: Boat, metadata: { name: ada } }',
    `{ apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: { name: boats.acme.io }, spec: ${spec} }`,
  ];
  const from = [{ path: 'old.yaml', text: pod('web') }];
  const { findings, assumptions } = await reportOf(manifests.join('\n---\n'), { only: ['upgrade'], from });
  expect(findings).toEqual([]);
  expect(assumptions).toContainEqual(expect.stringContaining('installed before their objects'));
});

test('says that a suspended CronJob was not run, and that a Service has no pods', async () => {
  const template =
    '{ spec: { restartPolicy: Never, containers: [{ name: main, image: busybox, command: ["false"] }] } }';
  const spec = `{ suspend: true, schedule: "0 3 * * *", jobTemplate: { spec: { template: ${template} } } }`;
  const off = `${flowWorkload('spare', { spec: 'replicas: 0,' })}\n---\n${flowService('spare')}`;
  const { assumptions } = await reportOf(
    `{ apiVersion: batch/v1, kind: CronJob, metadata: { name: report }, spec: ${spec} }\n---\n${off}`,
    { only },
  );
  expect(assumptions).toContainEqual(expect.stringContaining('CronJob report was not run'));
  expect(assumptions).toContainEqual(expect.stringMatching(/^Service spare .* not a finding/));
});

test('names a container that exits after a while keeps-restarting', async () => {
  const container = 'command: [sh, -c, "sleep 20; false"]';
  const { findings } = await reportOf(flowWorkload('worker', { image: 'busybox:1.36', container }), { only });
  expect(findings).toMatchObject([{ cause: 'keeps-restarting' }]);
});

test('hides the value of a Secret that a failing container has printed', async () => {
  const secret = '{ apiVersion: v1, kind: Secret, metadata: { name: login }, stringData: { WORD: open-sesame } }';
  const container = 'envFrom: [{ secretRef: { name: login } }], command: [sh, -c, "echo wrong $WORD; false"]';
  const { findings } = await reportOf(
    `${secret}\n---\n${flowWorkload('worker', { image: 'busybox:1.36', container })}`,
    { only },
  );
  expect(findings).toMatchObject([{ because: expect.stringContaining('“wrong ***”') }]);
});

test('rejects a second manifest that changes an immutable field, and does not judge a lone HelmRelease', async () => {
  const secret = (type: string): string => `{ apiVersion: v1, kind: Secret, metadata: { name: login }, type: ${type} }`;
  const release = '{ apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: { name: cache }, spec: {} }';
  expect(
    await reportOf([secret('a'), secret('b'), release].join('\n---\n'), { only, ignored: ['rejected'] }),
  ).toMatchObject({
    ignored: [{ because: expect.stringContaining('immutable') }],
    notJudged: [{ cause: 'unknown-kind' }],
  });
});
