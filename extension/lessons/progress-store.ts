// Saves the learner's progress for all windows and for Settings Sync, and carries it to another computer as a file.
import { decodeText } from '../../lab-cluster/base/text/file-text.ts';
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { counted, type LessonRecord } from '../../webview/lesson/protocol.ts';
import type { Attempt, Learner } from '../../lab-cluster/features/paths/course-types.ts';
import { saveFile } from '../hand-in/save-file.ts';
import { type AttemptDetails, AttemptStore } from '../home/attempt-store.ts';
import { progressFileText, readProgressFile } from '../home/progress-file.ts';
import { globalKeys, savedLearner, workspaceKeys } from '../home/saved-learner.ts';
import { sharedStorage } from '../host/places.ts';
import { textOf } from '../lab/errors.ts';
import { Emitter } from '../lab/emitter.ts';
import { showInformation, showWarning } from '../notifications.ts';
import { intactRecords, joinedRecord, joinedRecords, noRecord, progressData, type Records, readProgress } from './saved-progress.ts';
import { fittedRecords } from './earlier-progress.ts';
import { projectFolders } from './folder-paths.ts';
import type { ExportedProject } from './milestones/exported-project.ts';
import { exportProjects, importProject } from './milestones/project-transfer.ts';

const progressKey = globalKeys.progress;
const maxFileBytes = 50_000_000;
const clockKey = 'kubelab.course.drillClock';
const filters = { 'Course progress': ['json'] };

export class ProgressStore {
  readonly attempts: AttemptStore;
  readonly #extension: vscode.ExtensionContext;
  readonly #memory: vscode.Memento;
  readonly #workspace: vscode.Memento;
  readonly #changes = new Emitter<void>();

  constructor(extension: vscode.ExtensionContext) {
    this.#extension = extension;
    this.#memory = extension.globalState;
    this.#workspace = extension.workspaceState;
    extension.globalState.setKeysForSync([progressKey]);
    this.attempts = new AttemptStore(this.#memory, host.path.join(sharedStorage(extension), 'attempts'));
    this.attempts.onChange(() => this.#changes.fire());
    void this.#setDamageAside();
    this.readAgain();
  }

  readonly onChange = this.#changes.event;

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
    const warn = (error: unknown): void => void showWarning(`Your result is saved, but its review could not be: ${textOf(error)}`);
    return this.attempts.add([{ attempt, details }]).catch(warn);
  }

  /** Another window may have saved progress. */
  readAgain(): void {
    void this.attempts.readAgain();
    this.#changes.fire();
  }

  /** Without `target`, asks the user for the file. */
  async exportFile(target?: vscode.Uri): Promise<void> {
    const defaultUri = vscode.Uri.joinPath(host.homeFolder(), 'kubelab-progress.json');
    const uri = target ?? (await vscode.window.showSaveDialog({ title: 'Export course progress', defaultUri, filters }));
    if (uri === undefined) return;
    const projects = await exportProjects(this.#extension);
    const whole = new TextEncoder().encode(await this.fileText(projects));
    const fits = projects.length === 0 || whole.length <= maxFileBytes;
    await vscode.workspace.fs.writeFile(uri, fits ? whole : new TextEncoder().encode(await this.fileText([])));
    if (!fits)
      return void showWarning('Your progress is saved without your project, which is too large. Get it under “Your files” in a milestone.');
    const saved = projects.length === 0 ? 'Your progress is saved.' : 'Your progress is saved, with the files of your project.';
    const own = projectFolders(this.#extension).map((folder) => ` The file leaves out your project in ${folder}.`);
    void showInformation(`${saved} On the other computer, run “Kubelab: More Commands… > Import Course Progress”.${own.join('')}`);
  }

  /** An attempt whose review cannot be read keeps its results. */
  async fileText(projects: readonly ExportedProject[] = []): Promise<string> {
    const attempts = await Promise.all(
      this.attempts.all.map(async (attempt) => ({ attempt, details: await this.attempts.details(attempt.id).catch(() => undefined) })),
    );
    return progressFileText({ records: this.records, path: this.learner.path, attempts, projects });
  }

  async importFile(source?: vscode.Uri): Promise<void> {
    const uri = source ?? (await vscode.window.showOpenDialog({ title: 'Import course progress', filters }))?.[0];
    if (uri === undefined) return;
    const isTooLarge = (await vscode.workspace.fs.stat(uri)).size > maxFileBytes;
    if (isTooLarge) throw new Error('The file was not imported, because it is larger than 50 MB.');
    const imported = readProgressFile(decodeText(await vscode.workspace.fs.readFile(uri)), host.platform);
    if (typeof imported === 'string') throw new Error(`The file was not imported, because ${imported}.`);
    const { records, path, attempts, projects } = imported;
    const fitted = fittedRecords(records, () => attempts.map(({ attempt }) => attempt));
    this.#save(joinedRecords(this.records, fitted));
    if (path !== undefined && this.learner.path === undefined) this.choosePath(path);
    await this.attempts.add(attempts);
    const more = attempts.length === 0 ? '' : `, with ${counted(attempts.length, 'attempt')}`;
    const sentences = [`The progress in ${counted(records.size, 'lesson')} was added to yours${more}.`];
    for (const project of projects) sentences.push(await importProject(this.#extension, project));
    void showInformation(sentences.join(' '));
  }

  async #setDamageAside(): Promise<void> {
    const saved = this.#memory.get(progressKey);
    const problem = saved === undefined ? undefined : readProgress(saved);
    if (typeof problem !== 'string') return;
    void this.#memory.update(`${progressKey}.damaged`, saved);
    const choice = await showWarning(`Some of your saved progress could not be read, because ${problem}.`, 'Export the Original');
    if (choice !== undefined) await saveFile('damaged progress', { name: 'Course progress', extension: 'json' }, JSON.stringify(saved));
  }

  #save(records: Records): void {
    void this.#setDamageAside();
    this.#set(this.#memory, progressKey, progressData(records));
  }

  #set(memory: vscode.Memento, key: string, value: unknown): void {
    if (JSON.stringify(memory.get(key)) === JSON.stringify(value)) return;
    void memory.update(key, value);
    this.#changes.fire();
  }
}
