// Compares a file, the output of a script or the body of a response with what a goal expects, and words the difference.
import type { FieldReader } from '../../../api/shared/yaml/field-reader.ts';
import type { Miss, Words } from '../../course/check.ts';
import { shownLines } from '../../course/misses/shown.ts';
import { isMatch, matchesOf, plainTextOf, readPattern } from '../../course/pattern.ts';
import type { ExamWorld } from './exam-world.ts';

export interface Expected {
  readonly is: string | undefined;
  readonly sameAs: string | undefined;
  /** `is` and `sameAs` leave out the matches of this pattern. */
  readonly ignore: string | undefined;
  readonly isAnyOrder: boolean;
  readonly contains: readonly string[];
  readonly lacks: readonly string[];
  readonly matches: string | undefined;
}

const CONTEXT_CHARACTERS = 50;

export function readExpected(reader: FieldReader): Expected {
  // A drawn value may be a number.
  const texts = (field: string): readonly string[] => {
    const items: readonly unknown[] = [reader.value(field) ?? []].flat();
    const plain = items.filter(
      (item) => typeof item === 'string' || typeof item === 'number' || typeof item === 'boolean',
    );
    if (plain.length < items.length) reader.addProblem(field, 'must be a string, or a list of strings');
    return plain.map(String);
  };
  return {
    is: reader.has('is') ? texts('is').join('\n') : undefined,
    sameAs: reader.text('sameAs'),
    ignore: readPattern(reader, 'ignore'),
    isAnyOrder: reader.flag('anyOrder') ?? false,
    contains: texts('contains'),
    lacks: texts('lacks'),
    matches: readPattern(reader, 'matches'),
  };
}

/** Undefined if the text is as expected. */
export function textMiss(text: string, expected: Expected, { run }: ExamWorld, words: Words): Miss | undefined {
  const { is, sameAs, isAnyOrder, contains, lacks, matches } = expected;
  const comparable = (whole: string): readonly string[] => {
    const lines = linesOf(without(expected.ignore, linesOf(whole).join('\n')));
    return isAnyOrder ? lines.toSorted() : lines;
  };
  const actual = shownLines(linesOf(text));
  const said = sameAs === undefined ? undefined : run(sameAs);
  // Otherwise an empty file would equal the output of a command that finds nothing.
  if (said !== undefined && (said.exitCode !== 0 || said.stdout.trim() === ''))
    return { wanted: `${words.wanted ?? 'a value'} that the cluster does not have at the moment`, actual };
  const wanted = [is, said?.stdout].find(
    (each) => each !== undefined && comparable(each).join('\n') !== comparable(text).join('\n'),
  );
  if (wanted !== undefined) return linesMiss(comparable(text), comparable(wanted));
  const absent = contains.find((part) => !text.includes(part));
  if (absent !== undefined) {
    const [part, { length }] = [shownLines([absent]), linesOf(text)];
    // The beginning of a long text does not show what it lacks.
    return {
      wanted: `text that contains ${part}`,
      actual: length > 1 && actual.endsWith('…"') ? `${length} lines without ${part}` : actual,
    };
  }
  const present = lacks.find((part) => text.includes(part));
  if (present !== undefined) {
    const line = linesOf(text).find((each) => each.includes(present));
    return { wanted: `text without ${shownLines([present])}`, actual: shownLines([line ?? present]) };
  }
  if (matches === undefined || isMatch(matches, text)) return undefined;
  const plain = plainTextOf(matches);
  return {
    wanted: words.wanted ?? (plain === undefined ? 'the content that the task describes' : `"${plain}"`),
    actual,
  };
}

function without(pattern: string | undefined, whole: string): string {
  const found = pattern === undefined ? [] : matchesOf(pattern, whole);
  return found.reduceRight((rest, { start, text }) => rest.slice(0, start) + rest.slice(start + text.length), whole);
}

/** Long texts are shortened, so they are shown from their first difference. */
function linesMiss(actual: readonly string[], wanted: readonly string[]): Miss {
  const whole = { wanted: shownLines(wanted), actual: shownLines(actual) };
  if (actual.length === 0 || wanted.length === 0 || !`${whole.wanted}${whole.actual}`.includes('…')) return whole;
  const at = [...wanted, ''].findIndex((line, index) => line !== actual[index]);
  const [own = '', right = ''] = [actual[at], wanted[at]];
  const column = Math.max(
    0,
    `${right}\n`.split('').findIndex((letter, index) => letter !== own[index]) - CONTEXT_CHARACTERS,
  );
  const part = (line: string): string =>
    `${shownLines([`${column > 0 ? '…' : ''}${line.slice(column)}`])} in line ${at + 1}`;
  return { wanted: part(right), actual: part(own) };
}

/** Without empty lines, and with one space between words. */
export function linesOf(text: string): readonly string[] {
  return text.split('\n').flatMap((line) => line.trim().replace(/\s+/g, ' ') || []);
}
