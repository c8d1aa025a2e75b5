// Tests checks, the author's trials, grading and drafts in whole clusters.
import { beforeAll, describe, expect, test } from 'vitest';
import { lessonOf, problemsIn } from '../../testing/course/course.ts';
import { solutionTrials, trialsOf } from './check-lesson.ts';
import { draftLesson } from './draft-lesson.ts';
import { grade } from './grade.ts';
import type { Lesson } from './lesson.ts';
import { LessonRun, startHeadless } from './lesson-run.ts';
import { Progress } from './progress.ts';

const task = (goal: object, more: object = {}): object => ({ title: 'A', goals: [{ title: 'G', ...goal }], ...more });
const NEVER = { title: 'N', object: 'secret/never' };
const problemsOf = (lesson: Lesson): readonly string[] => problemsIn(trialsOf(lesson));

describe('a check', () => {
  let cluster: Progress['cluster'];
  beforeAll(() => {
    const start = `kubectl create deployment web --image=nginx:1.27 --replicas=2
      kubectl expose deployment web --port=80
      kubectl expose deployment web --name=wrong --port=81
      kubectl run client --image=busybox -- sh -c 'echo hello 42; sleep infinity'
      kubectl create rolebinding jane --clusterrole=view --user=jane`;
    ({ cluster } = startHeadless(lessonOf({ start, tasks: [task(NEVER)] })).progress);
  });
  const runOf = (goal: object): LessonRun =>
    new LessonRun(
      new Progress(lessonOf({ tasks: [{ title: 'A', goals: [{ title: 'G', ...goal }, NEVER] }] }), cluster),
      {},
    );
  const goalOf = ({ progress }: LessonRun): unknown => progress.state().tasks[0]?.goals[0];

  test.each([
    [{ object: 'deploy/web', condition: 'Available', has: { status: { readyReplicas: 2 } } }, ''],
    [{ object: 'deploy/web', has: { spec: { replicas: 3 } } }, 'Deployment web has spec.replicas 2, not 3.'],
    [{ object: 'deploy/web', namespace: 'shop' }, 'There is no Deployment web in the namespace shop, only in default.'],
    [{ object: 'deploy/coredns', namespace: '*' }, ''],
    [{ object: 'pods', labels: 'app=web', count: '>2' }, 'There are 2 such pods, but the goal needs at least 3.'],
    [{ object: 'pods', labels: 'app=web', together: 'objects[0].spec.nodeName != objects[1].spec.nodeName' }, ''],
    [
      { object: 'pod/client', where: 'object.spec.missing == 1' },
      'Pod client has no spec.missing, but the goal needs 1.',
    ],
    [
      { object: 'deploy/web', where: 'object.status.readyReplicas >= 6' },
      'Deployment web has 2 ready pods, but the goal needs at least 6.',
    ],
    [
      { object: 'pod/client', condition: 'Ready=False' },
      expect.stringMatching(/^Pod client: Running on node-\d, 1 of 1 container ready/),
    ],
    [{ object: 'pods', condition: 'Ready', where: "object.metadata.name == 'cache'" }, 'No Pod meets this goal.'],
    [
      { object: 'deploy/web', where: 'string(object.spec.replicas) == "9"' },
      'Deployment web has spec.replicas 2, but the goal needs something else.',
    ],
    [
      { object: 'pod/client', where: 'object.spec.containers[0].image.contains("x:")' },
      'Pod client has spec.containers[0].image busybox, but the goal needs a value that contains x:.',
    ],
    [
      { object: 'pods', labels: 'app=web', together: 'objects.all(p, p.spec.containers[0].image == "a")' },
      'The cluster has 2 pods with spec.containers[0].image nginx:1.27, but the goal needs a different combination.',
    ],
    [{ object: 'pod/client', labels: 'run=Client' }, 'Pod client has run=client, not run=Client.'],
    [
      { object: 'endpointslices', labels: 'kubernetes.io/service-name=web', where: 'object.endpoints.size() >= 5' },
      expect.stringMatching(/has 2 ready endpoints, but the goal needs at least 5/),
    ],
    [{ not: { object: 'pod/client' } }, 'Pod client exists, which the goal does not allow.'],
    [{ logs: 'pod/client', matches: '^hello \\d+$' }, ''],
    [
      { logs: 'pod/client', contains: 'bye' },
      'The log of Pod client ends with "hello 42", but the goal needs a line with "bye".',
    ],
    [{ reach: 'service/web', from: { object: 'pod/client' } }, ''],
    [{ reach: 'service/wrong', from: { object: 'node/node-1' } }, expect.stringMatching(/81/)],
    [{ can: 'get', resource: 'pods/log', as: 'jane' }, ''],
    [{ can: 'list', resource: 'pods', as: 'jane', namespace: '*' }, 'jane may not list pods in the whole cluster.'],
    [{ mayOnly: ['get', 'list', 'watch'], as: 'jane' }, ''],
    [{ mayOnly: ['get'], as: 'system:serviceaccount:default:default', resources: ['pods'] }, ''],
    [{ mayOnly: ['get', 'list'], as: 'jane' }, expect.stringMatching(/^jane may also watch \S+ in default\.$/)],
    [
      { mayOnly: ['get', 'list', 'watch'], as: 'jane', namespace: 'shop' },
      expect.stringMatching(/^jane may also get \S+ in default\.$/),
    ],
    [
      { mayOnly: ['get', 'list', 'watch'], as: 'jane', resources: ['pods'] },
      expect.stringMatching(/^jane may also get /),
    ],
    [{ etcd: { quorum: true, members: 1, leader: 'any', alarm: 'none', key: '/registry/pods/default/client' } }, ''],
    [{ etcd: { available: 3 } }, 'etcd has 1 member, and 1 can vote together.'],
    [{ etcd: { leader: 'etcd-1' } }, 'etcd-0 leads etcd.'],
    [{ etcd: { alarm: 'NOSPACE' } }, 'etcd has no alarm.'],
    [{ etcd: { key: 'color', value: 'red' } }, 'etcd has no key color.'],
    [{ any: [{ running: 'nothing' }, { running: 'kubelet/node-1' }] }, ''],
  ])('%j finds %j, and changes nothing', (goal, found) => {
    const { traceHash } = cluster;
    const plain = expect.stringMatching(/^[^{}]+$/);
    const miss = found === '' ? undefined : expect.objectContaining({ wanted: plain, actual: plain });
    expect(goalOf(runOf(goal))).toEqual({ isMet: found === '', found, isLost: false, miss });
    expect(cluster.traceHash).toBe(traceHash);
  });

  test('names the pod that a request did not find', () => {
    const run = runOf({ requested: 'delete', resource: 'pods' });
    run.type('kubectl delete pod web-short');
    expect(goalOf(run)).toMatchObject({ isMet: false, found: expect.stringContaining('web-short was not found') });
  });

  test.each([
    [{ requested: 'list', resource: 'nodes' }, 'sleep 20', 'kubectl get nodes'],
    [{ requested: 'read', resource: 'secrets', code: 403 }, 'kubectl get secrets', 'kubectl get secrets --as jane'],
    [{ printed: '^two$' }, 'echo one two', 'echo two'],
    [{ sent: 'answered' }, 'kubelab packet svc/wrong --from pod/client', 'kubelab packet svc/web --from pod/client'],
    [{ once: { object: 'cm/brief' } }, 'sleep 2', 'kubectl create cm brief; kubectl delete cm brief'],
    [
      { holds: { object: 'cm/kept' }, for: '30s' },
      'kubectl create cm kept; sleep 20; kubectl delete cm kept; kubectl create cm kept; sleep 20',
      'sleep 15',
    ],
  ])('%j is met after the second script only', (goal, first, second) => {
    const run = runOf(goal);
    run.type(first);
    expect(goalOf(run)).toMatchObject({ isMet: false });
    run.type(second);
    expect(goalOf(run)).toMatchObject({ isMet: true });
  });

  test('that must always hold is lost after one write that breaks it', () => {
    const run = runOf({ always: { object: 'cm/forbidden', count: 0 } });
    expect(goalOf(run)).toMatchObject({ isMet: true });
    run.type('kubectl create cm forbidden; kubectl delete cm forbidden');
    expect(goalOf(run)).toMatchObject({
      isMet: false,
      isLost: true,
      found: 'It did not hold the whole time. ConfigMap forbidden exists, which the goal does not allow.',
    });
  });
});

