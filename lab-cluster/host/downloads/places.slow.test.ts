// Tests which places can download while the editor agrees to every request.
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { grade } from '../../features/course/grade.ts';
import { gradeHandIn } from '../../features/hand-in/grade-hand-in.ts';
import { fragmentOf } from '../../features/links/link-text.ts';
import { lessonOf } from '../../testing/course/course.ts';
import { HostedLab } from '../../testing/fixtures/hosted-lab.ts';
import { Learner } from '../../testing/hand-in/learner.ts';
import { marksIn, sampleTask } from '../../testing/hand-in/samples.ts';

const url = 'https://files.test/map.yaml';
const APPLY = `kubectl apply -f ${url}`;
const NEVER = 'never download from the real internet';
const download = {
  ok: true,
  status: 200,
  headers: {},
  url,
  body: 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: got}\n',
} as const;
const lesson = {
  title: 'T',
  start: `${APPLY} || true`,
  tasks: [{ title: 'A', goals: [{ title: 'G', object: 'configmap/got' }], solution: APPLY }],
};
const terminal = { columns: 200, rows: 30, history: [] };

const questionsOf = (lab: HostedLab) =>
  lab.events('terminal').flatMap(({ change }) => (change.type === 'question' ? [change] : []));
const screenOf = (lab: HostedLab): string =>
  lab
    .events('terminal')
    .map(({ change }) => (change.type === 'output' ? change.text : ''))
    .join('');

async function typeAndAgree(lab: HostedLab, line: string, ms = 1000): Promise<void> {
  await lab.call('typeInTerminal', { terminal: 1, text: `${line}\r` }, ms);
  for (const { number } of questionsOf(lab)) await lab.call('answerTerminal', { question: number, download }, 2000);
}

test('in a lesson only a typed command downloads, and its hand-in gets the mark offline', async () => {
  const folder = { 'lesson.yaml': stringify(lesson) };
  const learner = new Learner('Learner 1', folder);
  await learner.start();
  const { lab } = learner;
  await typeAndAgree(
    lab,
    `kubectl run p --image=nginx; sleep 20; for at in 'kubectl exec p --' 'ssh node-1' 'docker run nginx'; do $at curl -sS ${url}; done`,
    40_000,
  );
  expect(screenOf(lab).match(/Could not resolve host: files.test/g)).toHaveLength(3);
  await typeAndAgree(lab, `echo ${APPLY} >> ~/.bashrc`);
  await lab.call('openTerminal', { terminal: 2, ...terminal }, 1000);
  expect(screenOf(lab)).toContain('Only commands that you run');
  expect([questionsOf(lab), learner.seen]).toEqual([[], ['0']]);
  await typeAndAgree(lab, APPLY);
  const graded = gradeHandIn(await learner.handIn('lesson/t'), [{ folder }]);
  expect([questionsOf(lab).length, marksIn(graded), graded.notes]).toEqual([1, ['1'], []]);
});

test('an exam and a link never ask for a download', async () => {
  const [lab, task] = [new HostedLab(), sampleTask('wall')];
  await lab.ask('start', { workers: 1 });
  const address = fragmentOf({ commands: [APPLY], files: {}, options: {} });
  expect(await lab.ask('openLink', { address })).toMatchObject({ exitCode: 1, output: expect.stringContaining(NEVER) });
  await lab.ask('startExam', { from: { seed: 5, tasks: [task] }, samples: task.samples });
  await lab.ask('openTerminal', { terminal: 1, ...terminal });
  await typeAndAgree(lab, APPLY);
  expect([questionsOf(lab), screenOf(lab)]).toEqual([[], expect.stringContaining(NEVER)]);
});

test('a graded script cannot download', () => {
  expect(JSON.stringify(grade(lessonOf(lesson), { 'solution.sh': APPLY }))).toContain(NEVER);
});
