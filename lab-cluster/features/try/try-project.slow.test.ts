// Tries whole applications. Each has many parts, because a cluster takes a while to start.
import path from 'node:path';
import { expect, test } from 'vitest';
import { plainLine } from '../../base/text/wrapped-rows.ts';
import {
  flowClaim as claim,
  flowIngress as ingress,
  flowManifest as manifest,
  flowService as service,
  flowWorkload as workload,
  mounting,
} from '../../manifests/project/needs/testing.ts';
import { screenLines } from './screen.ts';
import { triedFiles } from './testing.ts';
import type { TryReport } from './try-types.ts';

async function expectScreen(report: TryReport, name: string): Promise<void> {
  const text = screenLines(report, { columns: 140, showsAll: true }).map(plainLine).join('\n');
  await expect(`${text}\n`).toMatchFileSnapshot(path.join(import.meta.dirname, 'testdata', `${name}.txt`));
}

const allOf = (name: string): string => `envFrom: [{ secretRef: { name: ${name} } }]`;
const job = (name: string, script: string, { container = '', pod = '', spec = '' } = {}): string =>
  workload(name, {
    kind: 'Job',
    image: 'busybox',
    container: `command: [sh, -c, "${script}"], ${container}`,
    pod,
    spec: `backoffLimit: 0, ${spec}`,
  });
const hook = (name: string, event: string): string => `${name}, annotations: { helm.sh/hook: ${event} }`;

test('runs an application that expects much of its cluster, and calls none of it plainly working', async () => {
  const data = mounting(
    'persistentVolumeClaim: { claimName: data }',
    'mountPath: /var/lib/postgresql/data, subPath: db',
  );
  const shared = mounting('persistentVolumeClaim: { claimName: shared }');
  const report = await triedFiles({
    'app.yaml': [
      workload('db', {
        ...data,
        image: 'postgres:16',
        container: `${data.container}, ${allOf('logins')}`,
        spec: 'strategy: { type: Recreate },',
      }),
      claim('data'),
      workload('web', { ...shared, spec: 'replicas: 2,' }),
      claim('shared', 'storageClassName: longhorn', 'ReadWriteMany'),
      job('write', 'touch /files/a', {
        ...shared,
        pod: `${shared.pod}, securityContext: { runAsUser: 7 }`,
        spec: 'ttlSecondsAfterFinished: 0,',
      }),
      job('wait', 'nc -z cache 6379'),
      service('web'),
      ingress('web', 'web', 'ingressClassName: traefik, tls: [{ hosts: [web.example.com], secretName: tls }]'),
      manifest(
        'gateway.networking.k8s.io/v1 HTTPRoute',
        'web',
        'spec: { parentRefs: [{ name: edge, namespace: net }], hostnames: [example.com], rules: [{ backendRefs: [{ name: web, port: 80 }] }] }',
      ),
      '{ apiVersion: resource.k8s.io/v1, kind: ResourceClaimTemplate, metadata: { name: tpu }, spec: { spec: { devices: { requests: [{ name: a, exactly: { deviceClassName: tpu.acme.io } }] } } } }',
      workload('gpu', {
        container: 'resources: { limits: { acme.io/gpu: 1, cpu: 30, memory: 40Gi } }',
        pod: 'nodeSelector: { pool: gpu }, resourceClaims: [{ name: a, resourceClaimTemplateName: tpu }, { name: b, resourceClaimName: link }]',
      }),
      workload('media', { ...mounting('nfs: { server: nas, path: /media }'), image: 'media-server:1' }),
      workload('pinned, namespace: shop', {
        image: 'acme/api:1',
        container: 'imagePullPolicy: Never',
        pod: 'nodeSelector: { kubernetes.io/hostname: nas }, runtimeClassName: safe',
      }),
      workload('canary', { kind: 'argoproj.io/v1alpha1 Rollout', container: 'resources: { requests: { cpu: 1 } }' }),
      manifest(
        'HorizontalPodAutoscaler',
        'canary',
        'spec: { minReplicas: 2, maxReplicas: 3, scaleTargetRef: { apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: canary } }',
      ),
    ],
    '.kubelab/config.yaml': ['needs: { Secret/logins: true, Secret/tls: true, Service/cache: true }'],
  });
  await expectScreen(report, 'needs');
  expect(report.outcome).toBe('passed');
  expect(new Set([...report.workloads, ...report.requests].map(({ result }) => result))).toEqual(new Set(['assumed']));
});

