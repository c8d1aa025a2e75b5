// The learner's side of homework: keeps the work of the running lesson, fills the page Hand in, and saves the file.
import { vscode } from '../vscode.ts';
import { utf8Length } from '../../lab-cluster/base/text/utf8.ts';
import { HAND_IN_LIMITS, plainName, TOO_LARGE } from '../../lab-cluster/features/hand-in/class/file-limits.ts';
import { HAND_IN_EXTENSION } from '../../lab-cluster/features/hand-in/class/file-kind.ts';
import { writeHandIn } from '../../lab-cluster/features/hand-in/hand-in-file.ts';
import { lessonFilesOf } from '../../lab-cluster/features/hand-in/privacy/shared-work.ts';
import { nameOf, stepIdOf } from '../../lab-cluster/features/paths/course-index.ts';
import type { Lesson } from '../../lab-cluster/index.ts';
import type { HandInState, TasksToRepeat } from '../../webview/home/teach/protocol.ts';
import type { Home, HomeParts } from '../home/home.ts';
import { globalStorage } from '../host/places.ts';
import { textOf } from '../lab/errors.ts';
import { savedIndex } from '../../lab-cluster/migrations/moved-tasks.ts';
import type { CatalogEntry } from '../lessons/catalog.ts';
import { LearnerFiles } from '../lessons/learner-files.ts';
import { saveFiles } from '../lessons/open-files.ts';
import type { RunningLesson } from '../lessons/running-lesson.ts';
import { collectUnfinished } from './collect-unfinished.ts';
import { type Draft, lessonDraft, sittingDraft } from './drafts.ts';
import { joinedWorks, type KeptWork } from './kept-work.ts';
import { repetitionOf, unrecordedTasks, worksOfReviews } from './missing-work.ts';
import { hasSeenSolution, OpenedSolutions } from './opened-solutions.ts';
import { saveFile } from './save-file.ts';
import { withLatest, WorkStore } from './work-store.ts';
import { globalKeys } from '../home/saved-learner.ts';
import { ProjectFolder } from '../lessons/milestones/project-folder.ts';

export interface HandInParts extends Pick<HomeParts, 'services' | 'catalog' | 'progress'> {
  readonly home: Home;
  readonly running: () => RunningLesson | undefined;
  readonly showRunning: () => Promise<void>;
  readonly start: (id: string, task: number) => Promise<void>;
}

/** What there is to hand in. At least one member is set. */
interface Homework {
  readonly draft?: Draft;
  readonly repeat?: TasksToRepeat | undefined;
}

const NO_RECORD = 'This computer has no record of that work. Do it again to hand it in.';

export class HandIns implements vscode.Disposable {
  readonly works: WorkStore;
  readonly solutions: OpenedSolutions;
  readonly #parts: HandInParts;
  readonly #subscriptions: vscode.Disposable;
  /** The step or attempt that Home shows. */
  #subject: string | undefined;
  #lastNoted = '';

