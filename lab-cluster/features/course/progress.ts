// Follows a learner through the tasks of a lesson: tests the goals of the current task whenever the cluster changes. It
// only reads the cluster.
import type { Cluster } from '../../cluster/cluster-types.ts';
import { checksIn, readsObjects, type World } from './check.ts';
import { testCheck } from './checks/registry.ts';
import { whyUnmet } from './checks/rehearse.ts';
import { isChecked } from './milestone/requirement.ts';
import type { MilestoneResult } from './milestone/result-types.ts';
import { type Interaction, lengthOf, recordInteractions, withInteraction } from './interactions.ts';
import type { Lesson, LessonTask } from './lesson.ts';
import type { GoalState, LessonState, TaskState, TraceStep } from './lesson-state.ts';
import { type Attempt, type SavedAttempts, type SavedDeletion, saveAttempts } from './saved-attempts.ts';
import { traceOf } from './task-trace.ts';
import { isEarned } from './text-origin.ts';
import { type WrittenField, WrittenStatuses } from './written-statuses.ts';

/** What the learner has done. The same record of the lesson's own solutions says what a learner may do. */
export interface Conduct {
  /** For each task. */
  readonly interactions: readonly (readonly Interaction[])[];
  /** The plurals of the kinds whose status was written. */
  readonly statuses: ReadonlySet<string>;
}

export interface ProgressOptions {
  /**
   * Runs the lesson's own solutions, which takes long. It is called only if a text or a status is in doubt. Without it,
   * all count.
   */
  readonly solved?: (() => Conduct) | undefined;
  /** For a lesson that continues in a restored cluster. */
  readonly attempts?: Attempt[];
  readonly writtenFields?: readonly WrittenField[];
}

/** Logs and clocks change without a write. */
const TEST_EVERY_US = 1_000_000;
const OPEN_GOAL: GoalState = { isMet: false, found: '', isLost: false };

export class Progress {
  readonly lesson: Lesson;
  /** The place in history at which the learner took over. */
  startedAt: number;
  /** How much the learner has sent and received in all tasks. */
  readonly recorded = { interactions: 0, characters: 0 };
  /** For the record of the learner's work. */
  listener:
    | { readonly onInteraction: (interaction: Interaction) => void; readonly onEnd: (task: number) => void }
    | undefined;
  /** Saved with the attempts, because a restored cluster has no history that shows them. */
  deletions: () => readonly SavedDeletion[] = () => [];
  #cluster: Cluster;
  #isRevealed = false;
  #attempts: Attempt[];
  /** A drill is explained by its starting state, which the repair destroys. */
  readonly #startTrace: readonly TraceStep[] | undefined;
  /** The number of the last fault of a drill's starting state. */
  readonly #lastGivenFault: number;
  readonly #readyUs: number;
  readonly #solved: ProgressOptions['solved'];
  #statuses: WrittenStatuses;
  #endRecording: () => void;
  #tested = { revision: -1, lifeCount: 0, timeUs: 0 };

  constructor(lesson: Lesson, cluster: Cluster, { solved, attempts, writtenFields = [] }: ProgressOptions = {}) {
    this.#solved = solved;
    this.#statuses = this.#statusesOf(cluster, writtenFields);
    this.#attempts = attempts ?? [newAttempt()];
    this.lesson = lesson;
    this.#cluster = cluster;
    this.startedAt = cluster.eventCount;
    this.#readyUs = cluster.nowUs;
    this.#startTrace = lesson.kind === 'drill' ? traceOf(cluster, lesson, 0) : undefined;
    this.#lastGivenFault = lesson.kind === 'drill' ? (cluster.faults.records.at(-1)?.id ?? 0) : 0;
    this.#hideCauses();
    this.#endRecording = recordInteractions(cluster, (interaction) => this.#record(interaction));
    this.observe();
  }

  get cluster(): Cluster {
    return this.#cluster;
  }

  /** The index of the current task. After the last one, the number of tasks. */
  get current(): number {
    return this.#attempts.length - 1;
  }

  get task(): LessonTask | undefined {
    return this.lesson.tasks[this.current];
  }

  get hasOpenQuestion(): boolean {
    return this.task?.question !== undefined && this.#attempt.answer === undefined;
  }

  get waitsForAnswer(): boolean {
    return this.hasOpenQuestion && this.task?.question?.pauses === true;
  }

