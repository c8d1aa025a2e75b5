// Tests that a hand-in from the real lab replays exactly, and gets the marks that its learner saw.
import { expect, test } from 'vitest';
import { gradeHandIn } from '../grade-hand-in.ts';
import type { Sitting } from '../../../index.ts';
import type { HostedLab } from '../../../testing/fixtures/hosted-lab.ts';
import { handInOf, startSitting } from '../../../testing/hand-in/candidate.ts';
import { Learner } from '../../../testing/hand-in/learner.ts';
import { marksIn, sampleLesson, sampleTask } from '../../../testing/hand-in/samples.ts';
import type { LabMethods } from '../../../host/protocol.ts';

test('a lesson with a pause, vi, the editor, a question, an undo, a skip, a restore and a reload', async () => {
  const folder = sampleLesson('lessons/labels');
  const learner = new Learner('Learner 1', folder);
  await learner.start();
  await learner.lab.ask('pause', null);
  await learner.type('kubectl get pods');
  await learner.lab.ask('resume', null);
  await learner.type('kubectl label pods --all chosen=yes');
  await learner.lab.ask('undoInLesson', null);
  await learner.type('kubectl label $(kubectl get pods -o name | tail -n 1) chosen=yes');
  await learner.reload();
  await learner.type('kubectl get configmap paint -o yaml | sed s/red/blue/ | kubectl replace -f -');
  await learner.type('kubectl create secret generic brush');
  await learner.skip();
  await learner.lab.ask('answerQuestion', { choice: 0 });
  const body = { metadata: { name: 'paint' }, data: { colour: 'green' } };
  await learner.lab.ask('api', { method: 'POST', path: '/api/v1/namespaces/default/configmaps', body });
  await learner.wait(5);
  const { revision } = learner.lab.state;
  await learner.type('kubectl delete configmap paint');
  await learner.lab.ask('restore', { revision });
  await learner.type('kubectl edit configmap paint', ':%s/green/blue/\r', ':wq\r');
  const text = await learner.handIn('lesson/labels');
  const grade = gradeHandIn(text, [{ folder }]);
  expect(learner.seen).toEqual(['11', '11', '0', '1']);
  expect([marksIn(grade), grade.notes, grade.tasks[2]?.hint]).toEqual([learner.seen, [], 'The brush is a Secret.']);
});

test('a lesson that moves between computers after an undo and a skip keeps its marks', async () => {
  const folder = sampleLesson('lessons/labels');
  const learner = new Learner('Learner 1', folder);
  await learner.start();
  await learner.type('kubectl get pods');
  await learner.type('kubectl label pods --all chosen=yes');
  await learner.lab.ask('undoInLesson', null);
  await learner.move();
  await learner.type('kubectl label pods --all chosen=yes');
  await learner.lab.ask('undoInLesson', null);
  await learner.type('kubectl label $(kubectl get pods -o name | tail -n 1) chosen=yes');
  await learner.type('kubectl get configmap paint -o yaml | sed s/red/blue/ | kubectl replace -f -');
  await learner.skip();
  await learner.move();
  await learner.lab.ask('answerQuestion', { choice: 0 });
  await learner.type('kubectl create configmap paint --from-literal=colour=blue');
  await learner.reload();
  const grade = gradeHandIn(await learner.handIn('lesson/labels'), [{ folder }]);
  expect(learner.seen).toEqual(['11', '11', '0', '1']);
  expect([marksIn(grade), grade.notes]).toEqual([learner.seen, []]);
});

test('a drill keeps its fault on another computer', async () => {
  const folder = sampleLesson('drills/stopped');
  const learner = new Learner('Learner 2', folder);
  await learner.start();
  await learner.type('kubectl create configmap note');
  await learner.move();
  await learner.type('kubectl create configmap report');
  const grade = gradeHandIn(await learner.handIn('drill/stopped'), [{ folder }]);
  expect([learner.seen, marksIn(grade), grade.notes]).toEqual([['011'], ['011'], []]);
});

test('a drill keeps its fault over a reload, and its marks after its end', async () => {
  const folder = sampleLesson('drills/stopped');
  const learner = new Learner('Learner 2', folder);
  await learner.start();
  await learner.reload();
  await learner.type('kubectl create configmap note');
  await learner.lab.ask('endDrill', null);
  await learner.reload();
  await learner.type('kubectl create configmap report');
  const grade = gradeHandIn(await learner.handIn('drill/stopped', 1), [{ folder }]);
  expect([learner.seen, marksIn(grade), grade.points]).toEqual([['011'], ['010'], 1]);
  expect(grade.notes).toEqual(['The file says that the learner saw another mark for 1 goal.']);
});