  constructor(parts: HandInParts) {
    const { home, services } = parts;
    this.#parts = parts;
    this.works = new WorkStore(services.extension);
    this.solutions = new OpenedSolutions(services.extension.globalState);
    this.solutions.fitOnce(parts.progress.records, parts.progress.attempts.all);
    this.#subscriptions = vscode.Disposable.from(
      home.onRoute((route) => {
        this.#subject = route.page === 'hand-in' ? route.subject : undefined;
        if (this.#subject !== undefined) home.post({ handIn: null });
        void this.#show();
      }),
      // The learner works on while Home is hidden, so its marks would be stale on their return.
      home.panel.onVisibility(
        () => void (home.panel.isVisible ? this.#show() : this.#subject && home.post({ handIn: null })),
      ),
      home.panel.onMessage((message) => {
        if (message.type === 'saveHandIn') void this.#show(plainName(message.name));
        else if (message.type === 'hasClass') parts.progress.noteClass(message.hasClass);
        else if (message.type === 'leaveHandIn') void parts.showRunning();
        else if (message.type === 'repeatTasks')
          this.#repeat(message.task).catch((error: unknown) => home.post({ notice: textOf(error) }));
      }),
    );
  }

  /** Call this at each change of the running lesson. It keeps the work whenever a task ends. */
  note(running: RunningLesson): void {
    const { attempt, state, isOver, entry, lesson } = running;
    const saved = (task: number): number => savedIndex(entry.id, lesson, task);
    // A jump shows the solutions of the tasks before it. So does a lesson that continues, but the learner has done
    // those tasks.
    const { doneTasks } = this.#parts.progress.of(entry.id);
    const jumpedOver = state.tasks.flatMap(({ status }, task) =>
      status === 'skipped' && !doneTasks.includes(saved(task)) ? [task] : [],
    );
    this.solutions.add(stepIdOf(entry), [...new Set([...(attempt.solutions ?? []), ...jumpedOver])].map(saved));
    const checked = running.milestone
      ? state.tasks
          .at(-1)
          ?.goals.map(({ isMet }) => isMet)
          .join()
      : '';
    const key = `${attempt.id} ${state.current} ${isOver} ${checked}`;
    if (key === this.#lastNoted || (state.current === 0 && !isOver)) return;
    this.#lastNoted = key;
    // The cluster may end meanwhile. The page Hand in reports what is missing.
    this.works.add(stepIdOf(entry), this.#workOf(running)).catch(() => undefined);
  }

  /**
   * Keeps the work in the middle of a task, so that another computer can continue there. Call it before the lesson's
   * cluster stops.
   */
  keepRunning(): void {
    const running = this.#parts.running();
    if (running === undefined || running.entry.example !== undefined || running.isOver || running.isSkipping) return;
    const tried = this.#workOf(running).then((work) => work.unfinished && work);
    this.works.addQuietly(stepIdOf(running.entry), tried).catch(() => undefined);
  }

  /** A lesson that has started anew, or from its imported work, no longer waits to continue from that work. */
  noteStart(entry: CatalogEntry): void {
    this.keepRunning();
    this.works.forgetImported(stepIdOf(entry)).catch(() => undefined);
  }

  /**
   * Show me solves the tasks before its own, and offers the solution of that one. The learner knows those of finished
   * tasks already.
   */
  noteExample({ entry, state, attempt }: RunningLesson): void {
    const { catalog, progress } = this.#parts;
    const lesson = catalog.all.find((each) => stepIdOf(each) === entry.example?.subject);
    if (lesson === undefined) return;
    const { doneTasks } = progress.of(lesson.id);
    const shown = state.tasks.flatMap(({ status }, task) =>
      status === 'skipped' || attempt.solutions?.includes(task) ? [task] : [],
    );
    const unfinished = shown.filter((task) => !doneTasks.includes(task));
    this.solutions.add(stepIdOf(lesson), unfinished);
  }

  /** The kept work of these steps. It includes what the learner has done so far in the running lesson. */
  async allWork(steps: readonly string[]): ReturnType<WorkStore['ofAll']> {
    const running = this.#parts.running();
    const step = running !== undefined && running.entry.example === undefined ? stepIdOf(running.entry) : undefined;
    const latest = running && step !== undefined ? await this.#workOf(running).catch(() => undefined) : undefined;
    const { works, unreadable } = await this.works.ofAll(steps);
    if (step === undefined || latest === undefined) return { works, unreadable };
    return { works: new Map(works).set(step, withLatest(works.get(step) ?? [], latest)), unreadable };
  }

  /** Call this after an import, because the page may be open. */
  refresh(): void {
    if (this.#parts.home.panel.isVisible) void this.#show();
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  /** With `name`, it also saves the file. */
  async #show(name?: string): Promise<void> {
    const [subject, { home, services }] = [this.#subject, this.#parts];
    if (subject === undefined) return;
    let state: Omit<HandInState, 'name'> = { subject };
    try {
      const { draft, repeat } = await this.#homeworkOf(subject);
      state = { subject, summary: draft?.summary, repeat };
      if (draft !== undefined && name !== undefined) state = { ...state, savedAs: await this.#save(draft, name) };
    } catch (error) {
      state = { ...state, problem: textOf(error) };
    }
    const running = this.#runningAs(subject);
    const place =
      running?.drill === undefined && running?.isOver === false ? `task ${running.state.current + 1}` : undefined;
    const back = running && `Go back to ${place ?? `the ${running.lesson.kind}`}`;
    if (subject === this.#subject)
      home.post({ handIn: { ...state, back, name: services.extension.globalState.get(globalKeys.handInName, '') } });
  }

  #save({ content }: Draft, name: string): Promise<string | undefined> {
    if (name === '') throw new Error('Enter your name, so that your teacher knows whose work this is.');
    const text = writeHandIn({ name, savedMs: Date.now(), ...content });
    if (utf8Length(text) > HAND_IN_LIMITS.bytes) throw new Error(TOO_LARGE);
    void this.#parts.services.extension.globalState.update(globalKeys.handInName, name);
    return saveFile(
      `${nameOf(content.step)} ${name}`,
      { name: 'Kubelab hand-ins', extension: HAND_IN_EXTENSION },
      text,
    );
  }

  async #homeworkOf(subject: string): Promise<Homework> {
    const { services, catalog, progress } = this.#parts;
    const details = await progress.attempts.details(subject);
    if (details?.sitting !== undefined) {
      const atMs = progress.attempts.find(subject)?.atMs ?? 0;
      const isOpened = (step: string): boolean =>
        this.solutions.hasTaskBefore(step, atMs) || hasSeenSolution(progress.attempts.all, step, subject);
      const solutions = details.sitting.tasks.flatMap(({ name }, task) => (isOpened(`task/${name}`) ? [task] : []));
      return { draft: sittingDraft(details.sitting, details.work, solutions) };
    }
    const entry = this.#entryOf(subject);
    if (entry === undefined) throw new Error(NO_RECORD);
    // After a reload, the lesson's cluster may not run yet.
    await services.activities.settled;
    const running = this.#runningAs(subject);
    const loaded = running ?? (await catalog.load(entry.folder));
    if (!('lesson' in loaded)) throw new Error(`The ${entry.kind} cannot be read: ${loaded.problems[0]}`);
    return this.#homeworkOfLesson(entry, loaded.lesson, running);
  }

  async #homeworkOfLesson(entry: CatalogEntry, lesson: Lesson, running: RunningLesson | undefined): Promise<Homework> {
    const { services, progress } = this.#parts;
    const [step, record] = [stepIdOf(entry), progress.of(entry.id)];
    const latest = running && (await this.#workOf(running));
    let works = await this.works.of(step, latest);
    if (unrecordedTasks(lesson, record, works).length > 0)
      works = withLatest(joinedWorks(works, await worksOfReviews(progress.attempts, step, lesson)), latest);
    const repeat = repetitionOf(lesson, unrecordedTasks(lesson, record, works));
    if (works.length === 0 && repeat === undefined) throw new Error(NO_RECORD);
    if (works.length === 0) return { repeat };
    const project = lesson.project && (await ProjectFolder.open(services.extension, entry.id, lesson.project.name));
    const files = project?.files ?? (await LearnerFiles.open(globalStorage(services.extension), entry.id));
    await saveFiles(files.folder);
    // The page of a drill shows the points of the running attempt, once the learner has tried it.
    const isDrillTried = running?.drill !== undefined && (running.isOver || running.commands.length > 0);
    // No mark depends on the files, so a folder that is too large only stays behind.
    return {
      draft: lessonDraft(step, lesson, isDrillTried ? works.slice(-1) : works, await files.read().catch(() => ({}))),
      repeat,
    };
  }

  async #repeat(task: number): Promise<void> {
    const entry = this.#entryOf(this.#subject);
    if (entry !== undefined) await this.#parts.start(entry.id, task);
  }

  #entryOf(step: string | undefined): CatalogEntry | undefined {
    return this.#parts.catalog.all.find((entry) => stepIdOf(entry) === step);
  }

  #runningAs(subject: string): RunningLesson | undefined {
    const running = this.#parts.running();
    return running !== undefined && stepIdOf(running.entry) === subject ? running : undefined;
  }

  async #workOf(running: RunningLesson): Promise<KeptWork> {
    const { attempt, drill, lesson, entry } = running;
    const { lab } = this.#parts.services;
    const [work, disk] = await Promise.all([lab.call('lessonWork', null), lab.call('lessonDisk', null)]);
    if ('problem' in work) throw new Error(`${work.problem} Reset the ${lesson.kind} to hand it in.`);
    const step = stepIdOf(entry);
    const isShown = drill !== undefined && hasSeenSolution(this.#parts.progress.attempts.all, step, attempt.id);
    // The work has the indexes of its own revision.
    const opened = this.solutions.of(step);
    const solutions = isShown
      ? [0]
      : [...lesson.tasks.keys()].filter((task) => opened.includes(savedIndex(entry.id, lesson, task)));
    const lessonFiles = lessonFilesOf(work.text, lesson);
    // No mark depends on the folder, so one that cannot be read only stays behind.
    const unfinished = await collectUnfinished(running, work.text, disk ?? undefined).catch(() => undefined);
    return {
      ...work,
      attempt: attempt.id,
      solutions,
      lessonFiles,
      hints: (drill?.state ?? attempt).hints.length,
      unfinished,
    };
  }
}
