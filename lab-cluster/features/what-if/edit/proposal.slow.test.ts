// Tests that the first proposal for the usual faults comes from their cause, and repairs them.
import { expect, test } from 'vitest';
import { SERVICE } from '../../../testing/fixtures/pod-boxes.ts';
import { WEB_BOX, webManifest, WhatIfLab } from '../../../testing/fixtures/what-if-lab.ts';

interface Broken {
  readonly manifest?: Parameters<typeof webManifest>[0];
  /** A line of the pod's spec. */
  readonly pod?: string;
  readonly before?: string;
  readonly after?: string;
  readonly repair?: string;
}

const STRESS = { image: 'polinux/stress', container: 'command: [stress, --vm, "1", --vm-bytes, 200M, --vm-hang, "1"]' };
const BOTH_PROBES =
  'readinessProbe: {httpGet: {path: /up, port: 80}}\n        livenessProbe: {httpGet: {path: /up, port: 80}}';
const service = (ports: string, app = 'web'): string =>
  `echo '{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: ${app}}, ports: [${ports}]}}' | kubectl apply -f -`;

const CASES: readonly (readonly [string, Broken])[] = [
  [
    'readinessProbe.httpGet.path: /ready → /',
    { manifest: { container: 'readinessProbe: {httpGet: {path: /ready, port: 80}}' } },
  ],
  [
    'livenessProbe.httpGet.path: /live → /',
    { manifest: { container: 'livenessProbe: {httpGet: {path: /live, port: 80}}' } },
  ],
  [
    'livenessProbe.httpGet.path: /up → /, readinessProbe.httpGet.path: /up → /',
    { manifest: { container: BOTH_PROBES } },
  ],
  ['livenessProbe.tcpSocket.port: 8080 → 80', { manifest: { container: 'livenessProbe: {tcpSocket: {port: 8080}}' } }],
  ['requests.cpu: 500 → 500m', { manifest: { container: 'resources: {requests: {cpu: 500}}' } }],
  [
    'livenessProbe.httpGet.port: 8080 → 80, livenessProbe.httpGet.path: /health → /',
    { manifest: { container: 'livenessProbe: {httpGet: {path: /health, port: 8080}}' } },
  ],
  [
    'volumes.configMap.name: web-conig → web-config, image: nginx:alpin → nginx:alpine',
    {
      manifest: { image: 'nginx:alpin', container: 'volumeMounts: [{name: config, mountPath: /config}]' },
      pod: 'volumes: [{name: config, configMap: {name: web-conig}}]',
      before: 'kubectl create configmap web-config',
    },
  ],
  ['requests.cpu: 16 → 4', { manifest: { container: 'resources: {requests: {cpu: 16}}' } }],
  [
    'limits.memory: 100Mi → 256Mi',
    {
      manifest: { ...STRESS, container: `${STRESS.container}\n        resources: {limits: {memory: 100Mi}}` },
      after: 'true',
    },
  ],
  ['image: nginx:1.277 → nginx:1.27', { manifest: { image: 'nginx:1.277' } }],
  ['image: nginx:1.27-alpnie → nginx:1.27-alpine', { manifest: { image: 'nginx:1.27-alpnie' } }],
  ['image: ngnix:1.27 → nginx:1.27', { manifest: { image: 'ngnix:1.27' } }],
  ['ports.targetPort: 8080 → 80', { after: service('{port: 80, targetPort: 8080}'), repair: 'services/default/web' }],
  ['selector.app: wbe → web', { after: service('{port: 80}', 'wbe'), repair: 'services/default/web' }],
  ['env: none → [{name: POSTGRES_PASSWORD, value: change-me}]', { manifest: { image: 'postgres:16' }, after: 'true' }],
  [
    'tolerations: none → [{key: team, operator: Equal, value: db, effect: NoSchedule}]',
    { before: 'kubectl taint node node-1 team=db:NoSchedule' },
  ],
  ['command: [ngnix] → none', { manifest: { container: 'command: [ngnix]' } }],
  ['command: none → [sleep, infinity]', { manifest: { image: 'busybox:1.36' }, after: 'true' }],
  ['serviceAccountName: nobody → none, serviceAccount: nobody → none', { pod: 'serviceAccountName: nobody' }],
  ['schedulerName: other → default-scheduler', { pod: 'schedulerName: other' }],
  ['nodeSelector.disk: sdd → ssd', { pod: 'nodeSelector: {disk: sdd}', before: 'kubectl label node node-1 disk=ssd' }],
  [
    'env.MODE.valueFrom.configMapKeyRef.key: mdoe → mode',
    {
      manifest: { container: 'env: [{name: MODE, valueFrom: {configMapKeyRef: {name: settings, key: mdoe}}}]' },
      before: 'kubectl create configmap settings --from-literal mode=fast',
    },
  ],
  [
    'image: nginx:1.277 → nginx:1.27',
    { manifest: { kind: 'StatefulSet', image: 'nginx:1.277' }, repair: 'statefulsets/default/web' },
  ],
  [
    'requests.memory: 64Gi → 8Gi',
    {
      after: `kubectl run big --image=nginx:1.27 --overrides='{"spec":{"containers":[{"name":"big","image":"nginx:1.27","resources":{"requests":{"memory":"64Gi"}}}]}}'`,
      repair: 'pods/default/big',
    },
  ],
];

