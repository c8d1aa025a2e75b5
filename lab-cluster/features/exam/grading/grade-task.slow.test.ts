// Tests the checks of exam tasks and the examiner's looks, in one cluster.
import { beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { createDesk, type Desk } from '../desk.ts';
import { type ExamTask, readTask } from '../tasks/read-task.ts';
import { gradeTask } from './grade-task.ts';

const START = `cd /opt/answers
printf 'node-1\\n\\n  control-plane  \\n' > nodes
touch empty
kubectl create deployment web --image=nginx:1.27
kubectl create service nodeport web --tcp=80 --node-port=30080
kubectl expose deployment web --name=local --port=80 --type=NodePort
kubectl patch service local -p '{"spec":{"externalTrafficPolicy":"Local","ports":[{"port":80,"nodePort":30081}]}}'
kubectl run client --image=busybox:1.36 -- sleep 1d
kubectl config set-context --current --namespace=elsewhere
ssh node-1 'echo tuned > /etc/note'`;

function taskOf(goals: readonly object[], start = ''): ExamTask {
  const fields = {
    title: 'T',
    items: ['cka/logs'],
    lesson: 'l',
    text: 't',
    solution: 's',
    explanation: 'e',
    cluster: { workers: 1 },
  };
  const read = readTask(
    'name',
    stringify({ ...fields, start, settle: '1s', goals: goals.map((goal) => ({ title: 'g', ...goal })) }),
    1,
  );
  if ('problems' in read) throw new Error(read.problems.join('\n'));
  return read.task;
}

let desk: Desk;
beforeAll(() => {
  const made = createDesk(taskOf([{ run: 'true' }], START), {}, Date.UTC(2026, 5, 1));
  if (made.problem !== undefined) throw new Error(made.problem);
  desk = made.desk;
});

const file = '/opt/answers/nodes';
const names = 'kubectl get nodes -o custom-columns=:metadata.name';

test.each([
  [{ file, is: ['node-1', 'control-plane'] }, ''],
  [{ file, sameAs: names, anyOrder: true }, ''],
  [{ file, sameAs: names }, `${file} has "node-1, control-plane", but the goal needs "control-plane, node-1".`],
  [
    { file, contains: ['node-1', 'node-2'] },
    `${file} has "node-1, control-plane", but the goal needs text that contains "node-2".`,
  ],
  [{ file, lacks: 'plane' }, `${file} has "control-plane", but the goal needs text without "plane".`],
  [
    { file, matches: '^node-2$', wanted: 'a worker' },
    `${file} has "node-1, control-plane", but the goal needs a worker.`,
  ],
  [
    { run: `echo ${'a'.repeat(130)}`, is: '', about: 'the leftovers' },
    `The grader looked at the leftovers, and found "${'a'.repeat(120)}…", but the goal needs an empty result.`,
  ],
  [{ file: '/opt/answers/none' }, 'There is no file /opt/answers/none.'],
  [
    { file: '/opt/answers/empty', sameAs: 'kubectl get jobs -o name' },
    '/opt/answers/empty has nothing, but the goal needs a value that the cluster does not have at the moment.',
  ],
  [{ file: '/etc/note', node: 'node-1', is: 'tuned' }, ''],
  [{ file: '/etc/note', node: 'control-plane' }, 'There is no file /etc/note on control-plane.'],
  [{ run: 'kubectl get service kubernetes -o name', is: 'service/kubernetes' }, ''],
  [
    { run: 'grep -c elsewhere .kube/config', is: 2, about: 'the count' },
    'The grader looked at the count, and found "1", but the goal needs "2".',
  ],
  [
    { run: 'seq 99', contains: 'x', about: 'the list' },
    'The grader looked at the list, and found 99 lines without "x", but the goal needs text that contains "x".',
  ],
  [{ run: 'false', failed: 'Swap is on.' }, 'Swap is on.'],
  [{ request: 'http://web', from: 'deployment/web', contains: 'nginx' }, ''],
  [{ request: 'http://web/none', from: 'pod/client', status: 404 }, ''],
  [{ request: 'http://web', from: 'pod/client', contains: 'nginx', lacks: 'HTTP/1' }, ''],
  [{ request: 'http://web:81', from: 'pod/client', status: 'none' }, ''],
  [{ request: 'http://web', from: 'pod/absent', status: 'none' }, 'There is no Pod absent.'],
  [{ request: 'http://shop.example:30080', via: 'node/node-1', headers: { 'X-A': "it's" } }, ''],
  [
    { request: 'http://shop.example:30080/cart', via: 'node/node-1' },
    'A request to shop.example:30080/cart gets 404 Not Found, but the goal needs a successful response.',
  ],
  [{ request: 'http://shop.example', via: 'service/web' }, 'Service web has no external address.'],
  [{ unit: 'kubelet', node: 'node-1' }, ''],
  [{ unit: 'kubelet', node: 'node-1', active: false }, 'kubelet on node-1 is active, but it must be stopped.'],
])('%j finds "%s"', (goal, found) => {
  expect(gradeTask(taskOf([goal]), desk)).toMatchObject([{ isMet: found === '', found }]);
});

test('names the traffic policy that makes a node drop a request', () => {
  const [goal] = gradeTask(taskOf([{ request: 'http://web:30081', via: 'node/control-plane' }]), desk);
  expect(goal?.found).toContain('externalTrafficPolicy Local');
});

test('a goal that holds only at the first look is not met', () => {
  const [once] = gradeTask(taskOf([{ run: 'test ! -e seen && touch seen', failed: 'Seen.' }]), desk);
  expect(once).toMatchObject({ isMet: false, found: 'Seen.' });
});
