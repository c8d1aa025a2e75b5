// The learner's progress as data: its format, how to read it from a file, and how to join that of two computers. Pure.
import { isMap } from '../../lab-cluster/clients/kubectl/values.ts';
import type { LessonRecord, Score } from '../../lab-cluster/features/paths/course-types.ts';
import { isMissedQuestion, joinedQuestions } from '../../lab-cluster/features/paths/missed-questions.ts';

const format = 'kubelab-progress';
const version = 1;

/** By the id of the lesson. Records of lessons that this version lacks are kept. */
export type Records = ReadonlyMap<string, LessonRecord>;

export const noRecord: LessonRecord = { isFinished: false, task: 0, doneTasks: [] };

export function progressData(records: Records): object {
  return { format, version, lessons: Object.fromEntries(records) };
}

/** Returns the records, or what is wrong with the data. */
export function readProgress(data: unknown): Records | string {
  if (!isMap(data) || data['format'] !== format) return `it is not a progress file: "format" must be "${format}"`;
  if (data['version'] !== version)
    return `it has version ${JSON.stringify(data['version'])}, and this extension reads version ${version}`;
  if (!isMap(data['lessons'])) return '"lessons" must be a map';
  const records = new Map<string, LessonRecord>();
  for (const [id, value] of Object.entries(data['lessons'])) {
    const record = readRecord(value);
    if (typeof record === 'string') return `lessons["${id}"]${record}`;
    records.set(id, record);
  }
  return records;
}

/** For stored progress, where one damaged record must not hide the others. */
export function intactRecords(data: unknown): Records {
  const lessons = isMap(data) && data['version'] === version && isMap(data['lessons']) ? data['lessons'] : {};
  return new Map(
    Object.entries(lessons).flatMap(([id, value]) => {
      const record = readRecord(value);
      return typeof record === 'string' ? [] : [[id, record]];
    }),
  );
}

function readRecord(value: unknown): LessonRecord | string {
  if (!isMap(value)) return ' must be a map';
  const { isFinished, task, doneTasks, score, requiredTasks, missed } = value;
  if (typeof isFinished !== 'boolean') return '.isFinished must be true or false';
  if (!isCount(task)) return '.task must be a whole number from 0';
  if (!Array.isArray(doneTasks) || !doneTasks.every(isCount)) return '.doneTasks must be a list of whole numbers';
  // A damaged question must not cost the marks of its lesson.
  const questions = Array.isArray(missed) && { missed: missed.filter(isMissedQuestion) };
  const record = { isFinished, task, doneTasks, ...(isCount(requiredTasks) && { requiredTasks }), ...questions };
  if (score === undefined) return record;
  const { points, maxPoints } = isMap(score) ? score : {};
  if (typeof points !== 'number' || typeof maxPoints !== 'number')
    return '.score must have the numbers points and maxPoints';
  return { ...record, score: { points, maxPoints } };
}

/** Undefined if the text is not JSON. */
export function parsedJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

/** Keeps everything that the learner has achieved in either record, and continues where `newer` does. */
export function joinedRecord(older: LessonRecord, newer: LessonRecord): LessonRecord {
  const score = better(older.score, newer.score);
  const { requiredTasks } = older.isFinished ? older : newer;
  const missed = joinedQuestions(older.missed, newer.missed);
  return {
    isFinished: older.isFinished || newer.isFinished,
    task: newer.task,
    doneTasks: [...new Set([...older.doneTasks, ...newer.doneTasks])].sort((a, b) => a - b),
    ...(requiredTasks !== undefined && { requiredTasks }),
    ...(missed.length > 0 && { missed }),
    ...(score !== undefined && { score }),
  };
}

export function joinedRecords(own: Records, imported: Records): Records {
  const joined = new Map(own);
  for (const [id, record] of imported) {
    const known = own.get(id) ?? noRecord;
    joined.set(id, { ...joinedRecord(known, record), task: laterTask(known, record) });
  }
  return joined;
}

/** A finished lesson is further than an unfinished one, although it starts again at its first task. */
function laterTask(a: LessonRecord, b: LessonRecord): number {
  if (a.isFinished === b.isFinished) return Math.max(a.task, b.task);
  return a.isFinished ? a.task : b.task;
}

function better(a: Score | undefined, b: Score | undefined): Score | undefined {
  return a === undefined || (b !== undefined && b.points >= a.points) ? b : a;
}
