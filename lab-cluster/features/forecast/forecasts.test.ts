// Tests the forecasts against a real cluster: their effects, their lines, and that they leave no trace.
import { beforeAll, expect, test } from 'vitest';
import { applyManifests } from '../../clients/kubectl/apply.ts';
import type { KubeApi } from '../../clients/kubectl/kube-api.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { RestMapper } from '../../clients/kubectl/resources.ts';
import { chartFiles } from '../../testing/fixtures/helm-charts.ts';
import { HostedLab } from '../../testing/fixtures/hosted-lab.ts';

const object = (type: string, name: string, rest: string): string =>
  `apiVersion: ${type.replace(' ', '\nkind: ')}\nmetadata: { name: ${name} }\n${rest}\n`;
const workload = (kind: string, name: string, spec = '', container = '', pod = ''): string =>
  object(
    `apps/v1 ${kind}`,
    name,
    `spec:\n  ${spec}\n  selector: { matchLabels: { app: ${name} } }\n  template:\n    metadata: { labels: { app: ${name} } }
    spec:\n      ${pod}\n      containers:\n        - name: c\n          image: nginx:1.27\n          ${container}`,
  );
const job = 'template: { spec: { restartPolicy: Never, containers: [{ name: c, image: "nginx:1.27" }] } }';
const mounts = 'volumeMounts: [{ name: v, mountPath: /all }, { name: s, mountPath: /one, subPath: key }]';
const volumes = 'volumes: [{ name: v, configMap: { name: files } }, { name: s, secret: { secretName: key } }]';
const TEXTS = {
  env: object('v1 ConfigMap', 'env', 'data:\n  used: a\n  spare: b'),
  files: object('v1 ConfigMap', 'files', 'data:\n  page: a'),
  fixed: object('v1 ConfigMap', 'fixed', 'immutable: true\ndata:\n  page: a'),
  secret: object('v1 Secret', 'key', 'stringData:\n  key: a'),
  web: workload(
    'Deployment',
    'web',
    'replicas: 2',
    'env: [{ name: A, valueFrom: { configMapKeyRef: { name: env, key: used } } }]',
  ),
  db: workload(
    'StatefulSet',
    'db',
    'replicas: 2\n  serviceName: db\n  updateStrategy: { rollingUpdate: { partition: 1 } }',
    mounts,
    volumes,
  ),
  agent: workload('DaemonSet', 'agent', 'updateStrategy: { type: OnDelete }'),
  set: workload('ReplicaSet', 'set'),
  scaler: object(
    'autoscaling/v2 HorizontalPodAutoscaler',
    'web',
    'spec: { maxReplicas: 3, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web } }',
  ),
  job: object('batch/v1 Job', 'job', `spec: { suspend: false, ${job} }`),
  cron: object('batch/v1 CronJob', 'cron', `spec: { schedule: "0 5 1 6 *", jobTemplate: { spec: { ${job} } } }`),
  pod: object('v1 Pod', 'pod', 'spec:\n  containers:\n    - name: c\n      image: nginx:1.27\n      workingDir: /tmp'),
  service: object(
    'v1 Service',
    'web',
    'spec:\n  type: NodePort\n  selector: { app: web }\n  ports: [{ port: 80, nodePort: 30080 }]',
  ),
  claim: object(
    'v1 PersistentVolumeClaim',
    'data',
    'spec:\n  accessModes: [ReadWriteOnce]\n  resources: { requests: { storage: 1Gi } }',
  ),
  quota: object('v1 ResourceQuota', 'few', 'spec: { hard: { persistentvolumeclaims: 1 } }'),
  hook: object(
    'admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration',
    'guard',
    `webhooks: [{ name: guard.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: { service: { namespace: default, name: guard } },
    rules: [{ apiGroups: [batch], apiVersions: [v1], operations: [UPDATE], resources: [cronjobs] }] }]`,
  ),
};