function brokenLab({ manifest, pod, before = 'true', after = SERVICE }: Broken): WhatIfLab {
  const text = webManifest({ spec: 'replicas: 1', ...manifest }) + (pod === undefined ? '' : `\n      ${pod}`);
  const lab = new WhatIfLab({ workers: 1 }, { 'web.yaml': text });
  lab.run(`${before}; kubectl apply -f web.yaml; ${after}; sleep 100`);
  return lab;
}

test.each(CASES)('the first proposal is %s, and the copy stays healthy with it', async (proposal, broken) => {
  const lab = brokenLab(broken);
  const repair = broken.repair ?? WEB_BOX.name;
  const result = await lab.tryEdit({ broken: repair });
  if (typeof result === 'string') throw new Error(result);
  const fields = result.fields.map(({ name, before, after }) => `${name}: ${before} → ${after}`).join(', ');
  const { ending, tone, problems, worse } = result;
  expect({ fields, ending, tone, problems, worse }).toEqual({
    fields: proposal,
    ending: 'healthy',
    tone: 'good',
    problems: [],
    worse: [],
  });
  expect(lab.cluster.verdicts().problems.find(({ object }) => object === repair)?.hasEdit).toBe(true);
});

test('the form of a box begins with the repair, or offers it if none of its fields holds it', async () => {
  const tag = await brokenLab({ manifest: { image: 'nginx:1.277' } }).offer(WEB_BOX);
  expect([tag.fields[0], tag.repair]).toMatchObject([{ name: 'image', suggested: 'nginx:1.27' }, undefined]);
  const taint = await brokenLab({ before: 'kubectl taint node node-1 team=db:NoSchedule' }).offer(WEB_BOX);
  expect(taint.repair).toEqual({ object: WEB_BOX.name, name: 'tolerations' });
});

test('the repair of a stuck rollout is healthy, although it only keeps the old pods', async () => {
  const lab = brokenLab({ after: `${SERVICE}; sleep 20; kubectl set image deploy/web '*=nginx:1.277'` });
  expect(await lab.tryEdit({ broken: WEB_BOX.name })).toMatchObject({ ending: 'healthy', tone: 'good', problems: [] });
});

test('the repair of a workload that is well is that of the broken Service in front of it', async () => {
  const lab = brokenLab({ after: service('{port: 80, targetPort: 8080}') });
  expect(await lab.tryEdit({ broken: WEB_BOX.name })).toMatchObject({
    ending: 'healthy',
    fields: [{ name: 'ports.targetPort', after: '80' }],
  });
});

test('nginx that must not run as root gets a user, and folders that this user can write', async () => {
  const lab = brokenLab({ manifest: { container: 'securityContext: {runAsNonRoot: true}' } });
  const fields = [{ name: 'securityContext.runAsUser' }, { name: 'volumeMounts' }, { name: 'volumes' }];
  expect(await lab.tryEdit({ broken: WEB_BOX.name })).toMatchObject({ ending: 'healthy', fields });
});

test('a crash that no field explains gets no proposal', async () => {
  const lab = brokenLab({ manifest: { container: 'command: [sh, -c, "exit 3"]' } });
  expect(await lab.tryEdit({ broken: WEB_BOX.name })).toMatch(/^kubelab knows no edit that repairs this\./);
});
