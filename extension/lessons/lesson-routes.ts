// Finds the way to a lesson, a drill or an example: whether it starts anew, continues a waiting cluster, or continues
// the work of another computer. `Activities` carries out the move.
import type { Step } from '../../lab-cluster/features/paths/course-types.ts';
import type { ResumeOptions } from '../activity/activities.ts';
import type { Activity, ExampleActivity, LessonActivity } from '../activity/activity.ts';
import type { Destination, Steps } from '../activity/destination.ts';
import { toOwn } from '../activity/own-cluster.ts';
import type { HandIns } from '../hand-in/hand-ins.ts';
import type { ContinuableWork, PendingImport } from '../hand-in/kept-work.ts';
import { textOf } from '../lab/errors.ts';
import { type BegunLesson, type LessonPanel, prepareLesson } from './begin-lesson.ts';
import { type Catalog, type CatalogEntry, typedText } from './catalog.ts';
import { exampleEntry, interruptedStep } from './example.ts';
import type { Place } from './place.ts';
import type { ProgressStore } from './progress-store.ts';
import type { RunningLesson } from './running-lesson.ts';
import type { CourseServices } from './services.ts';
import { importedWork, mayContinueImported } from './transfer/imported-lessons.ts';

/** What the routes use of the course. */
interface RouteParts {
  readonly services: CourseServices;
  readonly catalog: Catalog;
  readonly progress: ProgressStore;
  readonly panel: LessonPanel;
  handIns(): HandIns;
  /** The steps of a move that ends on this page of Home. */
  returnHome(route: string): Steps;
  running(): RunningLesson | undefined;
  /** Changes what the lesson page shows. */
  show(place: Place): void;
  /** Takes over a lesson whose cluster has started. */
  begin(lesson: BegunLesson): void;
}

interface Start extends ResumeOptions {
  readonly entry: CatalogEntry;
  readonly task: number;
  readonly to: LessonActivity | ExampleActivity;
  readonly mode: 'start' | 'resume';
  readonly imported?: ContinuableWork | undefined;
}

export class LessonRoutes {
  readonly #parts: RouteParts;

  constructor(parts: RouteParts) {
    this.#parts = parts;
  }

