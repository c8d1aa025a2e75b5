// A lesson that runs in the cluster: which task the page shows, and what the learner's actions on the page do.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { hasPath } from '../host/places.ts';
import { actorTitle, type Lesson, type LessonState, roleOf, type WhatIf } from '../../lab-cluster/index.ts';
import type { LessonAction, LessonRecord, RunningPage } from '../../webview/lesson/protocol.ts';
import { attemptIdOf } from '../exams/sitting-attempt.ts';
import { textOf } from '../lab/errors.ts';
import type { CatalogEntry } from './catalog.ts';
import { DrillRun } from './drill-run.ts';
import { isInside } from './folder-paths.ts';
import type { LearnerFiles } from './learner-files.ts';
import { compareWithCopy, showLessonFile } from './show-file.ts';
import type { AttemptNotes, NotedLesson } from './noted-lesson.ts';
import { documentsIn, reloadFiles, revealText, saveFiles } from './open-files.ts';
import type { CourseServices } from './services.ts';
import { UnfoldedHint } from './unfolded-hint.ts';
import { withoutDetails } from '../home/left-cluster.ts';
import type { Checker } from './milestones/checker.ts';
import { ProjectFolder } from './milestones/project-folder.ts';
import { RunningMilestone } from './milestones/running-milestone.ts';
import { savedIndex } from '../../lab-cluster/migrations/moved-tasks.ts';

/** A report of a broken lesson has at most this many of the learner's commands. */
const maxCommands = 100;

export interface SessionParts {
  readonly services: CourseServices;
  readonly checker: Checker;
  readonly entry: CatalogEntry;
  readonly lesson: Lesson;
  readonly files: LearnerFiles;
  /** The state after the start. */
  readonly state: LessonState;
  /** The files whose edits the start has replaced. */
  readonly replaced: readonly string[];
  /** What the page says at first, above the task. */
  readonly notice: string | undefined;
  /** The index of the task that the learner has asked for. */
  readonly task: number;
  /** The notes of the attempt that continues. */
  readonly continued: NotedLesson | undefined;
  /** Whether the learner follows an exam path. */
  readonly requiresOptional: () => boolean;
  readonly onChange: () => void;
}

export class RunningLesson implements vscode.Disposable {
  readonly entry: CatalogEntry;
  readonly lesson: Lesson;
  readonly files: LearnerFiles;
  readonly drill: DrillRun | undefined;
  readonly milestone: RunningMilestone | undefined;
  /** What the learner has typed and applied, oldest first. */
  readonly commands: string[] = [];
  /** The user has also applied manifests, or typed commands, outside the lesson's folder. */
  hasOwnObjects: boolean;
  attempt: AttemptNotes;
  readonly #parts: SessionParts;
  readonly #subscriptions: vscode.Disposable;
  /** The hints of a drill cost points. */
  readonly #hint: UnfoldedHint | undefined;
  #state: LessonState;
  #shown: number;
  #includesOptional: boolean;
  #notice: string;
  /** A file that the page names and the folder lacks. */
  #missingFile: string | undefined;
  #replaced: readonly string[];
  #whatIf: WhatIf | undefined;
  readonly #goals = new Map<number, RunningPage['goal']>();
  #hintRequests = 0;
  #isBusy = false;
  #isSkipping = false;

