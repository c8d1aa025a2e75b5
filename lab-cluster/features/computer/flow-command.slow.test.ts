// Tests `kubelab flow` in the simulated terminal, what the cluster does by itself, and the reasons of a pod.
import { expect, test } from 'vitest';
import { flowOf } from '../../cluster/observe/observe-flow.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { pod } from '../../testing/fixtures/flow-actions.ts';
import { flowProblems } from '../../testing/fixtures/flow-problems.ts';
import { apply, FLOW_SCENARIOS, playScenario } from '../../testing/fixtures/flow-scenarios.ts';
import { flowText, phraseText } from '../../testing/fixtures/flow-text.ts';
import { ScriptRunner } from './script-runner.ts';
import { withReadingCommand } from '../../api/shared/requests/reading-command.ts';
import { ADMIN } from '../../cluster/inputs/kubectl-process.ts';

function open() {
  const cluster = bootedCluster();
  const shell = new ScriptRunner(cluster, { files: { 'app.yaml': 'kind: Pod' } });
  return { cluster, shell, type: (line: string) => shell.run(line).output };
}

test('prints the latest action, lists and chooses earlier ones, and writes JSON and a diagram', () => {
  const { cluster, shell, type } = open();
  expect(type('kubelab flow')).toMatch(/^error: nothing has been done/);
  type('kubectl create deployment web --image=nginx; sleep 10');
  const root = cluster.newestEpisode;
  const sentences = flowOf(cluster, root).steps.map(({ sentence }) => phraseText(sentence));
  const printed = type('kubelab flow --all');
  expect(printed.match(/(?<=─ ).*/g)).toEqual(sentences);
  type('kubectl get all; kubectl __complete get pods ""; kubectl get nodes --as=jo; kubectl describe deploy web');
  expect(type('kubelab flow')).toMatch(new RegExp(`● describe deploy web\n.*: kubelab flow ${root}\n$`, 's'));
  expect(type('kubelab flow list')).toMatch(
    /^ID.*\n.*change +create Deployment web\n.*read +get all\n.*refused +get nodes\n.*read +describe deploy web\n$/,
  );
  expect(JSON.parse(type(`kubelab flow ${root} --format json --sequence web.svg`))).toMatchObject({
    id: root,
    steps: sentences.map((sentence) => ({ sentence })),
  });
  expect(shell.readFile('web.svg')).toContain('Sequence diagram: create Deployment web');
  expect(type('kubelab __complete flow ""')).toContain(`${root}\n--all\n--format`);
  const errors = ['7', 'web', '--format yaml', 'list --sequence a.svg', '--sequence app.yaml'].map(
    (words) => type(`kubelab flow ${words}`).split('\n')[0],
  );
  expect(errors).toEqual([
    'error: no action has the ID 7, or it is too old. "kubelab flow list" shows the IDs',
    'error: the word after "flow" is list or an ID from that list, not "web"',
    'error: --format takes text or json, not "yaml"',
    'error: --sequence draws one action: name its ID instead of list',
    'error: "app.yaml" cannot be written: it exists and is not an SVG image. Write the output to another place',
  ]);
  cluster.faults.hidesCauses = true;
  expect(type(`kubelab flow; kubelab flow list; kubelab flow ${root}; kubelab what-if app.yaml`)).toMatch(
    /^(?:error: drills and mock exams have no .*\n){4}$/,
  );
});

test("a pod's reasons are the steps of its flow", () => {
  const { cluster, type } = open();
  type(
    `${apply(pod('app', 'image: nginx', 'initContainers: [{name: init, image: busybox, command: [sleep, "2"]}]'))}sleep 30; kubectl get pod app`,
  );
  const steps = flowOf(cluster, cluster.newestEpisode).steps.filter(
    ({ number, isRoutine, isVerdict }) => number === 1 || !(isRoutine ?? isVerdict),
  );
  const reasons = cluster.explain({ object: 'pods/default/app' }).reasons.map(({ text }) => `${text}.`);
  expect(reasons.reverse()).toEqual(steps.map(({ sentence }) => phraseText(sentence)));
});

const FLAPPING = `image: busybox, command: [sh, -c, "touch /tmp/ok; sleep 10; rm /tmp/ok; sleep 10; touch /tmp/ok; sleep 600"],
  readinessProbe: {exec: {command: [cat, /tmp/ok]}, periodSeconds: 2}`;

