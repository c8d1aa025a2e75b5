// Tests the review of recorded work: the paths of requests, and that only a proven change is shown.
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { COURSE_FOLDER } from '../../testing/course/course.ts';
import { recordedWork } from '../../testing/course/recorded-work.ts';
import { samplesIn } from '../../testing/exam/exam-tasks.ts';
import type { WorkSource } from '../hand-in/work.ts';
import { Review } from './review.ts';
import type { Repair } from './review-types.ts';

const WEB = 'kubectl create deployment web --image=hashicorp/http-echo:1.0 -- /http-echo -text=hi';
const GATEWAY = `{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: web},
  spec: {gatewayClassName: kubelab, listeners: [{name: http, protocol: HTTP, port: 80}]}}`;

function taskWith(goals: readonly object[], fields: object): WorkSource {
  const fixed = {
    title: 'T',
    items: ['cka/logs'],
    lesson: 'l',
    text: 't',
    explanation: 'e',
    settle: '15s',
    cluster: { preset: 'managed', workers: 1 },
  };
  const file = stringify({ ...fixed, ...fields, goals: goals.map((goal) => ({ title: 'g', ...goal })) });
  return { name: 'task', file, samples: samplesIn(COURSE_FOLDER) };
}

function reviewOf(source: WorkSource, ...lines: readonly string[]): Review {
  return new Review(recordedWork(source, lines), source);
}

function changedIn(repair: Repair | undefined): readonly string[] | undefined {
  return repair?.parts.flatMap(({ title, lines }) =>
    lines.flatMap(({ change, text }) => (change === 'kept' ? [] : [`${title} ${change} ${text.trim()}`])),
  );
}

function writeRoute(type: string, labels = {}): string {
  const spec = {
    parentRefs: [{ name: 'web' }],
    rules: [{ matches: [{ path: { type, value: '/teal' } }], backendRefs: [{ name: 'web', port: 5678 }] }],
  };
  return `echo '${stringify({ apiVersion: 'gateway.networking.k8s.io/v1', kind: 'HTTPRoute', metadata: { name: 'web', labels }, spec })}' > route.yaml`;
}

test('follows a request to the wrong rule, and finds its line and the command that applied it', () => {
  const apply = 'kubectl apply -f route.yaml';
  const task = taskWith([{ request: 'http://web.example/teal/a', via: 'gateway/web' }], {
    install: ['gateway-api'],
    start: `${WEB}; kubectl expose deployment web --port=5678; echo '${GATEWAY}' | kubectl apply -f -`,
    solution: `${writeRoute('PathPrefix')}; ${apply}`,
  });
  const review = reviewOf(task, writeRoute('Exact', { harmless: 'label' }), apply, 'kubectl create configmap harmless');
  expect(review.findings.goals[0]?.found).toContain(
    'The nearest one is Exact /teal in HTTPRoute web. Exact matches only',
  );
  const stops = (text: string) => [
    {
      title: 'HTTPRoute web',
      settings: [
        { text, differs: true },
        { text: '/teal', differs: false },
      ],
    },
  ];
  expect(review.findings.goals[0]?.request).toMatchObject({
    path: '/teal/a',
    wanted: { stops: stops('PathPrefix'), reached: 2, server: 'web', result: '200 OK' },
    yours: { stops: stops('Exact'), reached: 1, result: '404 Not Found', source: 'from the Gateway' },
  });
  const repair = review.findRepair();
  expect(changedIn(repair)).toEqual(['route.yaml removed type: Exact', 'route.yaml added type: PathPrefix']);
  expect(repair?.origins).toEqual([{ command: 1, text: 'Exact came in here' }]);
});

test('names why a pod does not run, and repairs an immutable field together with a file', () => {
  const run = 'kubectl run box --image=busybox:1.36 --command --';
  const task = taskWith(
    [
      { object: 'pod/box', condition: 'Ready' },
      { file: '/opt/answers/a', is: 'box' },
    ],
    { solution: `${run} sleep 1d; echo box > /opt/answers/a` },
  );
  const review = reviewOf(task, `${run} slep 1d`, 'echo pod/box > /opt/answers/a');
  expect(review.findings.goals[0]?.miss?.cause).toContain('slep');
  const repair = review.findRepair();
  expect(changedIn(repair)).toEqual([
    '/opt/answers/a removed pod/box',
    '/opt/answers/a added box',
    'Pod box removed - slep',
    'Pod box added - sleep',
  ]);
  expect(repair?.parts.map(({ isRecreated }) => isRecreated)).toEqual([false, true]);
  expect(repair?.origins.map(({ command }) => command)).toEqual([1, 0]);
});

test('shows no change that leaves a goal open', () => {
  const task = taskWith([{ object: 'configmap/a' }, { run: 'test -d folder' }], {
    solution: 'kubectl create configmap a; mkdir folder',
  });
  expect(reviewOf(task, 'true').findRepair()).toBeUndefined();
});

test('reveals the fault of a drill, and blames no command for it', () => {
  const goals = [{ title: 'g', reach: 'service/web', from: { object: 'node/node-1' } }];
  const tasks = [{ title: 'T', text: 't', goals, solution: 'kubectl set selector service web app=web' }];
  const start = `${WEB}; kubectl expose deployment web --port=5678 --selector=app=wbe`;
  const review = reviewOf(
    { folder: { 'lesson.yaml': stringify({ title: 'T', kind: 'drill', start, tasks }) } },
    'kubectl label service web seen=once',
  );
  expect(review.findings.goals[0]).toMatchObject({
    miss: { cause: expect.stringContaining('wbe') },
    request: { yours: { reached: 1, result: 'Refused' } },
  });
  const repair = review.findRepair();
  expect([changedIn(repair), repair?.origins]).toEqual([
    ['Service web removed app: wbe', 'Service web added app: web'],
    [],
  ]);
});

test('names the flag that a rollback lacked, and not a harmless one', () => {
  const task = taskWith(
    [{ object: 'deployment/web', has: { spec: { template: { spec: { containers: [{ image: 'nginx:1.25' }] } } } } }],
    {
      start:
        'kubectl create deployment web --image=nginx:1.25; for v in 6 7; do sleep 9; kubectl set image deploy/web nginx=nginx:1.2$v; done',
      solution: 'kubectl rollout undo deployment/web --to-revision=1',
    },
  );
  const undo = 'k rollout undo deploy $app -o name';
  const repair = reviewOf(task, 'app=web', undo, 'k get pods').findRepair();
  expect(changedIn(repair)).toEqual([`Your command removed ${undo}`, `Your command added ${undo} --to-revision=1`]);
  expect(repair?.origins).toEqual([{ command: 1, text: '--to-revision=1 is missing' }]);
});

test('names a wrong flag also if another goal stays open', () => {
  const create = 'kubectl create configmap a --from-literal';
  const goals = [{ object: 'configmap/a', has: { data: { b: 'c' } } }, { run: 'test -d folder' }];
  expect(
    reviewOf(taskWith(goals, { solution: `${create}=b=c; mkdir folder` }), `${create} b=d`).findRepair(),
  ).toMatchObject({
    sentence: 'In your command, `--from-literal b=d` should be `--from-literal=b=c`.',
    gainedGoals: 1,
  });
});