async function started(): Promise<HostedLab> {
  const created = new HostedLab();
  await created.call('start', { seed: 1, workers: 1 }, 1);
  await apply(created, Object.values(TEXTS));
  return created;
}

async function apply(to: HostedLab, texts: readonly string[]): Promise<void> {
  const api = { request: (request) => to.ask('api', request) } as KubeApi;
  await applyManifests(api, new RestMapper(api), readObjects(texts.join('---\n')).objects, {
    source: 'test',
    namespace: 'default',
  });
  await to.ask('skip', { ms: 20_000 });
}

let lab: HostedLab;
beforeAll(async () => void (lab = await started()));
const forecast = async (text: string) => (await lab.send('forecastTexts', { texts: [text], namespace: 'default' }))[0];
const does = (...effects: readonly object[]) => ({ relation: 'edited', effects });
const fails = (cause: string, subject = '') => ({ rejection: { cause, subject } });
const image = ['spec', 'template', 'spec', 'containers', 0, 'image'];

const EDITS: readonly (readonly [keyof typeof TEXTS, string, string, object])[] = [
  ['web', '1.27', '1.28', does({ type: 'replacesPods', count: 2, fields: [image] })],
  ['web', 'replicas: 2', 'replicas: 5', does({ type: 'addsPods', count: 3 }, { type: 'autoscaled' })],
  ['web', 'app: web', 'app: shop', fails('immutable', 'selector')],
  [
    'db',
    '1.27',
    '1.28',
    does({ type: 'replacesPods', count: 1 }, { type: 'keepsPods', count: 1, reason: 'partition' }),
  ],
  ['db', 'serviceName: db', 'serviceName: other', fails('immutable', 'serviceName')],
  ['agent', '1.27', '1.28', does({ type: 'keepsPods', reason: 'onDelete' })],
  ['set', '1.27', '1.28', does({ type: 'keepsPods', reason: 'noRollout' })],
  ['job', '1.27', '1.28', fails('immutable', 'template')],
  ['job', 'false', 'true', does({ type: 'suspends' }, { type: 'removesPods', count: 1 })],
  ['cron', '1.27', '1.28', { ...does({ type: 'changesNextJobs' }), webhooks: ['guard.example.com'] }],
  ['pod', '1.27', '1.28', does({ type: 'restartsContainers', containers: ['c'] })],
  ['pod', '/tmp', '/var', fails('immutable', 'workingDir')],
  ['env', 'used: a', 'used: c', does({ type: 'keepsOldValue', users: [{ kind: 'Deployment', name: 'web' }] })],
  ['env', 'spare: b', 'spare: c', does({ type: 'changes' })],
  ['files', 'page: a', 'page: c', does({ type: 'updatesFiles', users: [{ name: 'db' }] })],
  ['secret', 'key: a', 'key: c', does({ type: 'keepsOldValue', users: [{ name: 'db' }] })],
  ['fixed', 'page: a', 'page: c', fails('immutable', 'data')],
  ['service', 'app: web', 'app: wbe', does({ type: 'selectsPods', count: 0 })],
  ['service', 'NodePort', 'LoadBalancer', does({ type: 'changesServiceType', to: 'LoadBalancer' })],
  ['service', '30080', '8080', fails('invalid', 'nodePort')],
  ['claim', 'Once', 'Many', fails('immutable', 'accessModes')],
];

test.for(EDITS)('%s: forecasts the change from %s to %s, and marks its lines', async ([name, from, to, expected]) => {
  const text = TEXTS[name].replaceAll(from, to);
  const lines = text.split('\n').flatMap((line, index) => (line.includes(to) ? [[index, index]] : []));
  const found = await forecast(text);
  expect(found?.objects).toMatchObject([expected]);
  expect(found?.lines).toEqual(lines);
});