test('names each mistake once with its line, and runs the rest', async () => {
  const report = await triedFiles({
    'a-late.yaml': [
      workload('fine, namespace: shop'),
      service('fine, namespace: shop', 'fine', 'type: NodePort, ports: [{ port: 80 }]'),
      manifest('Namespace', 'shop'),
    ],
    'tag.yaml': [
      workload('web', { image: 'nginx:latst' }),
      service('web'),
      ingress('web', 'web'),
      workload('name', { image: 'ngnix:1' }),
    ],
    'typo.yaml': [
      workload('api', { container: allOf('logns') }),
      workload('queue', { container: allOf('logns') }),
      manifest('Secret', 'logins'),
    ],
    'invalid.yaml': [workload('cart', { spec: 'replica: 2,' }), service('cart')],
    'port.yaml': [service('low', 'web', 'type: NodePort, ports: [{ port: 80, nodePort: 80 }]')],
    'probe.yaml': [
      workload('late', {
        container: 'livenessProbe: { httpGet: { port: 80, path: /health }, initialDelaySeconds: 40 }',
      }),
    ],
    'overlay/kustomization.yaml': ['resources: [gone.yaml]'],
    'job.yaml': [job('seed', 'exit 3').replace('Never', 'OnFailure')],
    'sure.yaml': [workload('db', { image: 'postgres:16', container: `command: [postgres], ${allOf('vault')}` })],
  });
  await expectScreen(report, 'mistakes');
  expect(report.outcome).toBe('failed');
});

test('does not blame the user for a made-up value, a slow Job, or a policy that blocks only the stand-in', async () => {
  const report = await triedFiles({
    'app.yaml': [
      job('read', 'grep -q licence /files/key', mounting('secret: { secretName: licence }')),
      workload('api', {
        image: 'acme/api:1',
        container: 'command: [sh, -c, "cat /app/version"], ports: [{ containerPort: 80 }]',
      }),
      service('api'),
      workload('front', {
        pod: 'initContainers: [{ name: wait, image: busybox, command: [sh, -c, "until wget -qO- http://api/health | grep UP; do sleep 9; done"] }]',
      }),
      job('long', 'sleep 9000'),
      workload('web'),
      service('web'),
      ingress('web', 'web', 'ingressClassName: kong'),
      manifest(
        'NetworkPolicy',
        'web',
        'spec: { podSelector: { matchLabels: { app: web } }, ingress: [{ from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kong } } }] }] }',
      ),
      service('fixed', 'web', 'ipFamilies: [IPv6], ports: [{ port: 80 }]'),
      service('other, namespace: tools', 'dashboard'),
    ],
  });
  await expectScreen(report, 'limits');
  expect(report.outcome).toBe('not-judged');
});

test('runs the hooks of an installation in their order, and installs no webhook', async () => {
  const rules = '[{ apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE], resources: [pods] }]';
  const server =
    'clientConfig: { service: { name: web, namespace: default } }, sideEffects: None, admissionReviewVersions: [v1]';
  const report = await triedFiles({
    '.kubelab/config.yaml': ['tool: helm4 --wait'],
    'Chart.yaml': ['apiVersion: v2\nname: app\nversion: 1.0.0'],
    'templates/web.yaml': [
      workload('web', { container: 'readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 120 }' }),
      service('web'),
      manifest('Secret', 'logins'),
      manifest('Secret', hook('early', 'pre-install')),
    ],
    'templates/hooks.yaml': [
      job(hook('smoke', 'post-install'), 'wget -q -O- web'),
      job(hook('check', 'test'), 'exit 1'),
      job(hook('migrate', 'pre-install'), 'true', { container: allOf('logins') }),
      job(hook('prepare', 'pre-install'), 'true', {
        container: 'envFrom: [{ secretRef: { name: early } }, { secretRef: { name: logins, optional: true } }]',
      }),
      manifest(
        'ValidatingWebhookConfiguration',
        'guard',
        `webhooks: [{ name: guard.example.com, rules: ${rules}, ${server} }]`,
      ),
    ],
  });
  await expectScreen(report, 'chart');
});

