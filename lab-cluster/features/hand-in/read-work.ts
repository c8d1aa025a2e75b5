// Reads a work text, which may come from a stranger. It ignores unknown fields, which a later release may add.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { parseTaggedJson } from '../../cluster/time/session-json.ts';
import { type Checkpoint, type Note, type Work, WORK_FORMAT, WORK_LIMITS } from './work.ts';

/** The year 2100. */
const LATEST_DATE_MS = 4_102_444_800_000;

type Rules = Readonly<Record<string, (value: unknown) => boolean>>;

const NOTES: Readonly<Record<Note['type'], Rules>> = {
  command: { line: isText, exitCode: Number.isInteger },
  output: { text: isText },
  answer: { program: isText, command: isText, text: isText },
  read: { request: isPlainObject },
  choice: { task: isWhole, choice: isWhole, files: (files = {}) => isTextMap(files) },
  check: { files: isTextMap },
  next: { task: isWhole },
  alias: { text: isText, plural: isText, field: isText, family: isText, rank: isWhole },
};
const BEGINS: Readonly<Record<string, Rules>> = {
  start: { task: isWhole, files: (files = {}) => isTextMap(files) },
  rewind: { run: isWhole, inputs: isWhole },
  reload: {},
  restore: { revision: isWhole, atUs: isInstant },
};

/** Throws an error that names the field and the rule. */
export function readWork(text: string): Work {
  return checkedWork(parseTaggedJson(text), 'work');
}

export function isNote(what: { readonly type: string }): what is Note {
  return Object.hasOwn(NOTES, what.type);
}

export function checkedWork(work: unknown, path: string): Work {
  expectField(isPlainObject(work), path, 'a map');
  const { format, release, revision = '', seed = 0, files = {}, runs } = work;
  expectField(format === WORK_FORMAT, `${path}.format`, String(WORK_FORMAT));
  expectField(isRelease(release), `${path}.release`, 'a version');
  expectField(isText(revision), `${path}.revision`, 'a text');
  expectField(isWhole(seed), `${path}.seed`, 'a whole number');
  const isFile = (file: unknown): boolean =>
    isPlainObject(file) && isWhole(file['mode']) && isText(file['content'] ?? '') && isText(file['target'] ?? '');
  expectField(isPlainObject(files) && Object.values(files).every(isFile), `${path}.files`, 'a map of files');
  const isCounted = Array.isArray(runs) && runs.length > 0 && runs.length <= WORK_LIMITS.runs;
  expectField(isCounted, `${path}.runs`, `a list of 1 to ${WORK_LIMITS.runs} runs`);
  for (const [index, run] of runs.entries()) checkRun(run, `${path}.runs[${index}]`);
  const checked = work as unknown as Work;
  expectField(checked.runs[0]?.begin.type === 'start', `${path}.runs[0].begin`, 'a start');
  return checked;
}

function checkRun(run: unknown, path: string): void {
  expectField(isPlainObject(run), path, 'a map');
  const { begin, options, from, to, entries } = run;
  const isKnown = isPlainObject(begin) && Object.hasOwn(BEGINS, String(begin['type']));
  expectField(isKnown && follows(begin, BEGINS), `${path}.begin`, 'a start, a rewind, a reload or a restore');
  expectField(isPlainObject(options), `${path}.options`, 'a map');
  const { calendarMs = 0, keySecret = '', rootCertificate = '' } = options;
  expectField(
    typeof calendarMs === 'number' && Math.abs(calendarMs) <= LATEST_DATE_MS,
    `${path}.options.calendarMs`,
    'a date',
  );
  expectField(
    isText(keySecret) && isText(rootCertificate),
    `${path}.options`,
    'a map whose keys and certificate are texts',
  );
  expectField(isCheckpoint(from), `${path}.from`, 'a number of events, an instant and a hash');
  const isCounted = Array.isArray(entries) && entries.length <= WORK_LIMITS.entries;
  expectField(isCounted, `${path}.entries`, `a list of at most ${WORK_LIMITS.entries}`);
  let lastUs = from[1];
  for (const [index, entry] of entries.entries()) {
    const [eventCount, atUs, what] = Array.isArray(entry) ? (entry as unknown[]) : [];
    const isEntry =
      isWhole(eventCount) && isInstant(atUs) && isPlainObject(what) && isText(what['type']) && follows(what, NOTES);
    expectField(
      isEntry && atUs >= lastUs,
      `${path}.entries[${index}]`,
      'a number of events, a later instant and an action',
    );
    lastUs = atUs;
  }
  expectField(isCheckpoint(to) && to[1] >= lastUs, `${path}.to`, 'a number of events, the last instant and a hash');
}

function follows(value: Readonly<Record<string, unknown>>, byType: Readonly<Record<string, Rules>>): boolean {
  return Object.entries(byType[String(value['type'])] ?? {}).every(([field, holds]) => holds(value[field]));
}

function isCheckpoint(value: unknown): value is Checkpoint {
  return Array.isArray(value) && isWhole(value[0]) && isInstant(value[1]) && isText(value[2]);
}

function isInstant(value: unknown): value is number {
  return typeof value === 'number' && isWhole(Math.floor(value));
}

export function isText(value: unknown): value is string {
  return typeof value === 'string';
}

export function isTextMap(value: unknown): value is Readonly<Record<string, string>> {
  return isPlainObject(value) && Object.values(value).every(isText);
}

export function isWhole(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

export function isRelease(value: unknown): value is string {
  return isText(value) && /^[\w.+-]{1,40}$/.test(value);
}

export function expectField(holds: boolean, field: string, rule: string): asserts holds {
  if (!holds) throw new Error(`The file is damaged: ${field} must be ${rule}.`);
}