  constructor(parts: SessionParts) {
    const { services, entry, lesson, files, state, continued } = parts;
    this.#parts = parts;
    this.entry = entry;
    this.lesson = lesson;
    this.files = files;
    this.#state = state;
    this.hasOwnObjects = continued?.hasOwnObjects === true;
    this.attempt = continued?.attempt ?? {
      id: attemptIdOf({ startedMs: Date.now(), seed: 1 }),
      hints: [],
      usedSolution: false,
    };
    const { project } = lesson;
    this.milestone =
      project &&
      new RunningMilestone({ ...parts, project, folder: new ProjectFolder(files), attempt: this.attempt.id });
    this.#includesOptional = lesson.tasks[parts.task]?.isOptional === true;
    this.#followPath();
    this.#hint = lesson.kind === 'drill' ? undefined : new UnfoldedHint(parts.onChange);
    this.#hint?.take(state);
    this.#shown = state.current < this.taskCount ? state.current : lesson.tasks.length;
    this.#replaced = parts.replaced;
    this.#notice = parts.notice ?? '';
    const onTimeUp = (): void => {
      this.#revealCauses();
      parts.onChange();
    };
    this.drill = lesson.kind === 'drill' ? new DrillRun(lesson, state, onTimeUp, continued?.drill) : undefined;
    if (continued?.drill?.end !== undefined) this.#revealCauses();
    const drawsFiles = lesson.tasks.some(({ picture }) => picture === 'file');
    const redrawFile = (document: vscode.TextDocument): void => {
      if (drawsFiles && documentsIn(files.folder).includes(document)) parts.onChange();
    };
    this.#subscriptions = vscode.Disposable.from(
      services.terminals.onLine(({ line, exitCode, folder }) => {
        if (String(folder) !== String(host.uriOf(files.folder))) this.#noteOwnObjects();
        this.#noteCommand(exitCode === 0 ? line : `${line}  # exit code ${exitCode}`);
        services.clusterView.showLive();
        void this.#noticeReturnedFile();
      }),
      services.sentManifests.event(({ verb, source, uri, isAccepted, command = `kubectl ${verb} -f ${source}` }) => {
        const isOwn = uri !== undefined && hasPath(uri) ? !isInside(files.folder, host.pathOf(uri)) : this.isOver;
        if (verb === 'apply' && isOwn) this.#noteOwnObjects();
        this.#noteCommand(`${command}  # from the editor${isAccepted ? '' : ', rejected'}`);
      }),
      vscode.workspace.onDidOpenTextDocument(redrawFile),
      vscode.workspace.onDidChangeTextDocument(({ document }) => redrawFile(document)),
      // The terminal reads the saved files, and beginners expect it to see what the editor shows.
      vscode.window.onDidChangeActiveTextEditor(() => void saveFiles(files.folder)),
      vscode.window.onDidChangeActiveTextEditor(() => void this.#noticeReturnedFile()),
      vscode.workspace.onDidSaveTextDocument(() => void this.#noticeReturnedFile()),
    );
  }

  get state(): LessonState {
    return this.drill?.lessonState ?? this.#state;
  }

  get shown(): number {
    return this.drill === undefined ? this.#shown : 0;
  }

  /**
   * The lesson ends after this many tasks. Optional ones count on an exam path, and once the learner has opened or done
   * one.
   */
  get taskCount(): number {
    const { tasks } = this.lesson;
    return this.#includesOptional
      ? tasks.length
      : Math.max(this.#state.current, tasks.filter(({ isOptional }) => !isOptional).length);
  }

  get isOver(): boolean {
    return this.drill === undefined ? this.#state.current >= this.taskCount : this.drill.state.end !== undefined;
  }

  /** A skip replaces the cluster, and the lesson continues in the new one. */
  get isSkipping(): boolean {
    return this.#isSkipping;
  }

  get record(): LessonRecord {
    const { isOver, state } = this;
    const drill = this.drill?.state;
    return {
      isFinished: drill === undefined ? isOver : drill.end === 'solved',
      task: isOver ? 0 : state.current,
      doneTasks: state.tasks.flatMap(({ status }, index) =>
        status === 'done' ? [savedIndex(this.entry.id, this.lesson, index)] : [],
      ),
      ...(isOver &&
        this.entry.addedTasks !== undefined && {
          requiredTasks: this.lesson.tasks.filter(({ isOptional }) => !isOptional).length,
        }),
      ...(drill?.end !== undefined && { score: drill.score }),
    };
  }

  /** The parts of the page that depend only on this attempt. */
  get page(): Omit<RunningPage, 'attempt' | 'skipped' | 'next' | 'analogy'> {
    const { entry, state, shown } = this;
    // The page is sent at each change, and needs none of the earlier milestones.
    const { project: _, ...lesson } = this.lesson;
    const { analogy } = lesson.tasks[shown] ?? lesson.tasks[this.taskCount - 1] ?? {};
    return {
      kind: 'running',
      entry,
      lesson,
      state,
      shown,
      taskCount: this.taskCount,
      unfoldedHint: this.#hint?.index,
      kubernetes: this.#parts.services.lab.state?.kubernetes?.minor,
      drill: this.drill?.state,
      role: analogy === undefined ? undefined : roleOf(analogy),
      roleTitle: actorTitle(analogy ?? ''),
      notice: this.#notice || (this.#missingFile === undefined ? '' : missingFileText(this.lesson, this.#missingFile)),
      replaced: this.#replaced,
      copies: this.milestone ? [] : this.files.copiedNames,
      ...(this.milestone && { milestone: this.milestone.state, openedHints: this.attempt.hints }),
      whatIf: this.#whatIf,
      goal: this.#goals.get(shown),
      isBusy: this.#isBusy,
      hintRequests: this.#hintRequests,
    };
  }

  /** Scrolls the task's file to its line, if an editor shows that file. */
  revealLine(): void {
    const { open, reveal } = this.lesson.tasks[this.shown] ?? {};
    if (open !== undefined && reveal !== undefined) revealText(this.files.pathOf(open), reveal);
  }

  /** The text of one of the learner's files, if an editor has opened it. */
  readonly typedText = (name: string): string | undefined => {
    const wanted = String(host.uriOf(this.files.pathOf(name)));
    return vscode.workspace.textDocuments.find(({ uri }) => String(uri) === wanted)?.getText();
  };

  take(state: LessonState): void {
    const before = this.#state.current;
    const { current } = state;
    this.#followPath();
    this.#state = state;
    this.drill?.take(state);
    this.#hint?.take(state);
    if (current > before && state.tasks.at(-1)?.status === 'done')
      void this.milestone?.folder.notePass(this.milestone.state.number);
    // The page stays at a finished task if it has something to explain. The pass is announced at once.
    const { explanation = '', question } = this.lesson.tasks[before] ?? {};
    const hasOutcome = explanation !== '' || question !== undefined || (state.tasks[before]?.trace.length ?? 0) > 0;
    const isRead = this.#shown === before && !hasOutcome && state.tasks[before]?.status === 'done';
    if (current > before && !this.#isBusy) this.#notice = '';
    if (current < before || (current > before && (isRead || current >= this.taskCount))) this.#showCurrent();
    this.#parts.onChange();
  }

  /** Shows a notice at the top of the page, until the learner's next action. */
  tell(notice: string): void {
    this.#notice = notice;
    this.#parts.onChange();
  }

  async act(action: LessonAction): Promise<void> {
    if (action.type === 'lookAtFiles') return this.milestone?.look();
    if (action.type === 'opened') return this.#noteHelp(action.hint);
    if (action.type === 'drawGoal') return this.#drawGoal(this.shown);
    if (this.#isBusy) return;
    const isSlow = ['answer', 'skip', 'undo', 'whatIf'].includes(action.type);
    this.#isBusy = isSlow;
    this.#notice = '';
    this.#missingFile = undefined;
    if (isSlow) this.#parts.onChange();
    try {
      await this.#act(action);
    } catch (error) {
      this.#notice = textOf(error);
    }
    if (isSlow) this.#isBusy = false;
    this.#parts.onChange();
  }

  dispose(): void {
    this.milestone?.dispose();
    this.#hint?.stop();
    this.drill?.stopClock();
    this.#subscriptions.dispose();
  }

  async #act(action: Exclude<LessonAction, { type: 'opened' | 'drawGoal' | 'lookAtFiles' }>): Promise<unknown> {
    const { lab, clusterView } = this.#parts.services;
    const { files, services } = this.#parts;
    switch (action.type) {
      case 'showTask':
        clusterView.showLive();
        this.#includesOptional ||= this.isOver && this.lesson.tasks[action.task]?.isOptional === true;
        return this.#show(Math.min(action.task, this.lesson.tasks.length - (this.isOver ? 0 : 1)));
      case 'answer':
        if (this.#shown !== this.#state.current) this.#show(this.#state.current);
        clusterView.showLive();
        await saveFiles(files.folder);
        return lab.call('answerQuestion', { choice: action.choice, files: await files.read() });
      case 'run':
        clusterView.showLive();
        await saveFiles(files.folder);
        return services.layout().run(action.script, host.uriOf(files.folder));
      case 'whatIf':
        await saveFiles(files.folder);
        return (this.#whatIf = await lab.call('whatIf', { script: action.script, files: await files.read() }));
      case 'openFile':
        return this.#openFile(action.file, { preserveFocus: false });
      case 'applyFile':
        await saveFiles(files.folder);
        if (await this.#reportIfMissing(action.file)) return;
        return vscode.commands.executeCommand('kubelab.applyFile', host.uriOf(files.pathOf(action.file)));
      case 'openReplaced':
        return compareWithCopy(services, files.copyOf(action.file), files.pathOf(action.file));
      case 'showStep': {
        const step = this.state.tasks[action.task]?.trace[action.step];
        return step && clusterView.showStep(step);
      }
      case 'skip':
        return this.drill === undefined && !this.isOver && this.#skip();
      case 'milestone':
        return (this.#notice = (await this.milestone?.act(action)) ?? '');
      case 'undo':
        return this.#undo();
      case 'showHint':
        return this.#showHint();
      case 'buyHint':
        return this.drill?.buyHint();
      case 'giveUp':
        this.drill?.end('given up');
        return this.#revealCauses();
    }
  }

  /** A lesson that has passed stays passed when the learner changes to an exam path. */
  #followPath(): void {
    if (this.#state.current < this.taskCount) this.#includesOptional ||= this.#parts.requiresOptional();
  }

  /** Without `hint`, the learner has opened the solution. */
  #noteHelp(hint: number | undefined): void {
    const hints = [...new Set([...this.attempt.hints, `${this.#state.current}/${hint}`])];
    const solutions = [...new Set([...(this.attempt.solutions ?? []), this.#state.current])];
    this.attempt = { ...this.attempt, ...(hint === undefined ? { usedSolution: true, solutions } : { hints }) };
    this.#parts.onChange();
  }

  async #drawGoal(task: number): Promise<void> {
    if (this.#goals.has(task)) return;
    this.#goals.set(task, undefined);
    this.#goals.set(task, await this.#parts.services.lab.call('goalDiagram', { task }).then(withoutDetails, textOf));
    this.#parts.onChange();
  }

  async #undo(): Promise<void> {
    const { current, loss } = this.#state;
    if (!(await this.#parts.services.lab.call('undoInLesson', null)))
      return void (this.#notice = 'There’s nothing to undo yet.');
    const reopened = this.#state.current < current ? ' This task is open again.' : '';
    const change = loss?.canUndo === true ? 'the change that broke the task' : 'your last change';
    this.#notice = `The cluster is back to where it was before ${change}.${reopened} Your files stay as they are.`;
  }

  #showCurrent(): void {
    const { current } = this.#state;
    this.#show(current < this.taskCount ? current : this.lesson.tasks.length);
  }

  #showHint(): void {
    const { current, tasks } = this.#state;
    const bought = this.drill?.state.hints ?? [];
    const hasHint = !this.isOver && tasks[current]?.hints.some((hint) => !bought.includes(hint)) === true;
    if (this.drill === undefined && this.#shown !== current) this.#showCurrent();
    const isAsking =
      !this.isOver && this.lesson.tasks[current]?.question !== undefined && tasks[current]?.answer === undefined;
    if (isAsking && this.drill === undefined)
      this.#notice = 'Please answer the question first. Just guess if you’re not sure, because it costs no points.';
    else if (!hasHint) this.#notice = 'That was the last hint for now.';
    else if (this.drill === undefined) this.#hintRequests += 1;
    else this.drill.buyHint();
  }

  /** The cluster knows only whether the goals are met. It may end meanwhile. */
  #revealCauses(): void {
    void this.#parts.services.lab.call('endDrill', null).catch(() => undefined);
  }

  async #skip(): Promise<void> {
    const { files, services } = this.#parts;
    await saveFiles(files.folder);
    this.#noteHelp(undefined);
    this.#isSkipping = true;
    if (this.milestone)
      return this.tell(await this.milestone.skip(this.#state.current).finally(() => (this.#isSkipping = false)));
    const skipped = await services.lab.call('skipTask', {}).finally(() => (this.#isSkipping = false));
    this.hasOwnObjects = false;
    this.#replaced = await files.write({ ...this.lesson.files, ...skipped.files });
    await reloadFiles(files.folder);
  }

  #show(task: number): void {
    this.#shown = task;
    this.#hintRequests = 0;
    this.#whatIf = undefined;
    this.#missingFile = undefined;
    if (!this.#isBusy) this.#replaced = [];
    const open = this.lesson.tasks[task]?.open;
    const { clusterView } = this.#parts.services;
    // The failed request of the task before would look like a result of the check.
    if (this.milestone && task === this.taskCount - 1 && clusterView.isVisible)
      clusterView.showTab(this.lesson.tasks[task]?.picture === 'cluster' ? 'Architecture' : 'Application');
    const isRenamed = this.milestone?.state.paths.includes(open ?? '') === false;
    if (open !== undefined && !isRenamed && task === this.#state.current)
      void this.#openFile(open, { preserveFocus: true });
  }

  async #openFile(name: string, options: { readonly preserveFocus: boolean }): Promise<void> {
    if (await this.#reportIfMissing(name)) return;
    await showLessonFile(this.#parts.services, this.files.pathOf(name), options);
    if (name === this.lesson.tasks[this.shown]?.open) this.revealLine();
  }

  async #reportIfMissing(name: string): Promise<boolean> {
    if (await host.files.exists(this.files.pathOf(name))) return false;
    this.#missingFile = name;
    this.#parts.onChange();
    return true;
  }

  async #noticeReturnedFile(): Promise<void> {
    const name = this.#missingFile;
    if (name === undefined || !(await host.files.exists(this.files.pathOf(name))) || name !== this.#missingFile) return;
    this.#missingFile = undefined;
    this.#parts.onChange();
  }

  /** It is saved at once, so that the question before a loss outlasts a reload. */
  #noteOwnObjects(): void {
    if (this.hasOwnObjects) return;
    this.hasOwnObjects = true;
    this.#parts.onChange();
  }

  #noteCommand(line: string): void {
    this.commands.push(line);
    if (this.commands.length > maxCommands) this.commands.shift();
    // A notice is about the action before this one.
    if (this.#notice === '' && this.commands.length > 1) return;
    this.#notice = '';
    this.#parts.onChange();
  }
}

function missingFileText({ files, kind, project }: Lesson, name: string): string {
  return project === undefined && Object.hasOwn(files, name)
    ? `The file ${name} is gone. Create it again, or click “Reset ${kind}” to start over with the original files.`
    : `The file ${name} does not exist. Create it first.`;
}
