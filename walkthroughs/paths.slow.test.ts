// Checks that each path teaches a command, flag, kind or field before a step needs it.
import { describe, expect, test } from 'vitest';
import { DISPENSABLE } from '../lab-cluster/testing/course/dispensable-flags.ts';
import { drills, examTasks, lessons, named, paths, untaughtIn } from '../lab-cluster/testing/course/teaching-order.ts';
import { codeIn, isAmong, termsOf, termsShownIn } from '../lab-cluster/testing/course/terms.ts';

const rowsOf = (path: string) => named(paths, path).stages.flatMap(({ rows }) => rows);

describe('the terms of a solution', () => {
  test.each([
    [
      'kubectl -n shop rollout undo deployment/web --to-revision=2',
      ['kubectl rollout undo', 'kubectl -n', 'kubectl --to-revision'],
    ],
    ["# kubectl top\nssh node-1 'sudo systemctl restart kubelet' | grep -v x", ['ssh', 'systemctl restart']],
    ["ssh node-1 <<'END'\nhelm upgrade site\nEND", ['ssh', 'helm upgrade']],
    ['kubectl exec web -- tool --own-flag', ['kubectl exec']],
    ["cat > a.yaml <<'END'\nkind: Pod\nmetadata: { labels: { tier: a } }\nEND", ['kind', 'metadata', 'labels', 'Pod']],
    [
      "kubectl edit pod a <<'DIFF'\n securityContext:\n-  fsGroup: 1\n+  runAsUser: 1\nDIFF",
      ['kubectl edit', 'runAsUser'],
    ],
  ])('%j are %j', (solution, terms) => {
    expect(termsOf(solution)).toEqual(terms);
  });

  test('are taught by code, but not by a word in a sentence or by the flag of another program', () => {
    const shown = new Set(
      termsShownIn(codeIn('Use `docker run -p 80:80`, `--force` and `k get pods`, and think of subPath.')),
    );
    const terms = ['kubectl get', 'kubectl --force', 'kubectl -p', 'subPath'];
    expect(terms.filter((term) => isAmong(term, shown))).toEqual(['kubectl get', 'kubectl --force']);
  });
});

test.each([...paths])('the path %s teaches each term before a step needs it', (_, path) => {
  expect(untaughtIn(path), 'let a task of a lesson use the term, or give the exam task a later `lesson`').toEqual([]);
});

test('a path fails if a task comes before its lesson', () => {
  const rows = [{ lesson: 'first-pod', task: 'harden-container' }, { lesson: 'security-contexts' }];
  expect(untaughtIn({ stages: [{ rows }] })).toContainEqual(
    expect.stringMatching(/^task\/harden-container, .*runAsUser/),
  );
});

test('a mention does not teach: the dispensable flags are exactly the terms that texts name and no task uses', () => {
  const lines = ['cka', 'ckad'].flatMap((name) => untaughtIn(named(paths, name), new Set()));
  expect(new Set(lines.flatMap((line) => line.split(': ')[1]?.split(', ')))).toEqual(DISPENSABLE);
  expect([...DISPENSABLE].filter((term) => !term.includes(' --'))).toEqual([]);
});

test.each(rowsOf('works'))(
  "the beginners' lesson $lesson says when to use its subject, and names its misuse",
  ({ lesson = '' }) => {
    const { use, misuse } = named(lessons, lesson);
    expect([use, misuse]).not.toContain(undefined);
  },
);

test.each(['cka', 'ckad'])('the path %s has the lesson of every task of its exam', (exam) => {
  const taken = rowsOf(exam).map(({ lesson }) => lesson);
  const tasks = [...examTasks].filter(([, { items }]) => items.some((item) => item.startsWith(`${exam}/`)));
  expect(tasks.length).toBeGreaterThan(50);
  expect(tasks.filter(([, { lesson }]) => !taken.includes(lesson)).map(([name]) => name)).toEqual([]);
});

test("the steps of the developers' path add up to at most two hours", () => {
  const steps = rowsOf('developer').flatMap(({ lesson = '', drill = '' }) => [lessons.get(lesson), drills.get(drill)]);
  expect(steps.reduce((sum, step) => sum + (step?.minutes ?? 0), 0)).toBeLessThanOrEqual(120);
});

test.each([...lessons])('the lesson %s has its problem and its page, and names other lessons by title', (_, lesson) => {
  expect(lesson.problem).toMatch(/\w/);
  expect(lesson.docs?.url).toMatch(/^https:\/\/kubernetes\.io\/docs\//);
  const text = JSON.stringify(lesson);
  expect(text.match(/\b(?:next|last|previous|later|earlier) lessons?\b|\blesson \d+/gi)).toBeNull();
  const titles = [...lessons.values()].map(({ title }) => title);
  expect(
    [...text.matchAll(/lesson \*([^*]+)\*/g)].map(([, title = '']) => title).filter((title) => !titles.includes(title)),
  ).toEqual([]);
});
