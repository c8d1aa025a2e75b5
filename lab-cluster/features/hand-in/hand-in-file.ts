// Writes and reads the file that a learner hands in. Every later release must read it.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { RELEASE } from '../../base/release.ts';
import { parseTaggedJson, taggedJson } from '../../cluster/time/session-json.ts';
import type { Score } from './class/class-types.ts';
import { kindOfFile } from './class/file-kind.ts';
import { HAND_IN_LIMITS, plainName, TOO_LARGE } from './class/file-limits.ts';
import { checkedWork, expectField, isRelease, isText, isTextMap, isWhole } from './read-work.ts';
import type { Work } from './work.ts';

/** 2 has revisions. A reader of format 1 would ignore them, and give wrong marks. */
const FORMAT = 2;
const MAX_GOALS = 1000;
const MAX_PARTS = 50;
const ASK_AGAIN = 'Ask the learner to click Hand in.';

export interface HandIn {
  readonly release: string;
  readonly name: string;
  /** By the learner's clock, in milliseconds since 1970. */
  readonly savedMs: number;
  /** `lesson/NAME`, `drill/NAME`, `task/NAME`, `exam/CKA` or `exam/CKAD`. */
  readonly step: string;
  readonly seed: number;
  readonly hints: number;
  /** For each task, a 1 or 0 for each goal as the learner saw it. It is a claim, and earns nothing. */
  readonly seen: readonly string[];
  /** The points that the learner saw, also a claim. Format 1 has none. */
  readonly score?: Score | undefined;
  /** The indexes of the tasks whose solutions the learner had opened. Format 1 does not say. */
  readonly solutions?: readonly number[];
  /** The learner's folder of a lesson or drill, for the teacher to read. */
  readonly files: Readonly<Record<string, string>>;
  /**
   * An exam has one for each task, without `work` if that was never opened. A lesson has the attempts that did its
   * tasks, the latest last.
   */
  readonly parts: readonly { readonly task?: string; readonly work?: Work }[];
}

export function writeHandIn(handIn: Omit<HandIn, 'release'>): string {
  return `${taggedJson({ kubelab: 'hand-in', format: FORMAT, release: RELEASE, ...handIn, name: plainName(handIn.name) })}\n`;
}

export function seenText(goals: readonly { readonly isMet: boolean }[]): string {
  return goals.map(({ isMet }) => Number(isMet)).join('');
}

/** Throws an error with sentences for the teacher. */
export function readHandIn(text: string): HandIn {
  if (text.length > HAND_IN_LIMITS.bytes) throw new Error(TOO_LARGE);
  const file = parsed(text.trim());
  const { format, release, name, savedMs, step, seed, hints, seen, score, solutions = [], files, parts } = file;
  expectField(isWhole(format) && format > 0, 'format', 'a whole number from 1');
  if (format > FORMAT)
    throw new Error(
      `The file has format ${format}, and this version reads up to format ${FORMAT}. Update Kubelab to grade it.`,
    );
  expectField(isRelease(release), 'release', 'a version');
  expectField(isText(name) && plainName(name) !== '', 'name', 'a text that is not empty');
  expectField(isWhole(savedMs), 'savedMs', 'a date');
  const isStep = isText(step) && /^(?:(?:lesson|drill|task)\/[^\p{Cc}\p{Cf}]{1,300}|exam\/CKAD?)$/u.test(step);
  expectField(isStep, 'step', 'a lesson, a drill, a task or an exam');
  expectField(isWhole(seed), 'seed', 'a whole number');
  expectField(isWhole(hints) && hints < 10_000, 'hints', 'a whole number below 10000');
  const isMarks = (marks: unknown): marks is string => isText(marks) && marks.length <= MAX_GOALS;
  expectField(
    isListOf(seen, isMarks),
    'seen',
    `a list of at most ${MAX_PARTS} texts, each with at most ${MAX_GOALS} marks`,
  );
  expectField(isListOf(solutions, isWhole), 'solutions', `a list of at most ${MAX_PARTS} whole numbers`);
  expectField(isTextMap(files), 'files', 'a map of texts');
  const claims = { hints, seen, solutions, score: score === undefined ? undefined : checkedScore(score) };
  return {
    release,
    name: plainName(name),
    savedMs,
    step,
    seed,
    ...claims,
    files,
    parts: checkedParts(parts, step, seed),
  };
}

function parsed(text: string): Readonly<Record<string, unknown>> {
  const kind = kindOfFile(text);
  try {
    const file = parseTaggedJson(text);
    if (isPlainObject(file) && file['kubelab'] === 'hand-in') return file;
  } catch {
    // The beginning says more about the file than the parser does.
  }
  if (kind === 'hand-in') throw new Error('The file is damaged or incomplete. Ask the learner to send it again.');
  if (text === '') throw new Error('The file is empty. Ask the learner to send it again.');
  if (text.startsWith('PK\x03\x04'))
    throw new Error(`This is a document or a packed file, not a hand-in. ${ASK_AGAIN}`);
  throw new Error(`This is ${kind === undefined ? '' : `a ${kind}, `}not a hand-in. ${ASK_AGAIN}`);
}

function isListOf<Item>(value: unknown, isItem: (item: unknown) => item is Item): value is readonly Item[] {
  return Array.isArray(value) && value.length <= MAX_PARTS && value.every(isItem);
}

function checkedScore(score: unknown): Score {
  expectField(isPlainObject(score), 'score', 'a map');
  const { points, maxPoints } = score;
  expectField(
    isWhole(points) && isWhole(maxPoints) && points <= maxPoints,
    'score.points',
    'a whole number up to score.maxPoints',
  );
  return { points, maxPoints };
}

function checkedParts(parts: unknown, step: string, seed: number): HandIn['parts'] {
  const most = /^(?:lesson|exam)\//.test(step) ? MAX_PARTS : 1;
  expectField(
    Array.isArray(parts) && parts.length > 0 && parts.length <= most,
    'parts',
    `a list of ${most === 1 ? 'one' : `1 to ${most}`}`,
  );
  const tasks = new Set<string>();
  return parts.map((part: unknown, index) => {
    const path = `parts[${index}]`;
    expectField(isPlainObject(part), path, 'a map');
    const { task, work } = part;
    if (/^(?:lesson|drill)\//.test(step)) return { work: checkedWork(work, `${path}.work`) };
    const isNamed = isText(task) && /^[\w-]{1,100}$/.test(task) && (most > 1 || step === `task/${task}`);
    expectField(isNamed && !tasks.has(task), `${path}.task`, 'the name of an exam task, used once');
    tasks.add(task);
    return work === undefined ? { task } : { task, work: { ...checkedWork(work, `${path}.work`), seed } };
  });
}
