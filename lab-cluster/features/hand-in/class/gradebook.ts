// Reads the files of a class, has workers grade them, and finds doubles. A file that fails gets a row with the reason,
// and stops no other.
import { hashText } from '../../../base/text/hash-text.ts';
import { taggedJson } from '../../../cluster/time/session-json.ts';
import type { LessonFolder } from '../../course/lesson.ts';
import { EXAM_NAMES } from '../../exam/curricula.ts';
import { drawExam, MIN_TASKS, type TaskEntry } from '../../exam/draw.ts';
import { nameOf } from '../../paths/course-index.ts';
import { type HandIn, readHandIn } from '../hand-in-file.ts';
import { BUSY_ADVICE, REPLAY_LIMITS } from '../replay-budget.ts';
import type { WorkSource } from '../work.ts';
import type { ClassRow, GivenFile, Grade } from './class-types.ts';
import { type Identity, withDoubles } from './doubles.ts';
import { HAND_IN_LIMITS, plainLine } from './file-limits.ts';

/** The teacher's own lessons, drills and exam tasks. */
export interface Material {
  /** `step` is an address, such as `lesson/ingress` or `lesson/workspace/course/2-pods`. */
  readonly lessons: readonly { readonly step: string; readonly read: () => Promise<LessonFolder> }[];
  readonly tasks: readonly TaskEntry[];
  readonly readTask: (name: string) => Promise<WorkSource>;
  /** Says how to add a lesson that is missing. */
  readonly advice: string;
}

/** Grades in another thread. After `limitMs`, it ends that thread and fails. */
export type Grader = (
  order: { readonly text: string; readonly sources: readonly WorkSource[] },
  limitMs: number,
) => Promise<Grade>;

export interface LearnerCluster {
  readonly fork: { readonly work: string; readonly source: WorkSource; readonly run?: number };
  readonly files: HandIn['files'];
}

interface Entry {
  row: ClassRow;
  readonly text: string;
  readonly identity?: Identity;
}

const MAX_LINE = 300;
/** For all parts of a file together, because the other files may be waiting for its grader. */
const MAX_FILE_SECONDS = 360;
const CLASS_FULL = `The class is too large: it may have ${HAND_IN_LIMITS.files} hand-ins, with ${HAND_IN_LIMITS.classBytes >> 20} MiB in total.`;
export const NO_ANSWER = `The replay was stopped, because it took too much real time. ${BUSY_ADVICE}.`;

export class Gradebook {
  readonly #entries: Entry[] = [];
  readonly #waiting: Entry[] = [];
  readonly #material: () => Material;
  readonly #free: Grader[];
  readonly #onChange: () => void;
  #characters = 0;

  constructor(material: () => Material, graders: readonly Grader[], onChange = (): void => {}) {
    this.#material = material;
    this.#free = [...graders];
    this.#onChange = onChange;
  }

  /** In the order in which the files came. */
  get rows(): readonly ClassRow[] {
    const graded = this.#entries.filter(({ row }) => row.grade !== undefined);
    return this.#entries.map((entry) => withDoubles(entry, graded));
  }

  /** All files are graded when all calls have resolved. */
  async add(given: GivenFile): Promise<void> {
    const entry = this.#read(given);
    this.#entries.push(entry);
    if (entry.row.problem === undefined) this.#waiting.push(entry);
    this.#onChange();
    const grader = this.#free.pop();
    if (grader === undefined) return;
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift()) {
      next.row = {
        ...next.row,
        ...(await this.#grade(next.text, grader).catch((error: unknown) => ({ problem: sentenceOf(error) }))),
      };
      this.#onChange();
    }
    this.#free.push(grader);
  }

  /** The files that wait are not graded any more. */
  stop(): void {
    this.#waiting.length = 0;
  }