test.each([
  ['autoscaler', /^(?:autoscale Deployment busy to \d 1,?)+$/, /autoscaler/i],
  ['crash-loop', /^restart Pod crash-\S+ [2-9]$/, /kubelet/],
  ['cron-job', /^run CronJob hello [23]$/, /CronJob controller/],
  ['full-disk', /evict Pod web-/, /evict/],
  ['flapping', /^ready Pod app 1,unready Pod app 1$/, /ready/i],
  ['drain', /^$/, /^/],
])('lists what the cluster does by itself in the scenario %s', (name, listed, told) => {
  const { cluster, root } = playScenario(FLOW_SCENARIOS[name] ?? { action: apply(pod('app', FLAPPING)), seconds: 40 });
  const own = cluster.actions(20).filter(({ kind }) => kind === 'cluster');
  expect(own.map(({ title, times = 1 }) => `${title} ${times}`).join()).toMatch(listed);
  for (const action of own) {
    const flow = flowOf(cluster, action.root);
    expect([flow.title, ...flowProblems(cluster, flow)]).toEqual([action.title]);
    expect(flowText({ ...flow, title: '' })).toMatch(told);
  }
  expect(JSON.parse(new ScriptRunner(cluster).run('kubelab flow --format json').output)).toMatchObject({ id: root });
});

const LIST_PODS = { method: 'GET', path: '/api/v1/pods', user: ADMIN } as const;

test('says that a read of a paused cluster has no flow', () => {
  const { cluster, type } = open();
  type('kubectl create configmap one');
  cluster.readAs(withReadingCommand(LIST_PODS, 'kubectl get', 1));
  expect(type('kubelab flow')).toMatch(/^This is an earlier action: .* paused\.\n.*create ConfigMap one/);
  expect(type('kubectl create configmap two; kubelab flow')).not.toContain('paused');
});

test('names questions as they were typed', () => {
  const { type } = open();
  type('kubectl auth can-i get pods; kubectl create token default; kubectl top nodes; kubectl top pods');
  expect(type('kubelab flow list')).toMatch(/auth can-i get pods\n.*create token default\n.*top node\n.*top pod\n$/);
});

test('the headers that mark a read change no hash', () => {
  const [plain, marked] = [LIST_PODS, withReadingCommand(LIST_PODS, 'kubectl get', 1)].map((request) => {
    const cluster = bootedCluster();
    cluster.apply({ type: 'api', request });
    cluster.runUntil(cluster.nowUs + 1_000_000);
    return cluster;
  });
  expect([plain?.actions(1).length, marked?.actions(1).length]).toEqual([0, 1]);
  expect(marked?.traceHash).toBe(plain?.traceHash);
});

test('warns about the data before it advises to delete a claim whose change was rejected', () => {
  const { type } = open();
  const spec = '{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}';
  type(
    `echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: notes}, spec: ${spec}}' | kubectl apply -f -; sleep 5`,
  );
  type(`kubectl patch pvc notes -p '{"spec":{"accessModes":["ReadWriteMany"]}}'`);
  expect(type('kubelab flow --format json')).toContain('can destroy data, so back it up first: delete the object');
});

test('tells a command that kubectl itself has refused', () => {
  const { type } = open();
  type(
    "kubectl create configmap one; echo '{apiVersion: apps/v1beta2, kind: Deployment, metadata: {name: old}}' | kubectl apply -f -",
  );
  expect(JSON.parse(type('kubelab flow --format json'))).toMatchObject({
    kind: 'refused',
    steps: [
      { failed: true, note: expect.stringContaining('no matches for kind "Deployment" in version "apps/v1beta2"') },
    ],
    headline: expect.stringContaining('serves Deployment with the apiVersion apps/v1, not apps/v1beta2.'),
  });
  type(
    apply(
      '{apiVersion: v1, kind: ConfigMap, metadata: {name: two}}',
      '{apiVersion: a.example/v1, kind: Service, metadata: {name: own}}',
    ),
  );
  expect(type('kubelab flow')).toContain('the cluster had no kind Service in a.example/v1');
});

test('lists an exec with its request as one row, and a taint with its evictions too', () => {
  const { type } = open();
  type('kubectl run web --image=nginx; sleep 10; kubectl exec web -- curl -s localhost');
  type('kubectl taint nodes --all gone=yes:NoExecute; sleep 5');
  expect(type('kubelab flow list')).toMatch(/run web\n.*packet +exec web \(ID \d+\): .*\n.*taint .*\n$/);
});

test('does not list each pod of a node that is away for a while', () => {
  const { type } = open();
  type(
    'kubectl create deployment web --image=nginx --replicas=3; sleep 10; kubelab fault apply unplug node-1; sleep 70',
  );
  expect(type('kubelab fault repair all; sleep 30; kubelab flow list')).not.toContain('ready Pod');
});
