// Asks What if about written stories. The golden files have what the user reads.
import { expect, test } from 'vitest';
import type { ClusterOptions } from '../../cluster/cluster-types.ts';
import { trafficAction } from '../../cluster/traffic/traffic-action.ts';
import { moreLoad } from '../../cluster/traffic/workload-load.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import { auditBox } from '../../pictures/inside/kit/testing.ts';
import { headlineText, paintWhatIf } from '../../pictures/inside/what-if/paint-what-if.ts';
import { sentenceText } from '../../pictures/sequence/texts.ts';
import { tableMeasure } from '../../pictures/table-measure.ts';
import { SERVICE } from '../../testing/fixtures/pod-boxes.ts';
import { WEB_BOX, webManifest, WhatIfLab } from '../../testing/fixtures/what-if-lab.ts';

const PRE_STOP = 'lifecycle: {preStop: {sleep: {seconds: 2}}}';
const ROLL = 'kubectl rollout restart deploy web; sleep 12';
const ROOMS = [
  { width: 500, height: 254 },
  { width: 510, height: 494 },
];

function started(manifest: Parameters<typeof webManifest>[0], script: string, options?: ClusterOptions): WhatIfLab {
  const lab = new WhatIfLab(options, { 'web.yaml': webManifest(manifest) });
  lab.run(`kubectl apply -f web.yaml; ${SERVICE}; sleep 30\n${script}`);
  return lab;
}

/** Each question is `FIELD=VALUE`, or `FIELD` for the suggested value. */
async function expectAnswers(
  name: string,
  lab: WhatIfLab,
  address: BoxAddress,
  ...questions: readonly string[]
): Promise<void> {
  const { trouble, fields } = await lab.offer(address);
  const offered = fields.slice(0, 4).map((field) => `${field.name}: ${field.present} → ${field.suggested}`);
  const answers = questions.map((question) => {
    const [field = '', value = fields.find((each) => each.name === field)?.suggested ?? ''] = question.split('=');
    return [`${field}: ${value}`, ...answerLines(lab.ask(address, field, value))].join('\n  ');
  });
  await expect(`${[`${trouble} ${offered.join(' | ')}`.trim(), ...answers].join('\n')}\n`).toMatchFileSnapshot(
    `${import.meta.dirname}/testdata/${name}.txt`,
  );
}

function answerLines(answer: ReturnType<WhatIfLab['ask']>): readonly string[] {
  if (typeof answer === 'string') return [answer];
  const { state } = answer;
  if (state.stage !== 'done') return [state.stage];
  const { comparison } = state;
  const { outcome, tone, sentence, price, caption, table, runs } = comparison;
  return [
    `[${outcome}, ${tone}] ${headlineText(comparison)} (${caption})`,
    `${sentenceText(sentence)} ${price}`.trim(),
    `runs: (${runs.map(({ summary }) => summary).join(') (')})`,
    ...table
      .filter(({ before, after }) => before !== after)
      .map(({ name, before, after }) => `${name}: ${before} → ${after}`),
    ...ROOMS.flatMap((room) => auditBox(paintWhatIf(comparison, { ...room, measure: tableMeasure }))),
  ];
}

test('a probe saves the requests of a rollout, other fields do not, and invalid values are refused', async () => {
  const timing = { startMs: 3000, stopMs: 100, rulesLagMs: 0, balancerLagMs: 0 };
  const lab = started(
    { image: 'shop/web:2', container: PRE_STOP },
    `kubelab traffic start service/web --rate 4; sleep 3; ${ROLL}`,
    {
      timing,
    },
  );
  const invalid = [
    'maxUnavailable=many',
    'replicas=-1',
    'replicas=5000',
    'preStop=99',
    'limits.memory=lots',
    'readinessProbe=soon',
  ];
  await expectAnswers(
    'rollout',
    lab,
    WEB_BOX,
    'readinessProbe',
    'limits.cpu=2',
    'replicas=3',
    'strategy=Blue',
    ...invalid,
  );
});

test('both runs get traffic if there was none, and Recreate is worse', async () => {
  await expectAnswers('recreate', started({ container: PRE_STOP }, ROLL), WEB_BOX, 'strategy');
});

test('a deleted pod is found in the copy, and loses no request with preStop', async () => {
  const lab = started({ spec: 'replicas: 2' }, '');
  const [, pod] = lab.pods();
  lab.run(`kubectl delete pod ${pod}; sleep 5`);
  await expectAnswers('deletion', lab, { kind: 'pod', name: `default/${pod}` }, 'preStop');
  expect(lab.ask(WEB_BOX, 'replicas', '0')).toContain(
    `kubectl delete named ${pod}, and the copy has nothing in its place`,
  );
});