test('a drill hides the faults of its start, and repairs one only by its name and target', () => {
  const start = 'kubelab fault apply stop-registry; kubelab fault apply shift-clock node-1';
  const run = startHeadless(lessonOf({ kind: 'drill', start, tasks: [task(NEVER)] }));
  const activeNames = (): readonly string[] => run.progress.cluster.faults.active.map(({ kind }) => kind.name);
  const { output } = run.type(`kubelab fault list | tail -2; kubelab fault report all; kubelab fault repair all
    kubelab fault repair 2; kubelab fault repair shift-clock; kubelab fault repair shift-clock node-2`);
  expect(output.match(/A drill hides its faults/g)).toHaveLength(6);
  expect(output).not.toContain('node-1');
  expect(activeNames()).toEqual(['stop-registry', 'shift-clock']);
  run.type('kubelab fault repair shift-clock node-1');
  expect(activeNames()).toEqual(['stop-registry']);
  run.type('kubelab fault repair stop-registry');
  expect(activeNames()).toEqual([]);
});

describe("the author's trials", () => {
  const solution = 'kubectl create cm a';

  test.each([
    [{ start: 'false', tasks: [task(NEVER)] }, 'start: ends with exit code 1'],
    [{ tasks: [task({ object: 'node/node-1' }, { solution })] }, 'tasks[0]: it is done at once'],
    [{ tasks: [task({ holds: { running: 'etcd' }, for: '10s' }, { solution })] }, 'tasks[0]: it gets done by waiting'],
    [
      { tasks: [task({ object: 'cm/b' }, { solution })] },
      'tasks[0].solution: does not meet "G" (There is no ConfigMap b.)',
    ],
  ])('find what is wrong with %j', (fields, problem) => {
    expect(problemsIn(solutionTrials(lessonOf(fields)))).toEqual([problem]);
  });

  test('find a mistake that passes, and one that gets another hint', () => {
    const hints = [
      { say: 'x', when: { object: 'cm/b' }, mistake: solution },
      { say: 'y', when: { object: 'cm/c' }, mistake: 'kubectl create cm b >/dev/null' },
    ];
    expect(problemsOf(lessonOf({ tasks: [task({ object: 'cm/a' }, { solution, hints })] }))).toEqual([
      'tasks[0].hints[0]: the task passes. The script printed: configmap/a created',
      'tasks[0].hints[1]: its `when` does not hold',
    ]);
  });
});