  /** The goal of the current task that was lost first, with that place in history. */
  get lostGoal(): { readonly title: string; readonly at: number } | undefined {
    const { goals, marks } = this.#attempt;
    const lost = (this.task?.goals ?? []).filter((_, index) => goals[index]?.isLost === true && !goals[index].isMet);
    const places = lost.flatMap(({ title, check }) =>
      checksIn(check)
        .flatMap(({ key, fields }) => (key === 'always' ? (marks.get(fields as object) ?? []) : []))
        .map(({ eventCount }) => ({ title, at: eventCount })),
    );
    return places.sort((a, b) => a.at - b.at)[0];
  }

  get conduct(): Conduct {
    return { interactions: this.#attempts.map(({ interactions }) => interactions), statuses: this.#statuses.plurals };
  }

  get #attempt(): Attempt {
    return this.#attempts.at(-1) as Attempt;
  }

  /** Call this after each event of the cluster. It costs little if nothing has changed. */
  observe(): void {
    const { revision, lifeCount, nowUs: timeUs } = this.#cluster;
    const last = this.#tested;
    if (revision === last.revision && lifeCount === last.lifeCount && timeUs - last.timeUs < TEST_EVERY_US) return;
    this.#tested = { revision, lifeCount, timeUs };
    const doubt = this.#statuses.update(this.#cluster);
    for (let task = this.task; task !== undefined && this.#test(task, doubt); task = this.task) this.#end('done');
  }

  /** `text` has appeared in the learner's terminal. */
  print(text: string): void {
    this.#record({ type: 'output', text, eventCount: this.#cluster.eventCount });
    this.observe();
  }

  /** `output`: what the question's script printed. */
  answer(choice: number, output: string): void {
    this.#attempt.answer = { choice, output, at: this.#cluster.eventCount };
    this.testAgain();
  }

  /** The result of a check of the learner's files decides the goals of the current task, if these are requirements. */
  takeCheck(result: MilestoneResult): void {
    const [{ task }, { eventCount, nowUs: timeUs }] = [this, this.#cluster];
    if (task === undefined || !isChecked(task)) return;
    for (const [goal, { check }] of task.goals.entries())
      this.#attempt.marks.set(check.fields as object, { eventCount, timeUs, text: whyUnmet(result, goal) });
    this.testAgain();
  }

  /** Marks a task as skipped. The current one ends, whether its goals are met or not. */
  skip(index: number): void {
    const attempt = this.#attempts[index];
    if (attempt?.end !== undefined) attempt.end = { ...attempt.end, status: 'skipped' };
    else if (index === this.current && this.task !== undefined) this.#end('skipped');
    this.testAgain();
  }

  /** Opens the last finished task again. It ends at once if its goals are still met. */
  reopen(): void {
    this.#attempts.pop();
    this.#attempt.end = undefined;
    this.testAgain();
  }

  /** Forgets the requests and the output of the current task so far. */
  forgetInteractions(): void {
    this.#attempt.interactions = [];
    this.testAgain();
  }

  /** Takes over how the learner finished the tasks in an earlier cluster. */
  keepResultsOf(earlier: Progress): void {
    for (const [index, { end, answer }] of earlier.#attempts.entries()) {
      const own = this.#attempts[index];
      if (own?.end === undefined || end === undefined) continue;
      own.end = { ...own.end, status: end.status };
      if (own.answer !== undefined && answer !== undefined) own.answer = { ...own.answer, choice: answer.choice };
    }
  }

  /** Continues with a cluster that has a part of the same history, after a rewind. Forgets what came later. */
  follow(cluster: Cluster): void {
    const now = cluster.eventCount;
    this.#endRecording();
    this.#cluster = cluster;
    this.#endRecording = recordInteractions(cluster, (interaction) => this.#record(interaction));
    this.#statuses = this.#statusesOf(cluster, this.#statuses.fieldsAt(now));
    const reopened = this.#attempts.findIndex(({ end }) => end === undefined || end.at > now);
    this.#attempts = this.#attempts.slice(0, reopened + 1);
    const attempt = this.#attempt;
    attempt.end = undefined;
    attempt.interactions = attempt.interactions.filter(({ eventCount }) => eventCount <= now);
    if (attempt.answer !== undefined && attempt.answer.at > now) attempt.answer = undefined;
    for (const [fields, { eventCount }] of attempt.marks) if (eventCount > now) attempt.marks.delete(fields);
    this.#hideCauses();
    this.testAgain();
  }

  /** The same progress for a copy of the cluster. */
  copyFor(copy: Cluster): Progress {
    const progress = new Progress(this.lesson, copy, {
      solved: this.#solved,
      writtenFields: this.#statuses.fieldsAt(this.#cluster.eventCount),
    });
    progress.#attempts = this.#attempts.map((attempt) => ({ ...attempt, marks: new Map(attempt.marks) }));
    return progress;
  }

  save(): SavedAttempts {
    const deletions = this.deletions();
    const saved = saveAttempts(this.lesson, this.#attempts, this.#statuses.fieldsAt(this.#cluster.eventCount));
    return deletions.length === 0 ? saved : { ...saved, deletions };
  }

  /** Shows the causes of a drill, also after an undo. */
  reveal(): void {
    this.#isRevealed = true;
    this.#hideCauses();
  }

  stop(): void {
    this.reveal();
    this.#endRecording();
  }

  state(): LessonState {
    const tasks = this.lesson.tasks.map((task, index): TaskState => {
      const attempt = this.#attempts[index];
      return {
        status: attempt === undefined ? 'ahead' : (attempt.end?.status ?? 'current'),
        goals: attempt?.goals ?? task.goals.map(() => OPEN_GOAL),
        hints: attempt?.hints ?? [],
        answer: attempt?.answer?.choice,
        outcome: attempt?.answer?.output ?? '',
        trace: attempt?.end?.trace ?? this.#startTrace ?? [],
      };
    });
    return { current: this.current, tasks, waitsForAnswer: this.waitsForAnswer };
  }

  /** Returns whether the task is done. */
  #test({ goals, hints }: LessonTask, doubt: string | undefined): boolean {
    const [attempt, solved, { current }] = [this.#attempt, this.#solved, this];
    const { interactions, marks } = attempt;
    const forHints: World = {
      cluster: this.#cluster,
      interactions,
      marks,
      doubt: undefined,
      isEarned: undefined,
      test: (check) => testCheck(check, forHints),
    };
    const world: World = {
      ...forHints,
      doubt,
      isEarned: solved && ((pattern) => isEarned(pattern, interactions, () => solved().interactions[current] ?? [])),
      test: (check) => testCheck(check, world),
    };
    attempt.goals = goals.map(({ check }) => {
      const { holds, text, miss, isLost = false } = world.test(check);
      if (doubt !== undefined && !isLost && readsObjects(check))
        return { isMet: false, found: doubt, isLost, isDoubted: true };
      return { isMet: holds, found: holds ? '' : text, ...(!holds && miss && { miss }), isLost };
    });
    const fitting = hints.flatMap(({ when }, index) =>
      when !== undefined && forHints.test(when).holds ? [index] : [],
    );
    attempt.hints = [...fitting, ...hints.flatMap(({ when }, index) => (when === undefined ? [index] : []))];
    return !this.hasOpenQuestion && attempt.goals.every(({ isMet }) => isMet);
  }

  #end(status: 'done' | 'skipped'): void {
    const trace = this.#startTrace ?? traceOf(this.#cluster, this.lesson, this.current, this.#readyUs);
    this.#attempt.end = { status, at: this.#cluster.eventCount, trace };
    this.#attempts.push(newAttempt());
    this.listener?.onEnd(this.current - 1);
    this.reveal();
  }

  /** Whether this is a drill that the learner has neither solved nor given up. */
  get isOpenDrill(): boolean {
    return this.lesson.kind === 'drill' && this.current === 0 && !this.#isRevealed;
  }

  #hideCauses(): void {
    if (this.isOpenDrill) this.#cluster.faults.hide(this.#lastGivenFault);
    else this.#cluster.faults.reveal();
  }

  /** The cluster may be in the middle of an event, so the test comes later. */
  #record(interaction: Interaction): void {
    this.listener?.onInteraction(interaction);
    this.recorded.interactions++;
    this.recorded.characters += lengthOf(interaction);
    this.#attempt.interactions = withInteraction(this.#attempt.interactions, interaction);
    this.#tested.revision = -1;
  }

  #statusesOf(cluster: Cluster, fields: readonly WrittenField[]): WrittenStatuses {
    return new WrittenStatuses(cluster, (plural) => this.#solved?.().statuses.has(plural) ?? true, fields);
  }

  testAgain(): void {
    this.#tested.revision = -1;
    this.observe();
  }
}

function newAttempt(): Attempt {
  return { marks: new Map(), interactions: [], goals: [], hints: [], answer: undefined, end: undefined };
}