test('accepts an ignored mistake, and fails for a condition that is never met', async () => {
  const until = { text: 'never', limitUs: 60_000_000, isMet: () => false };
  const report = await triedFiles(
    { 'app.yaml': [workload('web'), service('web', 'weeb')] },
    { until, ignored: ['selector-matches-nothing'] },
  );
  expect(report).toMatchObject({ outcome: 'failed', until: { condition: 'never', isMet: false } });
  expect(report.causes.filter(({ type }) => type === 'mistake')).toEqual([]);
});

test('hides no failure behind a name, a message or a stand-in, and prints no Secret', async () => {
  const init = `{ name: first, image: busybox, ${allOf('login')}, command: [sh, -c, "echo see https://example.com; echo $KEY; exit 1"] }`;
  const { workloads, causes } = await triedFiles({
    'app.yaml': [
      manifest('Secret', 'login', 'stringData: { KEY: hunter2 }'),
      workload('init', { pod: `initContainers: [${init}]` }),
      workload('root', { pod: 'securityContext: { runAsNonRoot: true }' }).replace('name: main', 'name: controller'),
      workload('large', { container: 'resources: { requests: { memory: 17Gi } }' }),
      workload('typo', { pod: 'nodeSelector: { kubernetes.io/os: linx }' }),
      workload('coredns, namespace: kube-system'),
    ],
  });
  expect(workloads.map(({ result }) => result).join()).toMatch(/^broken,broken,assumed,(?:broken|not-judged)$/);
  expect(JSON.stringify(causes)).toMatch(/\*{3}”.*coredns was not applied/);
});

test('assumes the names of nodes and of built images, and only warns of a workload without replicas', async () => {
  const zones = ['In, values: [lab-1a, lab-1b]', 'NotIn, values: [lab-1c]'].map(
    (rest) => `{ key: topology.kubernetes.io/zone, operator: ${rest} }`,
  );
  const required = `requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [${zones.join()}] }] }`;
  const { outcome, workloads, requests, needs, causes } = await triedFiles({
    Dockerfile: ['FROM nginx:1.27'],
    'build.sh': ['docker build -t acme/web:1 .'],
    'app.yaml': [
      workload('exact', { image: 'acme/web:1', pod: 'nodeSelector: { kubernetes.io/os: linux }' }),
      workload('tag', { image: 'acme/web:2' }),
      service('tag'),
      workload('named', { pod: 'nodeName: node-1' }),
      workload('selected', { pod: 'nodeSelector: { kubernetes.io/hostname: node-2 }' }),
      workload('zoned', { pod: `affinity: { nodeAffinity: { ${required} } }` }),
      workload('idle', { spec: 'replicas: 0,' }),
      service('idle'),
    ],
  });
  expect([...workloads, ...requests].map(({ result }) => result).join()).toBe(`works${',assumed'.repeat(6)}`);
  expect(needs.map(({ name }) => name)).toEqual([
    'acme/web:2',
    'node-1',
    'kubernetes.io/hostname=node-2',
    'topology.kubernetes.io/zone=lab-1a',
  ]);
  expect(causes).toMatchObject([
    { type: 'warning', text: 'Service idle has no endpoints: its workload is scaled to 0 replicas.' },
  ]);
  expect(outcome).toBe('passed');
});

test('refuses a folder without manifests, and too many pods', async () => {
  await expect(triedFiles({ 'README.md': [] })).rejects.toThrow('found no manifest');
  await expect(triedFiles({ 'app.yaml': [workload('web', { spec: 'replicas: 2001,' })] })).rejects.toThrow(
    'ask for 2001 pods',
  );
});

test('refuses files that name a node with the preset cka, which lacks the stand-in node-1', async () => {
  const files = { 'app.yaml': [workload('web', { pod: 'nodeName: nas' })] };
  await expect(triedFiles(files, { cluster: { preset: 'cka', workers: 1 } })).rejects.toThrow('Use --preset kubeadm');
});