test('after a reload, a drill allows only the rewinds that its grader accepts', async () => {
  const folder = sampleLesson('drills/stopped');
  const learner = new Learner('Learner 5', folder);
  await learner.start();
  await learner.type('kubectl create configmap note');
  const { revision } = learner.lab.state;
  await learner.type('kubectl create configmap report');
  await learner.reload();
  const { lab } = learner;
  const [reload] = lab.state.past?.bookmarks ?? [];
  for (const goal of [{ revision: 100 }, { timeUs: (reload?.timeUs ?? expect.unreachable()) + 1 }])
    await expect(lab.ask('rewind', goal)).rejects.toThrow('before its start');
  await expect(lab.ask('restore', { revision: 100 })).rejects.toThrow('before its start');
  expect(await lab.ask('undoInLesson', null)).toBe(false);
  await lab.ask('rewind', { revision });
  const grade = gradeHandIn(await learner.handIn('drill/stopped'), [{ folder }]);
  expect([marksIn(grade), grade.notes]).toEqual([['010'], []]);
});

const tasks = ['pod-name', 'wall'].map(sampleTask);
const PAINT = 'kubectl create configmap wall --from-literal=colour=red';

async function sit(params: LabMethods['startExam']['params'], line: string): Promise<HostedLab> {
  const lab = await startSitting({ ...params, samples: sampleTask('wall').samples });
  await lab.call('typeInTerminal', { terminal: 1, text: `${line}\r` }, 2500);
  return lab;
}

test.each([
  ['this release', (desk: string) => desk, 0],
  ['a release that recorded no work', (desk: string) => JSON.stringify({ ...JSON.parse(desk), work: undefined }), 1],
])('a mock exam that %s began, with a reload', async (_, saved, notes) => {
  const first = await sit({ from: { exam: 'CKA', seed: 3, tasks } }, 'kubectl get pods -o name > /opt/answers/name');
  await first.ask('actInExam', { action: 'show', task: 1 });
  await first.call('typeInTerminal', { terminal: 1, text: `${PAINT}\r` }, 2500);
  const desks = Object.fromEntries(
    first.events('exam').flatMap(({ desk }) => (desk ? [[desk.task, saved(desk.text)]] : [])),
  );
  const second = await sit({ from: first.events('exam').at(-1)?.sitting as Sitting, desks }, 'kubectl get configmaps');
  await second.ask('actInExam', { action: 'end' });
  const grade = gradeHandIn(handInOf(second, 'exam/CKA'), tasks);
  expect([marksIn(grade), grade.notes.length]).toEqual([['1', '10'], notes]);
});

test('an exam task at its second check', async () => {
  const lab = await sit({ from: { seed: 5, tasks: tasks.slice(1) } }, PAINT);
  await lab.ask('actInExam', { action: 'check' });
  await lab.call('typeInTerminal', { terminal: 1, text: 'kubectl delete configmap fence\r' }, 1500);
  await lab.ask('actInExam', { action: 'check' });
  expect(gradeHandIn(handInOf(lab, 'task/wall'), tasks.slice(1))).toMatchObject({ points: 3, maxPoints: 3, notes: [] });
});

const NOTE =
  'title: Note\ncluster: {workers: 1}\ntasks: [{title: Write, goals: [{title: a, object: configmap/a}, {title: b, object: configmap/b}]}]\n';
const HEAVIER = NOTE.replace('title: b', 'points: 3, title: b');

test.each([
  [
    'in its own revision, if the lesson keeps that',
    { 'lesson.yaml': HEAVIER, 'earlier/first.yaml': NOTE },
    2,
    undefined,
  ],
  ['in the new revision otherwise', { 'lesson.yaml': HEAVIER }, 4, true],
])('after an update, a lesson continues and is graded %s', async (_, folder, points, spansUpdate) => {
  const learner = new Learner('Learner 6', { 'lesson.yaml': NOTE });
  await learner.start();
  await learner.type('kubectl create configmap a');
  await learner.reload(folder);
  await learner.type('kubectl create configmap b');
  const text = await learner.handIn('lesson/note');
  expect(gradeHandIn(text, [{ folder }])).toMatchObject({ points, maxPoints: points, isExact: true });
  expect(JSON.parse(text).parts[0].work.spansUpdate).toBe(spansUpdate);
});