test('an applied text is no difference, also with defaults written out', async () => {
  const texts = [...Object.values(TEXTS), TEXTS.web.replace('env:', 'imagePullPolicy: IfNotPresent\n          env:')];
  expect((await forecast(texts.join('---\n')))?.objects).toMatchObject(
    texts.map(() => ({ relation: 'same', outdatedPods: 0 })),
  );
});

test('admission rejects new objects, and sees the namespace that the same Apply creates', async () => {
  const pod = TEXTS.pod.replace('name: pod', 'name: pod, namespace: shop');
  expect((await forecast(pod))?.objects).toMatchObject([fails('namespace', 'shop')]);
  expect((await forecast(`${object('v1 Namespace', 'shop', '')}---\n${pod}`))?.objects[1]?.effects).toMatchObject([
    { type: 'creates' },
  ]);
  expect((await forecast(TEXTS.claim.replace('name: data', 'name: more')))?.objects[0]?.rejection?.message).toContain(
    'exceeded quota',
  );
});

test('a workload that the same Apply replaces does not keep the old value', async () => {
  const found = await forecast(`${TEXTS.env.replace('used: a', 'used: c')}---\n${TEXTS.web.replace('1.27', '1.28')}`);
  expect(found?.objects).toMatchObject([does({ type: 'changes' }), does({ type: 'replacesPods' })]);
});

test('counts the pods that a ReplicaSet keeps after its template has changed', async () => {
  const text = workload('ReplicaSet', 'stale');
  for (const image of ['1.27', '1.277']) await apply(lab, [text.replace('1.27', image)]);
  expect((await forecast(text.replace('1.27', '1.277')))?.objects).toMatchObject([
    { relation: 'same', outdatedPods: 1 },
  ]);
});

test('tells an edit of a chart from its random values', async () => {
  const template = object('v1 ConfigMap', 'dice', 'data: { roll: "{{ randAlpha 9 }}", side: "{{ .Values.side }}" }');
  const files = {
    '/c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0\n',
    '/c/values.yaml': 'side: a',
    '/c/templates/a.yaml': template,
  };
  const request = { name: 'c', namespace: 'default', chart: '/c', valueFiles: [], files };
  await lab.ask('installRelease', request);
  const first = await lab.ask('forecastRelease', request);
  expect(first.objects).toMatchObject([{ relation: 'random' }]);
  // The same digest means the same random values, so keys need not be generated again.
  await lab.ask('skip', { ms: 1000 });
  expect((await lab.ask('forecastRelease', { ...request, needs: [] })).objects[0]?.digest).toBe(
    first.objects[0]?.digest,
  );
  expect((await lab.ask('forecastRelease', { ...request, set: ['side=b'] })).objects).toMatchObject([
    { relation: 'edited', fields: [['data', 'side']] },
  ]);
});

test('forecasts change neither the history nor what happens later', async () => {
  const fresh = Object.values(TEXTS).map((text) =>
    text.replace('{ name: ', '{ name: new-').replace(', nodePort: 30080', ''),
  );
  const texts = [...EDITS.map(([name, from, to]) => TEXTS[name].replaceAll(from, to)), ...fresh];
  const chart = { name: 'shop', namespace: 'shop', chart: '/shop', valueFiles: [], files: chartFiles('/') };
  const ends = [];
  for (const asked of [[], texts]) {
    const own = await started();
    await own.ask('installRelease', chart);
    await own.ask('pause', null);
    if (asked.length > 0) await own.send('forecastRelease', { ...chart, set: ['replicas=3'] });
    expect(await own.send('forecastTexts', { texts: asked, namespace: 'default' })).toHaveLength(asked.length);
    await own.ask('resume', null);
    await own.ask('installRelease', { ...chart, set: ['replicas=3'] });
    await apply(own, fresh);
    // The file has the inputs, the hash of the history and all objects.
    ends.push(await own.ask('saveSessionFile', null));
  }
  expect(ends[1]).toEqual(ends[0]);
});
