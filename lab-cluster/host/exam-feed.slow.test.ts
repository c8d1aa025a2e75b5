// Sits mock exams through the messages of the lab: separate tasks, a continued sitting, the clock, and what an exam
// does not allow.
import { expect, test } from 'vitest';
import { screenAfter } from '../base/text/alternate-screen.ts';
import type { SavedDesks } from '../features/exam/exam-run.ts';
import type { Sitting } from '../index.ts';
import { smallTasks } from '../testing/exam/small-tasks.ts';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';
import type { LabMethods } from './protocol.ts';

const tasks = Object.entries(smallTasks).map(([name, file]) => ({ name, file }));
const TWO_HOURS_MS = 7_200_000;

async function sit(params: LabMethods['startExam']['params'], sleptMs = 0) {
  const lab = new HostedLab();
  lab.platform.sleptMs = sleptMs;
  await lab.ask('startExam', params);
  await lab.ask('openTerminal', { terminal: 1, columns: 100, rows: 30, history: [] });
  const shown = (): string =>
    lab
      .events('terminal')
      .map(({ change }) => (change.type === 'output' ? change.text : ''))
      .join('');
  return {
    lab,
    shown,
    sitting: (): Sitting => lab.events('exam').at(-1)?.sitting as Sitting,
    desks: (): SavedDesks =>
      Object.fromEntries(lab.events('exam').flatMap(({ desk }) => (desk ? [[desk.task, desk.text]] : []))),
    /** Returns the lines between the typed one and the next prompt. */
    async type(line: string): Promise<readonly string[]> {
      const before = shown().length;
      await lab.call('typeInTerminal', { terminal: 1, text: `${line}\r` }, 1500);
      return shown().slice(before).split('\r\n').slice(1, -1);
    },
  };
}

test('each task has its own cluster and files, which continue in another worker until the time is up', async () => {
  const first = await sit({ from: { exam: 'CKA', seed: 3, tasks } });
  expect(await first.type('cat given.txt; k create configmap wall --from-literal=colour=red')).toEqual([
    'mine',
    'configmap/wall created',
  ]);
  expect(await first.type('kubelab why')).toEqual(['bash: kubelab: command not found']);
  await expect(first.lab.ask('why', { object: 'configmaps/default/wall' })).rejects.toThrow(
    'this is not available during a mock exam',
  );
  await expect(first.lab.ask('actInExam', { action: 'check' })).rejects.toThrow('an exam is graded only at its end');
  await first.lab.ask('actInExam', { action: 'flag', task: 0 });
  await first.lab.ask('actInExam', { action: 'show', task: 1 });
  expect(await first.type('ls; k get configmap -o name')).toEqual(['configmap/kube-root-ca.crt']);
  const log = await first.type('k logs talker | tee /opt/answers/log');
  await first.lab.ask('actInExam', { action: 'show', task: 0 });
  expect(first.shown().split('\x1bc').at(-1)).toContain('configmap/wall created');
  // An editor that has drawn more than the lab keeps.
  await first.type('seq -f %090g 29 > wide; vi wide');
  for (let frame = 0; frame < 80; frame++) await first.lab.call('typeInTerminal', { terminal: 1, text: '\f' }, 20);
  for (const task of [1, 0]) await first.lab.ask('actInExam', { action: 'show', task });
  expect([first.shown().length > 300_000, screenAfter(first.shown().split('\x1bc').at(-1) ?? '')]).toEqual([
    true,
    'alternate',
  ]);
  expect(first.sitting().tasks.map(({ results }) => results)).toEqual([undefined, undefined]);

  const second = await sit({ from: first.sitting(), desks: first.desks() }, 60_000);
  expect(await second.type('k get configmap wall -o name')).toEqual(['configmap/wall']);
  await second.lab.ask('actInExam', { action: 'show', task: 1 });
  // A container that had started again would print another number.
  expect(await second.type('k logs talker')).toEqual(log);
  second.lab.platform.sleptMs += TWO_HOURS_MS;
  await expect(second.lab.ask('actInExam', { action: 'show', task: 0 })).rejects.toThrow('the exam has ended');
  for (let turn = 0; turn < 4; turn++) await second.lab.platform.advance(500);
  const { end, startedMs, tasks: graded } = second.sitting();
  expect(end).toEqual({ atMs: first.sitting().startedMs + TWO_HOURS_MS, reason: 'time is up' });
  expect(startedMs).toBe(first.sitting().startedMs);
  expect(
    graded.map(({ isFlagged, results }) => [isFlagged, ...(results ?? []).map(({ isMet, found }) => isMet || found)]),
  ).toEqual([
    [true, true, true],
    [false, true, 'There is no file /opt/answers/name.'],
  ]);

  // In a later release, the inputs may lead to another hash. Their repetition still reaches the stored state, so
  // nothing restarts.
  const desks = { 0: (first.desks()[0] ?? '').replace(/(?<="hash":")[^"]+/, 'other'), 1: '{' };
  expect(desks[0]).toContain('"hash":"other"');
  const updated = await sit({ from: first.sitting(), desks }, 60_000);
  expect(await updated.type('cat given.txt; k get configmap wall -o name')).toEqual(['mine', 'configmap/wall']);
  expect(updated.desks()[0]).toContain('"hash":');
  expect(updated.desks()[0]).not.toContain('"resume":');
  await updated.lab.ask('actInExam', { action: 'end' });
  expect(updated.sitting().tasks.map(({ problem }) => problem)).toEqual([undefined, 'its saved cluster is damaged']);
});

test('an edit of the record of the start does not hide a change', async () => {
  const file = `{title: T, items: [cka/logs], lesson: l, text: t, solution: s, explanation: e, settle: 1s,
    start: kubectl create configmap a --from-literal=colour=red, goals: [{title: G, unchanged: configmap/a}]}`;
  const exam = await sit({ from: { exam: 'CKA', seed: 3, tasks: [{ name: 'a', file }] } });
  await exam.type(`k patch cm a -p '{"data":{"colour":"blue"}}'; sed -i s/red/blue/ /var/tmp/.start.json`);
  exam.lab.platform.sleptMs += TWO_HOURS_MS;
  await expect(exam.lab.ask('actInExam', { action: 'show', task: 0 })).rejects.toThrow('the exam has ended');
  for (let turn = 0; turn < 4; turn++) await exam.lab.platform.advance(500);
  expect(exam.sitting().tasks[0]?.results?.[0]?.found).toContain('changed from red to blue');
});