describe('a grade', () => {
  const manifest = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\n`;
  const question = {
    ask: 'Q',
    choices: [
      { text: 'a', why: 'w' },
      { text: 'b', why: 'w', right: true },
    ],
  };
  const tasks = [
    { title: 'Q', question },
    task({ object: 'cm/a' }, { solution: 'kubectl create cm a' }),
    task({ object: 'cm/b' }, { open: 'b.yaml' }),
  ];
  const lesson = lessonOf({ tasks }, { 'files/b.yaml': manifest('todo'), 'setup/secret': 'x' });
  const metBy = (files: Readonly<Record<string, string>>): readonly boolean[] =>
    grade(lesson, files).flatMap(({ goals }) => goals.map(({ isMet }) => isMet));

  test('counts manifests, scripts for each task, and one script for all', () => {
    expect(metBy({ "it's -a.yml": manifest('a'), 'b.yaml': manifest('b') })).toEqual([true, true]);
    expect(metBy({ 'task-3.sh': 'kubectl create cm b\r\n' })).toEqual([false, true]);
    expect(metBy({ 'solution.sh': 'kubectl create cm b; cat setup/secret || kubectl create cm a' })).toEqual([
      true,
      true,
    ]);
  });

  test('fails every goal if there is nothing to run, also one that holds from the start', () => {
    const easy = lessonOf({ tasks: [task({ running: 'etcd' })] });
    expect(grade(easy, { 'fix.sh': 'true' })[0]?.goals).toMatchObject([
      { isMet: false, found: expect.stringContaining('solution.sh') },
    ]);
  });

  test('runs the commands of the text after it has applied a file', () => {
    const text = 'Look:\n\n```sh\nkubectl get cm\n```\n';
    const looking = lessonOf(
      { tasks: [task({ printed: '^b +0' }, { open: 'b.yaml', text })] },
      { 'files/b.yaml': manifest('todo') },
    );
    expect(grade(looking, { 'b.yaml': manifest('b') })[0]?.goals[0]?.isMet).toBe(true);
  });

  test('gives no points for a task whose rule is broken', () => {
    const goals = [
      { title: 'Goal', object: 'cm/b', points: 3 },
      { title: 'Rule', not: { object: 'cm/a' }, points: 0 },
    ];
    const [graded] = grade(lessonOf({ tasks: [{ title: 'T', goals }] }), {
      'a.yaml': manifest('a'),
      'b.yaml': manifest('b'),
    });
    expect(graded?.goals[0]).toMatchObject({ isMet: true, earned: 0 });
  });

  describe('of a lesson that changes one file twice, with a command between', () => {
    const steps = [
      task({ object: 'cm/first' }, { open: 'map.yaml', solution: 'kubectl apply -f map.yaml' }),
      task({ requested: 'delete', resource: 'cm' }, { question, solution: 'kubectl delete cm first' }),
      task({ object: 'cm/last' }, { open: 'map.yaml' }),
    ];
    const twice = lessonOf({ tasks: steps }, { 'files/map.yaml': manifest('first') });
    const resultsOf = (files: Readonly<Record<string, string>>): readonly unknown[] =>
      grade(twice, files).map(({ goals, skipped }) => (skipped === undefined ? goals[0]?.isMet : 'skipped'));

    test('counts the last version of the file, also in a folder and with another spelling of its name', () => {
      expect(resultsOf({ 'alice/Map.yml': manifest('last') })).toEqual(['skipped', 'skipped', true]);
    });

    test('fails an unchanged and a wrong file', () => {
      expect(resultsOf({ 'map.yaml': manifest('first') })).toEqual([false, false, false]);
      expect(resultsOf({ 'map.yaml': `${manifest('first')}data: { a: b }` })).toEqual([true, 'skipped', false]);
      expect(resultsOf({ 'map.yaml': manifest('other') })).toEqual([false, 'skipped', false]);
    });

    test('answers the question while one script solves all tasks', () => {
      const script =
        'kubectl apply -f map.yaml; kubectl delete cm first; kubectl create cm last; kubectl delete cm last';
      expect(resultsOf({ 'solution.sh': script })).toEqual([true, true, true]);
    });
  });

  test('ends for a script that does not', () => {
    expect(metBy({ 'solution.sh': 'kubectl create cm a; kubectl get pods --watch' })).toEqual([true, false]);
  });
});

test('a recorded lesson has goals from what its commands changed, and passes its trials', () => {
  const scripts = [
    'kubectl create deployment web --image=nginx:1.27 --replicas=2\nkubectl create secret generic key --from-literal=a=b',
    'kubectl set image deployment/web nginx=nginx:1.28',
    'kubectl delete $(kubectl get pods -o name | head -1)',
    'kubectl get nodes',
    'kubectl delete deployment web\nkubelab component kube-scheduler stop',
  ];
  const text = draftLesson({
    title: 'Mine: "a"',
    steps: scripts.map((script, index) => ({ title: `Step ${index}`, script })),
  });
  const lesson = lessonOf(text);
  expect(lesson.tasks.map(({ goals }) => goals.map(({ title }) => title))).toEqual([
    ['The Deployment web exists', 'The Secret key exists'],
    ['The Deployment web is changed'],
    ['You sent a request to delete pods'],
    ['You sent a request to list nodes'],
    ['The Deployment web is gone', 'kube-scheduler is stopped'],
  ]);
  expect(text).toContain('image: nginx:1.28');
  expect(problemsOf(lesson)).toEqual([]);
});

test('goals name a custom kind like its CRD, also one without namespaces that the cluster gets later', () => {
  const schema = { openAPIV3Schema: { type: 'object', properties: { size: { type: 'integer' } } } };
  const versions = [{ name: 'v1', served: true, storage: true, schema }];
  const spec = { group: 'lab.example', scope: 'Cluster', names: { kind: 'Dock', plural: 'docks' }, versions };
  const crd = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'docks.lab.example' },
    spec,
  };
  const dock = { apiVersion: 'lab.example/v1', kind: 'Dock', metadata: { name: 'east' }, size: 2 };
  const script = [crd, dock]
    .map((object) => `echo '${JSON.stringify(object)}' | kubectl create -f -; sleep 1`)
    .join('\n');
  const steps = [script, 'kubectl get docks'].map((each) => ({ title: 'A', script: each }));
  const text = draftLesson({ title: 'T', steps });
  expect(text).toMatch(/object: docks\.lab\.example\/east\n.*resource: docks\.lab\.example\n/s);
  const run = startHeadless(lessonOf(text));
  expect(run.progress.state().tasks[0]?.goals[1]?.found).toBe('The cluster does not serve docks.lab.example.');
  expect([run.solve(), run.solve()]).toEqual([undefined, undefined]);
});