  /**
   * The cluster in which a learner left the task `key`. Default: the first task with a missed or claimed goal, or else
   * the last one.
   */
  async clusterOf(id: number, key?: string): Promise<LearnerCluster> {
    const { row, text = '' } = this.#entries[id] ?? {};
    const tried = row?.grade?.tasks.filter((task) => task.place !== undefined && (key ?? task.key) === task.key) ?? [];
    const { place } =
      tried.find(({ goals }) => goals.some(({ state }) => state === 'missed' || state === 'claimed')) ??
      tried.at(-1) ??
      {};
    if (place === undefined)
      throw new Error(`The hand-in has no cluster${key === undefined ? '' : ` for task ${key}`}.`);
    const handIn = readHandIn(text);
    const source = (await sourcesOf(handIn, this.#material())).sources[place.part] as WorkSource;
    const fork = {
      work: taggedJson(handIn.parts[place.part]?.work),
      source,
      ...(place.run !== undefined && { run: place.run }),
    };
    return { fork, files: handIn.files };
  }

  #read(given: GivenFile): Entry {
    const file = plainLine(given.file, MAX_LINE);
    const row = { id: this.#entries.length, file, name: file };
    try {
      if ('problem' in given) throw new Error(given.problem);
      const { text } = given;
      if (row.id >= HAND_IN_LIMITS.files || this.#characters + text.length > HAND_IN_LIMITS.classBytes)
        throw new Error(CLASS_FULL);
      const { name, step, hints, savedMs, parts } = readHandIn(text);
      const work = parts.find((part) => part.work !== undefined)?.work;
      const attempt = JSON.stringify([work?.seed, work?.runs[0]?.options ?? name]);
      this.#characters += text.length;
      return {
        row: { ...row, name, step, hints },
        text,
        identity: { attempt, content: String(hashText(taggedJson(parts))), savedMs },
      };
    } catch (error) {
      return { row: { ...row, problem: sentenceOf(error) }, text: '' };
    }
  }

  async #grade(text: string, grader: Grader): Promise<Pick<ClassRow, 'step' | 'grade'>> {
    const [handIn, material] = [readHandIn(text), this.#material()];
    const { step, sources } = await sourcesOf(handIn, material);
    const notes = drawNotes(handIn, material);
    const grade = await grader(
      { text, sources },
      Math.min(MAX_FILE_SECONDS, REPLAY_LIMITS.seconds + 15 * sources.length) * 1000,
    );
    return { step, grade: { ...grade, notes: [...notes, ...grade.notes] } };
  }
}

/**
 * A learner may keep a teacher's lesson in a folder of another name, so its own name is enough if only one lesson has
 * it.
 */
async function sourcesOf(
  { step, parts }: HandIn,
  material: Material,
): Promise<{ step: string; sources: readonly WorkSource[] }> {
  const names = parts.flatMap(({ task }) => task ?? []);
  const unknown = names.find((name) => !material.tasks.some((task) => task.name === name));
  if (unknown !== undefined) throw new Error(`This is a hand-in for the exam task “${unknown}”, which is not here.`);
  if (names.length > 0) return { step, sources: await Promise.all(names.map(material.readTask)) };
  const [kind] = step.split('/');
  const similar = material.lessons.filter(
    (own) => own.step.startsWith(`${kind}/workspace/`) && nameOf(own.step) === nameOf(step),
  );
  const lesson = material.lessons.find((own) => own.step === step) ?? (similar.length === 1 ? similar[0] : undefined);
  const lack = similar.length > 1 ? 'and several have that name' : 'which is not here';
  if (lesson === undefined)
    throw new Error(`This is a hand-in for the ${kind} “${nameOf(step)}”, ${lack}. ${material.advice}`);
  const folder = await lesson.read();
  return { step: lesson.step, sources: parts.map(() => ({ folder })) };
}

/**
 * The file lists its tasks, because a later release draws from other ones. Throws an error if no release draws so few.
 */
function drawNotes({ step, seed, parts }: HandIn, { tasks }: Material): readonly string[] {
  const exam = EXAM_NAMES.find((name) => step === `exam/${name}`);
  const drawn = exam && drawExam(exam, tasks, seed).map(({ name }) => name);
  if (drawn === undefined || (drawn.length === parts.length && parts.every(({ task = '' }) => drawn.includes(task))))
    return [];
  const counts = `${parts.length} in the file, ${drawn.length} here`;
  if (parts.length < Math.min(MIN_TASKS, drawn.length))
    throw new Error(`The file has too few tasks for a mock exam: ${counts}.`);
  return [`The exam’s tasks differ from those that this version draws for seed ${seed}: ${counts}.`];
}

function sentenceOf(error: unknown): string {
  const text = plainLine(error instanceof Error ? error.message : String(error), MAX_LINE);
  return /^(?:The|This) .*\.$/.test(text) ? text : `The file cannot be replayed: ${text}`;
}
