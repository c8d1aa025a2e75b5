// Tests the checks of exam tasks and the examiner's looks, in one cluster.
import { beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { createDesk, type Desk } from '../desk.ts';
import { type ExamTask, readTask } from '../tasks/read-task.ts';
import { gradeTask } from './grade-task.ts';

const START = `cd /opt/answers
printf 'node-1\\n\\n  control-plane  \\n' > nodes
touch empty
kubectl config set-context --current --namespace=elsewhere
ssh node-1 'echo tuned > /etc/note'`;

function taskOf(goals: readonly object[], start = ''): ExamTask {
  const fields = { title: 'T', items: ['cka/logs'], lesson: 'l', text: 't', solution: 's', explanation: 'e', cluster: { workers: 1 } };
  const read = readTask('name', stringify({ ...fields, start, settle: '1s', goals: goals.map((goal) => ({ title: 'g', ...goal })) }), 1);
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
  [{ file, sameAs: names }, `${file} has "node-1, control-plane" instead of "control-plane, node-1".`],
  [{ file, contains: ['node-1', 'node-2'] }, `${file} does not contain "node-2".`],
  [{ file, lacks: 'plane' }, `${file} contains "plane".`],
  [{ file, matches: '^node-2$' }, `${file} has different content.`],
  [{ file: '/opt/answers/none' }, 'There is no file /opt/answers/none.'],
  [
    { file: '/opt/answers/empty', sameAs: 'kubectl get pods -o name' },
    '/opt/answers/empty cannot be right, because the cluster has no such answer.',
  ],
  [{ file: '/etc/note', node: 'node-1', is: 'tuned' }, ''],
  [{ file: '/etc/note', node: 'control-plane' }, 'There is no file /etc/note on control-plane.'],
  [{ run: 'kubectl get service kubernetes -o name', is: 'service/kubernetes' }, ''],
  [{ run: 'grep -c elsewhere .kube/config', is: 2 }, 'The output of the test command has "1" instead of "2".'],
  [{ run: 'echo no >&2; false' }, 'The test command failed with "no".'],
  [{ unit: 'kubelet', node: 'node-1' }, ''],
  [{ unit: 'kubelet', node: 'node-1', active: false }, 'kubelet on node-1 is active.'],
])('%j finds "%s"', (goal, found) => {
  expect(gradeTask(taskOf([goal]), desk)).toEqual([{ isMet: found === '', found }]);
});

test('a goal that holds only at the first look is not met', () => {
  const [once] = gradeTask(taskOf([{ run: 'test ! -e seen && touch seen' }]), desk);
  expect(once).toEqual({ isMet: false, found: 'The test command failed.' });
});
