// Saves the learner's progress for all windows and for Settings Sync.
import type * as vscode from 'vscode';
import { host } from '#host';
import type { LessonRecord } from '../../webview/lesson/protocol.ts';
import type { Attempt, Learner } from '../../lab-cluster/features/paths/course-types.ts';
import { saveFile } from '../hand-in/save-file.ts';
import { type AttemptDetails, AttemptStore } from '../home/attempt-store.ts';
import { globalKeys, savedLearner, workspaceKeys } from '../home/saved-learner.ts';
import { sharedStorage } from '../host/places.ts';
import { textOf } from '../lab/errors.ts';
import { Emitter } from '../lab/emitter.ts';
import { showWarning } from '../notifications.ts';
import {
  intactRecords,
  joinedRecord,
  joinedRecords,
  noRecord,
  progressData,
  type Records,
  readProgress,
} from './saved-progress.ts';
import { fittedRecords } from '../../lab-cluster/migrations/moved-tasks.ts';
import type { ProgressFile } from './transfer/progress-file.ts';

const progressKey = globalKeys.progress;
const clockKey = 'kubelab.course.drillClock';

export class ProgressStore {
  readonly attempts: AttemptStore;
  readonly #memory: vscode.Memento;
  readonly #workspace: vscode.Memento;
  readonly #changes = new Emitter<void>();
  readonly #saves = new Emitter<void>();

  constructor(extension: vscode.ExtensionContext) {
    this.#memory = extension.globalState;
    this.#workspace = extension.workspaceState;
    extension.globalState.setKeysForSync([progressKey]);
    this.attempts = new AttemptStore(this.#memory, host.path.join(sharedStorage(extension), 'attempts'));
    this.attempts.onChange(() => this.#changes.fire());
    void this.#setDamageAside();
    this.readAgain();
  }

  readonly onChange = this.#changes.event;
  /** Fires only when this window has changed something that all windows share. */
  readonly onSave = this.#saves.event;

  /** Reads the saved value each time, because another window may have changed it. */
  get records(): Records {
    return fittedRecords(intactRecords(this.#memory.get(progressKey)), () => this.attempts.all);
  }

  get learner(): Learner {
    return savedLearner(this.#memory, this.#workspace);
  }

  /** Whether drills start with their clock. */
  get hasClock(): boolean {
    return this.#memory.get(clockKey) === true;
  }

  set hasClock(isOn: boolean) {
    void this.#memory.update(clockKey, isOn);
  }

  of(id: string): LessonRecord {
    return this.records.get(id) ?? noRecord;
  }

  note(id: string, record: LessonRecord): void {
    const known = this.of(id);
    const joined = joinedRecord(known, record);
    if (JSON.stringify(joined) !== JSON.stringify(known)) this.#save(new Map(this.records).set(id, joined));
  }

  /** Another window may have reset the lesson meanwhile, or got further. The lesson continues at the later task. */
  noteOnLeaving(id: string, record: LessonRecord): void {
    this.note(id, { ...record, task: Math.max(record.task, this.of(id).task) });
  }

  noteClass(hasClass: boolean): void {
    this.#set(this.#memory, globalKeys.hasClass, hasClass);
  }

  choosePath(name: string): void {
    this.#set(this.#memory, globalKeys.path, name);
  }

  /** Without `task`, the step has ended. */
  noteStopped(step: string, task: number | undefined): void {
    if (task !== undefined) this.#set(this.#workspace, workspaceKeys.stopped, { step, task });
    else if (this.learner.stopped?.step === step) this.#set(this.#workspace, workspaceKeys.stopped, undefined);
  }

  noteRunningExam(exam: Learner['runningExam']): void {
    this.#set(this.#workspace, workspaceKeys.runningExam, exam);
  }

  remember(attempt: Attempt, details: AttemptDetails): Promise<void> {
    const warn = (error: unknown): void =>
      void showWarning(`Your result is saved, but its review could not be: ${textOf(error)}`);
    return this.attempts.add([{ attempt, details }]).catch(warn);
  }

  /** Another window may have saved progress. */
  readAgain(): void {
    void this.attempts.readAgain();
    this.#changes.fire();
  }

  /** Adds the progress of another computer. The learner's choices on this one stay. */
  async join({ records, path, hasClass, attempts }: ProgressFile): Promise<void> {
    const fitted = fittedRecords(records, () => attempts.map(({ attempt }) => attempt));
    this.#save(joinedRecords(this.records, fitted));
    if (path !== undefined && this.learner.path === undefined) this.choosePath(path);
    if (hasClass && this.#memory.get(globalKeys.hasClass) === undefined) this.noteClass(true);
    await this.attempts.join(attempts);
  }

  async #setDamageAside(): Promise<void> {
    const saved = this.#memory.get(progressKey);
    const problem = saved === undefined ? undefined : readProgress(saved);
    if (typeof problem !== 'string') return;
    void this.#memory.update(`${progressKey}.damaged`, saved);
    const choice = await showWarning(
      `Some of your saved progress could not be read, because ${problem}.`,
      'Export the Original',
    );
    if (choice !== undefined)
      await saveFile('damaged progress', { name: 'Course progress', extension: 'json' }, JSON.stringify(saved));
  }

  #save(records: Records): void {
    void this.#setDamageAside();
    this.#set(this.#memory, progressKey, progressData(records));
  }

  #set(memory: vscode.Memento, key: string, value: unknown): void {
    if (JSON.stringify(memory.get(key)) === JSON.stringify(value)) return;
    void memory.update(key, value);
    if (memory === this.#memory) this.#saves.fire();
    this.#changes.fire();
  }
}