  /** To the beginning of a task. "Continue at task" finds a waiting cluster again. */
  async toTask(id: string, task: number): Promise<Destination | undefined> {
    const { catalog, services } = this.#parts;
    const entry = catalog.find(id);
    if (entry === undefined) return undefined;
    if (entry.example !== undefined) return this.#toNew(entry, task);
    const imported = this.#parts.running()?.entry.id === id ? undefined : await this.importedWork(id);
    if (imported?.unfinished.task === task && (await this.#mayContinue(entry, imported)))
      return this.#toNew(entry, task, imported);
    const waiting = this.#waiting(id);
    return task !== 0 && waiting?.lesson.task === task ? services.activities.resume(waiting) : this.#toNew(entry, task);
  }

  /** Continues the step if the learner has left it, and else starts it. */
  async toStep({ recordId }: Pick<Step, 'recordId'>): Promise<Destination | undefined> {
    const { catalog, progress, services } = this.#parts;
    const entry = catalog.find(recordId);
    if (entry === undefined) return undefined;
    const imported = await this.importedWork(recordId);
    if (imported !== undefined && (await this.#mayContinue(entry, imported)))
      return this.#toNew(entry, imported.unfinished.task, imported);
    const left = this.#waiting(recordId) ?? lessonNamed(recordId, [services.activities.current]);
    if (left !== undefined && left.lesson.isOver !== true) return services.activities.resume(left);
    return this.toTask(recordId, progress.of(recordId).task);
  }

  /** Undefined if there is no such example. `cameFrom` is the page of Home to which Leave returns. */
  async toExample(subject: string, task: number, cameFrom: string | undefined): Promise<Destination | undefined> {
    const { catalog, services } = this.#parts;
    services.lab.expectStart();
    const interrupted = interruptedStep(services.activities.current, services.keeper);
    const entry = await exampleEntry(services, catalog, { subject, task, interrupted });
    if (entry === undefined) return undefined;
    return this.#to({ entry, task, to: newActivity(entry, task, cameFrom), mode: 'start', opensPage: true });
  }

  /** To a lesson that has waited, or that ran before a reload. */
  async toSaved(to: LessonActivity | ExampleActivity, { opensPage }: ResumeOptions): Promise<Destination | undefined> {
    const { catalog, progress, services } = this.#parts;
    const { id } = to.lesson;
    if (to.kind === 'lesson' && catalog.find(id) === undefined) await catalog.scan();
    const entry = to.kind === 'example' ? await exampleEntry(services, catalog, to.example) : catalog.find(id);
    const task = to.kind === 'example' ? to.example.task : progress.of(id).task;
    return entry && this.#to({ entry, task, to, mode: 'resume', opensPage });
  }

  /** Where Leave leads: from an example to whatever the learner did before it, and else to their own cluster. */
  async wayOut(from: Activity): Promise<Destination | undefined> {
    const { activities, keeper } = this.#parts.services;
    if (from.kind !== 'example') return toOwn(keeper, from);
    const [newest] = activities.waiting;
    if (from.example.interrupted !== undefined && newest !== undefined) return activities.resume(newest);
    const { cameFrom } = from;
    const own = await toOwn(keeper, from);
    return cameFrom === undefined ? own : { ...own, prepare: () => this.#parts.returnHome(cameFrom) };
  }

  async importedWork(id: string): Promise<PendingImport | undefined> {
    const entry = this.#parts.catalog.find(id);
    return entry && importedWork(this.#parts.handIns().works, this.#parts.progress, entry);
  }

  #mayContinue(entry: CatalogEntry, imported: PendingImport): Promise<boolean> {
    return mayContinueImported({ services: this.#parts.services, handIns: this.#parts.handIns() }, entry, imported);
  }

  #waiting(id: string): LessonActivity | undefined {
    return lessonNamed(id, this.#parts.services.activities.waiting);
  }

  #toNew(entry: CatalogEntry, task: number, imported?: ContinuableWork): Destination {
    const { current } = this.#parts.services.activities;
    // An example that starts again keeps its way back.
    const to = newActivity(entry, task, current.kind === 'example' ? current.cameFrom : undefined);
    return this.#to({ entry, task, to, mode: 'start', opensPage: true, imported });
  }

  #to(start: Start): Destination {
    const prepare = (): Promise<Steps | undefined> =>
      this.#prepare(start).catch((error: unknown) => void this.#showProblems(start.entry, [textOf(error)]));
    return { to: start.to, mode: start.mode, prepare };
  }

  async #prepare({ entry, task: wanted, to, mode, opensPage, imported }: Start): Promise<Steps | undefined> {
    const { services, catalog, panel } = this.#parts;
    if (entry.example !== undefined) catalog.example = entry;
    this.#parts.show({ at: 'starting', entry });
    if (opensPage) await services.layout().announceLesson(panel);
    const loaded = await catalog.load(entry.texts ?? entry.folder, typedText(entry.folder), services.lab);
    if (!('lesson' in loaded)) return void this.#showProblems(entry, loaded.problems);
    const task = wanted < loaded.lesson.tasks.length ? wanted : 0;
    const noted = mode === 'resume' ? to.lesson : undefined;
    const steps = await prepareLesson(services, panel, { ...loaded, entry, task, noted, imported });
    const fail = (error: unknown): false => {
      this.#showProblems(entry, [textOf(error)]);
      return false;
    };
    const start = async (): Promise<boolean> => {
      this.#parts.begin(await steps.start());
      return true;
    };
    const arrange = async (started: Promise<boolean>): Promise<void> => {
      await steps.arrange(started);
      this.#parts.running()?.revealLine();
      if (mode === 'start' && to.kind === 'lesson') this.#parts.handIns().noteStart(entry);
    };
    // The lesson opens its files before it runs, and they must not give its answer away meanwhile.
    const question = loaded.lesson.tasks[task]?.question && 'question';
    return {
      to: { ...to, puzzle: loaded.lesson.kind === 'drill' ? 'drill' : question },
      start: () => start().catch(fail),
      arrange: (started) => arrange(started).catch(async (error: unknown) => (await started) && fail(error)),
    };
  }

  #showProblems(entry: CatalogEntry, problems: readonly string[]): void {
    this.#parts.show({ at: 'broken', entry, problems });
  }
}

function newActivity(
  entry: CatalogEntry,
  task: number,
  cameFrom: string | undefined,
): LessonActivity | ExampleActivity {
  const { id, title, example } = entry;
  const lesson = { id, title, task, drill: undefined };
  if (example !== undefined) return { kind: 'example', lesson, example, cameFrom };
  const puzzle = entry.kind === 'drill' ? 'drill' : undefined;
  return { kind: 'lesson', lesson, puzzle, ...(entry.project !== undefined && { isProject: true }) };
}

function lessonNamed(id: string, activities: readonly Activity[]): LessonActivity | undefined {
  return activities.filter((activity) => activity.kind === 'lesson').find(({ lesson }) => lesson.id === id);
}
