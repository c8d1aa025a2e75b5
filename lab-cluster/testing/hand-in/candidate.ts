// A candidate who works on exam tasks in the real lab, and hands them in.
import { seenText, writeHandIn } from '../../features/hand-in/hand-in-file.ts';
import { readWork } from '../../features/hand-in/read-work.ts';
import type { LabMethods } from '../../host/protocol.ts';
import type { Sitting } from '../../index.ts';
import { HostedLab } from '../fixtures/hosted-lab.ts';

export async function startSitting(params: LabMethods['startExam']['params']): Promise<HostedLab> {
  const lab = new HostedLab();
  await lab.ask('startExam', params);
  await lab.ask('openTerminal', { terminal: 1, columns: 100, rows: 30, history: [] });
  return lab;
}

export function sittingIn(lab: HostedLab): Sitting {
  return lab.events('exam').at(-1)?.sitting as Sitting;
}

export function handInOf(lab: HostedLab, step: string): string {
  const { seed, tasks } = sittingIn(lab);
  const parts = tasks.map(({ name }, task) => {
    const text = lab.events('exam').findLast(({ work }) => work?.task === task)?.work?.text;
    return { task: name, ...(text !== undefined && { work: readWork(text) }) };
  });
  const seen = tasks.map(({ results = [] }) => seenText(results));
  return writeHandIn({
    name: 'Learner 4',
    savedMs: Math.floor(lab.platform.dateMs()),
    step,
    seed,
    hints: 0,
    seen,
    files: {},
    parts,
  });
}
