// Checks attempts that come from storage or from a file, and keeps their list within its limit. Pure.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { EXAM_NAMES } from '../exam/curricula.ts';
import type { Attempt } from './course-types.ts';

/** Of JSON, once for mock exams and once for all other attempts, so that daily practice never pushes an exam out. */
export const MAX_ATTEMPT_CHARACTERS = 200_000;
const MAX_DATE_MS = 8.64e15;

/** Returns what is wrong with a value, as it continues the value's name. */
type Rule = (value: unknown) => string | undefined;

const must =
  (what: string, holds: (value: unknown) => boolean): Rule =>
  (value) =>
    holds(value) ? undefined : ` must be ${what}`;
const text = must('text', (value) => typeof value === 'string');
const flag = must('true or false', (value) => typeof value === 'boolean');
const upTo = (most: number): Rule =>
  must(`a number from 0 to ${most}`, (value) => typeof value === 'number' && value >= 0 && value <= most);
const count = upTo(1_000_000);

const exam = map({
  name: must('CKA or CKAD', (value) => EXAM_NAMES.some((name) => name === value)),
  percent: upTo(100),
  isPassed: flag,
});
const goals = list(map({ title: text, points: count, isMet: flag }));

export const attemptProblem: Rule = map({
  // It becomes the name of a file.
  id: must(
    'two groups of a to z and digits, joined by -',
    (value) => typeof value === 'string' && /^[a-z\d]{1,20}-[a-z\d]{1,20}$/.test(value),
  ),
  atMs: upTo(MAX_DATE_MS),
  seed: must('a whole number', Number.isSafeInteger),
  exam: (value) => (value === undefined ? undefined : exam(value)),
  results: list(map({ step: text, points: count, maxPoints: count, hints: count, usedSolution: flag, goals })),
});

/** The course asks at every change of a lesson, and a memento returns the same list until it changes. */
const checked = new WeakMap<object, readonly Attempt[]>();

/** Leaves out what is damaged. */
export function attemptsIn(saved: unknown): readonly Attempt[] {
  if (!Array.isArray(saved)) return [];
  const attempts = checked.get(saved) ?? saved.filter((each): each is Attempt => attemptProblem(each) === undefined);
  checked.set(saved, attempts);
  return attempts;
}

/** The newest attempts that fit, oldest first. Of two with the same id, the later one stays. */
export function joinedAttempts(...lists: readonly (readonly Attempt[])[]): readonly Attempt[] {
  const newestFirst = lists
    .flat()
    .sort((a, b) => a.atMs - b.atMs || Number(a.id > b.id) - Number(a.id < b.id))
    .reverse();
  const seen = new Set<string>();
  const used = { exams: 0, others: 0 };
  const kept = newestFirst.filter((attempt) => {
    const { length } = JSON.stringify(attempt);
    if (seen.has(attempt.id) || length > MAX_ATTEMPT_CHARACTERS) return false;
    seen.add(attempt.id);
    return (used[attempt.exam === undefined ? 'others' : 'exams'] += length) <= MAX_ATTEMPT_CHARACTERS;
  });
  return kept.reverse();
}

function map(rules: Readonly<Record<string, Rule>>): Rule {
  return (value) =>
    isPlainObject(value)
      ? first(Object.entries(rules).map(([name, rule]) => [`.${name}`, rule(value[name])]))
      : ' must be a map';
}

function list(rule: Rule): Rule {
  return (value) =>
    Array.isArray(value) ? first(value.map((item, index) => [`[${index}]`, rule(item)])) : ' must be a list';
}

function first(found: readonly (readonly [name: string, problem: string | undefined])[]): string | undefined {
  return found.find(([, problem]) => problem !== undefined)?.join('');
}
