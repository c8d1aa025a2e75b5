// Types the commands of testing/kubectl-comparison/ into our kubectl, and compares with the recorded answers of a stock
// kubectl.
import path from 'node:path';
import { expect, test } from 'vitest';
import { listGroups, readGroup, readRecording } from '../../testing/kubectl-comparison/groups.ts';
import { runOurKubectl } from '../../testing/kubectl-comparison/our-kubectl.ts';
import { masked } from '../../testing/kubectl-comparison/transcript.ts';

test.each(listGroups())('answers the commands of %s.yaml as a stock kubectl does', async (name) => {
  const group = readGroup(name);
  const { dateMs, answers } = readRecording(name);
  expect(
    answers.map(({ command }) => command),
    `the commands have changed: run npm run tool -- kubectl --record --only ${name}`,
  ).toEqual(group.commands.map(({ text }) => text));

  const ours = runOurKubectl(group, dateMs);
  const always = group.masks ?? [];
  const differences: string[] = [];
  for (const [index, { command, masks, transcript }] of answers.entries()) {
    const own = ours[index]?.transcript ?? '';
    const reason = group.commands[index]?.reason;
    if (reason === undefined) expect.soft(masked(own, [...masks, ...always]), command).toBe(masked(transcript, always));
    else differences.push(`# ${reason}\n$ ${command}\n${masked(own, ['logHeader'])}\n`);
  }
  // Where our kubectl differs for a known reason, a golden file holds its own answer.
  if (differences.length > 0)
    await expect(differences.join('\n')).toMatchFileSnapshot(
      path.join(import.meta.dirname, 'testdata', `differences-${name}.txt`),
    );
});