test('the blamed probe comes first with its repair', async () => {
  const lab = started(
    { spec: 'replicas: 1', container: 'livenessProbe: {httpGet: {port: 81}, periodSeconds: 3}' },
    'sleep 20',
  );
  await expectAnswers('liveness', lab, { kind: 'pod', name: `default/${lab.pods()[0]}` }, 'livenessProbe');
});

test('a Job that always fails only fails sooner', async () => {
  const lab = new WhatIfLab();
  lab.run(
    `kubectl create job sum --image=busybox:1.36 -- false; kubectl patch job sum -p '{"spec":{"backoffLimit":2}}'; sleep 60`,
  );
  await expectAnswers('job', lab, { kind: 'workload', name: 'jobs/default/sum' }, 'backoffLimit=0');
});

test('fewer failures are no gain if no pod runs, or if the restarts only come later', async () => {
  const container = 'livenessProbe: {httpGet: {port: 81}, periodSeconds: 3}';
  const lab = new WhatIfLab({ workers: 1 }, { 'web.yaml': webManifest({ spec: 'replicas: 1', container }) });
  lab.run('kubectl apply -f web.yaml; sleep 30');
  await expectAnswers('no-gain', lab, WEB_BOX, 'replicas=0', 'requests.cpu=64', 'livenessProbe=60 failures');
});

test('a grace period of 0 does not save a bare pod from SIGKILL', async () => {
  const lab = new WhatIfLab({ workers: 1 });
  lab.run('kubectl run idle --image=busybox:1.36 -- sleep 999; sleep 10; kubectl delete pod idle');
  await expectAnswers('no-grace', lab, { kind: 'pod', name: 'default/idle' }, 'grace period=0');
});

test('the price of Forbid is that fewer Jobs start', async () => {
  const lab = new WhatIfLab({ workers: 1 });
  lab.run(`kubectl create cronjob sum --image=busybox:1.36 --schedule='* * * * *' -- sleep 90; sleep 190`);
  await expectAnswers('cron-job', lab, { kind: 'workload', name: 'cronjobs/default/sum' }, 'concurrencyPolicy');
});

test('an outage that only moves beyond the end of the traffic is no gain', async () => {
  const script =
    'kubelab traffic start service/web --rate 5; sleep 5; kubectl rollout restart deploy web; sleep 3; kubelab traffic stop';
  await expectAnswers(
    'short-traffic',
    started({ spec: 'strategy: {type: Recreate}' }, script, { workers: 1 }),
    WEB_BOX,
    'preStop=10',
  );
});

test('a higher target needs fewer pods for the same load', async () => {
  const autoscale = 'kubectl autoscale deploy web --min=2 --max=10 --cpu-percent=50; sleep 30';
  const lab = started({ spec: 'replicas: 2', container: 'resources: {requests: {cpu: 200m}}' }, autoscale, {
    addons: true,
  });
  lab.cluster.act(trafficAction(moreLoad(lab.cluster.parts, WEB_BOX.name)));
  lab.run('sleep 100');
  await expectAnswers('autoscaler', lab, WEB_BOX, 'target=70%');
});

test('after a restart, a stored workload has the new value without a rollout of its own', async () => {
  const resume = started({ kind: 'StatefulSet', spec: 'replicas: 2' }, '').cluster.save(undefined, 'all');
  const lab = new WhatIfLab(resume && { resume });
  lab.run('sleep 30; kubectl delete pod web-1; sleep 5');
  await expectAnswers('restart', lab, { kind: 'workload', name: 'statefulsets/default/web' }, 'preStop');
});

test('a drain evicts the pods that the copy has on that node', () => {
  const lab = started({ spec: 'replicas: 2' }, 'kubectl drain node-1; sleep 10');
  const answer = lab.ask(WEB_BOX, 'replicas', '6', 'checking');
  expect(typeof answer === 'string' ? answer : answer.pairs[0]?.map(({ figures }) => figures.fewestReady)).toEqual([
    1, 3,
  ]);
});

test('the upgrade and the rollback of a Helm release repeat with the new value', () => {
  const lab = new WhatIfLab();
  lab.run(`helm create web; helm install web ./web --set image.tag=1.27; sleep 20
    helm upgrade web ./web --set image.tag=1.28; sleep 20; helm rollback web; sleep 20`);
  const answer = lab.ask(WEB_BOX, 'preStop', '5 s', 'checking');
  const outcomes =
    typeof answer === 'string' ? answer : answer.pairs[0]?.map(({ figures }) => [figures.health, figures.failed === 0]);
  expect(outcomes).toEqual([
    [0, false],
    [0, true],
  ]);
});

test('a full log of inputs is named, and a drill offers nothing', async () => {
  const lab = started({}, ROLL, { inputLimit: { count: 3, bytes: 1e9 } });
  expect(lab.ask(WEB_BOX, 'replicas', '4')).toBe(
    'This history cannot be repeated. The cluster got more requests than its log holds.',
  );
});
