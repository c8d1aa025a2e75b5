// Tests what the judge says about the objects of one untidy cluster. The golden file is model-labelled.
import { beforeAll, expect, test } from 'vitest';
import { kinds } from '../../../api/registry.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import type { Cluster } from '../../../index.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { manifestOf } from '../../../testing/fixtures/short-manifests.ts';
import { boxOf } from '../../../cluster/observe/observe-box.ts';

const LOGIN = 'envFrom: [{secretRef: {name: login}}]';
/** A workload that also got the URL would have a risk, because its host is no Service. */
const WORD = 'envFrom: [{secretRef: {name: word}}]';
const OLD_CLAIM = 'PVC old storageClassName: manual';
const MANIFESTS = [
  'Secret login stringData: {WORD: Tulip-4821, URL: "http://ann:Daisy-77@hidden-host/hidden-path"}',
  'Secret word stringData: {WORD: Tulip-4821}',
  'ConfigMap page data: {a.txt: a}',
  'ConfigMap spare',
  `Deployment web replicas: 2, ${WORD}, mount: /page, volume: {configMap: {name: page}}, resources: {requests: {cpu: 10m}}`,
  `Deployment shop/web ${LOGIN}`,
  `Pod cache image: "redis:7", ${LOGIN}, command: ["redis-server --requirepass $(WORD)"]`,
  `Pod caller image: "busybox:1.36", ${LOGIN}, sh: "wget $URL"`,
  `Pod typo image: "busybox:1.36", ${LOGIN}, sh: "$WORD"`,
  `Pod probed ${LOGIN}, readinessProbe: {exec: {command: [sh, -c, "echo $WORD; exit 1"]}}`,
  `Pod hooked ${LOGIN}, lifecycle: {postStart: {exec: {command: [sh, -c, "echo $WORD; exit 1"]}}}`,
  'Pod rootless image: nginxinc/nginx-unprivileged, sh: "touch /usr/a"',
  'Service web sessionAffinity: ClientIP',
  'PDB web minAvailable: 1',
  'HPA web minReplicas: 2',
  'NetworkPolicy web ingress: [{from: [{namespaceSelector: {}}, {podSelector: {matchLabels: {app: db}}}], ports: [{port: 80}]}]',
  'NetworkPolicy empty/all podSelector: {}',
  'Role unbound rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]',
  'ServiceAccount shop/reader',
  'Role shop/reader rules: [{apiGroups: [apps], resources: [deployments], verbs: [get, list]}]',
  'RoleBinding shop/reader',
  'ResourceQuota shop/few hard: {pods: 1}',
  'ResourceQuota empty/cpu hard: {cpu: 2}',
  'LimitRange empty/sizes limits: [{type: Container, max: {memory: 1Gi}}]',
  'PV disk storageClassName: manual',
  OLD_CLAIM,
  'PVC data',
  'Pod db mount: /data, volume: {persistentVolumeClaim: {claimName: data}}',
  'PriorityClass high value: 5',
];
const ASKED =
  `secret/login cm/page cm/spare deploy/web svc/web ingress/web ingress/lost ingressclass/nginx pdb/web hpa/web netpol/web
  netpol/all@empty role/unbound role/reader@shop rolebinding/reader@shop sa/reader@shop quota/few@shop quota/cpu@empty limits/sizes@empty
  pv/disk pvc/old pvc/data sc/standard priorityclass/high ns/shop pod/rootless`.split(/\s+/);

let cluster: Cluster;
let runner: ScriptRunner;

const why = (object: string): string => runner.run(`kubelab why ${object.replace('@', ' -n ')}`).output;
const fileOf = (lines: readonly string[]): string =>
  JSON.stringify({ apiVersion: 'v1', kind: 'List', items: lines.map(manifestOf) });

beforeAll(() => {
  cluster = bootedCluster({ addons: true });
  runner = new ScriptRunner(cluster, { files: { 'all.json': fileOf(MANIFESTS), 'old.json': fileOf([OLD_CLAIM]) } });
  const { stderr } = runner.run(`
    kubectl create namespace shop; kubectl create namespace empty; kubectl apply -f all.json
    kubectl create ingress web --class=nginx --rule='shop.test/*=web:80'
    kubectl create ingress lost --class=nginx --rule='/a=one:80' --rule='/b=two:80'
    kubelab why ingress/web | grep '^      kube' > install; . ./install
    sleep 60; kubectl delete pvc old; kubectl apply -f old.json; sleep 40`);
  if (stderr !== '') throw new Error(stderr);
});

test('says what each object holds, and who uses it', async () => {
  const answers = ASKED.map(why)
    .join('\n')
    .replace(/pvc-[\da-f-]{36}|\d+\.\d+\.\d+\.\d+/g, '…');
  await expect(answers).toMatchFileSnapshot(`${import.meta.dirname}/testdata/summaries.txt`);
});

test('has a whole answer for every stored object, without a part of a Secret', () => {
  const keys = kinds.flatMap(({ plural }) =>
    cluster.parts.store.listAt(plural).map((object) => `${plural}/${keyOf(object)}`),
  );
  const answers = keys.map((key) => JSON.stringify(cluster.why(key) ?? ''));
  expect(answers.length).toBeGreaterThan(200);
  expect(answers.filter((answer) => /undefined|has a bug|Tulip|Daisy|hidden-host/.test(answer))).toEqual([]);
  for (const pod of ['cache', 'caller', 'typo']) expect(why(`pod/${pod}`)).toContain('***');
});

test('steps, cards, boxes and flows show no value of a Secret', () => {
  const pods = ['cache', 'caller', 'typo', 'probed', 'hooked'];
  const shown = [
    ...[false, true].flatMap((isBackground) => cluster.spans(0, cluster.nowUs, Infinity, isBackground)),
    ...cluster.picture().pods,
    ...pods.map((name) => ({ ...cluster.explain({ object: `pods/default/${name}` }), diff: [] })),
    ...pods.map((name) => boxOf(cluster, { kind: 'pod', name: `default/${name}` })),
    ...cluster.actions(20).map(({ root }) => runner.run(`kubelab flow ${root} --format json`).output),
  ];
  expect(shown.flatMap((each) => /.{0,200}(?:Tulip|Daisy).{0,30}/.exec(JSON.stringify(each)) ?? [])).toEqual([]);
});

test('tells a stray copy that its original exists', () => {
  expect(why('deploy/web@shop')).toContain('The namespace default already has Deployment web');
});

test('following the advice binds a new claim to a Released volume', () => {
  runner.run(`${cluster.why('persistentvolumes/disk')?.repair?.command}; sleep 20`);
  expect(why('pvc/old')).toContain('is bound');
  runner.run('kubectl delete pvc old; kubectl apply -f old.json; sleep 20');
});

test('an Ingress with an address is broken while its controller has no pod', () => {
  const scale = (count: number) =>
    runner.run(`kubectl scale -n ingress-nginx deploy/ingress-nginx-controller --replicas=${count}; sleep 90`);
  scale(0);
  expect(cluster.why('ingresses/default/web')?.verdict).toBe('broken');
  scale(1);
  expect(cluster.why('ingresses/default/web')?.verdict).toBe('works');
});
