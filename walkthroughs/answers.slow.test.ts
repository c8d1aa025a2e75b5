// Runs the example of each answer, and checks what it shows before and after its one change, and what else the answer
// claims.
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { namesIn } from '../lab-cluster/base/causes/catalogue.ts';
import { startHeadless } from '../lab-cluster/features/course/lesson-run.ts';
import { readLesson } from '../lab-cluster/features/course/read-lesson.ts';
import { exampleFolder, readAnswers } from '../scripts/lib/answers.mjs';

interface AnswerFile {
  readonly name: string;
  readonly title: string;
  readonly topic: string;
  readonly text: string;
  readonly lesson: string;
  readonly docs: { readonly url: string };
  readonly causes?: readonly string[];
  readonly fields?: readonly string[];
  readonly example: {
    readonly look: string;
    readonly before: string;
    readonly after: string;
    readonly goal: { readonly rolledOut?: boolean };
  };
  readonly claims: readonly { readonly that: string; readonly run: string; readonly prints: string }[];
}

const answers = readAnswers() as readonly AnswerFile[];
const lessons = readdirSync(path.join(import.meta.dirname, 'lessons')).map((name) => name.replace(/^\d+-/, ''));
const causeNames = namesIn('why', 'check');
/** A change that is not the example's. It must neither meet the goal nor put it out of reach. */
const DETOUR = `for each in $(kubectl get deployments -o name); do kubectl patch $each -p '{"spec":{"progressDeadlineSeconds":900}}'; done`;
const pattern = (text: string): RegExp => new RegExp(text, 'ms');

test('a cause or field leads to only one answer', () => {
  const keys = answers.flatMap(({ causes = [], fields = [] }) => [...causes, ...fields]);
  expect(keys.filter((key, at) => keys.indexOf(key) !== at)).toEqual([]);
});

describe.each(answers)('$name', (answer) => {
  test('names only what exists', () => {
    expect(answer.docs.url).toMatch(/^https:\/\/kubernetes\.io\/docs\//);
    expect(['concepts', 'choices', 'problems', 'tasks']).toContain(answer.topic);
    expect(lessons).toContain(answer.lesson);
    expect((answer.causes ?? []).filter((key) => !causeNames.includes(key.replace(/.*:/, '')))).toEqual([]);
  });

  test('its example shows what it claims', () => {
    const { look, before, after, goal } = answer.example;
    const read = readLesson(exampleFolder(answer));
    if ('problems' in read) throw new Error(read.problems.join('\n'));
    const run = startHeadless(read.lesson);
    const first = run.type(look).output;
    expect.soft(first, 'before the change').toMatch(pattern(before));
    expect.soft(first, 'only after the change').not.toMatch(pattern(after));
    if (goal.rolledOut === true) run.type(DETOUR);
    run.wait(20_000);
    expect.soft(run.progress.current, 'the goal waits for the change').toBe(0);
    expect(run.solve()).toBeUndefined();
    run.wait(10_000);
    expect.soft(run.type(look).output, 'after the change').toMatch(pattern(after));
    for (const claim of answer.claims)
      expect.soft(run.type(claim.run).output, claim.that).toMatch(pattern(claim.prints));
  });
});
