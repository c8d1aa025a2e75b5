// Saves the learner's progress for all windows and for Settings Sync, and carries it to another computer as a file.
import { decodeText } from '../../lab-cluster/base/text/file-text.ts';
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { counted, type LessonRecord } from '../../webview/lesson/protocol.ts';
import { Emitter } from '../lab/emitter.ts';
import { showInformation } from '../notifications.ts';
import { joinedRecord, joinedRecords, noRecord, progressData, type Records, readProgress } from './saved-progress.ts';

/** A later format needs another key, because Settings Sync also brings the value to older versions. */
const progressKey = 'kubelab.course.progress.v1';
const clockKey = 'kubelab.course.drillClock';
const filters = { 'Course progress': ['json'] };

export class ProgressStore {
  readonly #memory: vscode.ExtensionContext['globalState'];
  readonly #changes = new Emitter<void>();

  constructor(memory: vscode.ExtensionContext['globalState']) {
    this.#memory = memory;
    memory.setKeysForSync([progressKey]);
  }

  readonly onChange = this.#changes.event;

  /** Reads the saved value each time, because another window may have changed it. */
  get records(): Records {
    const records = readProgress(this.#memory.get(progressKey));
    return typeof records === 'string' ? new Map() : records;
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

  /** Without `target`, asks the user for the file. */
  async exportFile(target?: vscode.Uri): Promise<void> {
    const defaultUri = vscode.Uri.joinPath(host.homeFolder(), 'kubelab-progress.json');
    const uri = target ?? (await vscode.window.showSaveDialog({ title: 'Export course progress', defaultUri, filters }));
    if (uri === undefined) return;
    await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(`${JSON.stringify(progressData(this.records), undefined, 2)}\n`));
    void showInformation('Your progress is saved. On the other computer, run “Kubelab: Lessons and Teaching… > Import Course Progress”.');
  }

  async importFile(source?: vscode.Uri): Promise<void> {
    const uri = source ?? (await vscode.window.showOpenDialog({ title: 'Import course progress', filters }))?.[0];
    if (uri === undefined) return;
    const imported = readProgress(parsed(decodeText(await vscode.workspace.fs.readFile(uri))));
    if (typeof imported === 'string') throw new Error(`The file was not imported, because ${imported}.`);
    this.#save(joinedRecords(this.records, imported));
    void showInformation(`The progress in ${counted(imported.size, 'lesson')} was added to yours.`);
  }

  #save(records: Records): void {
    void this.#memory.update(progressKey, progressData(records));
    this.#changes.fire();
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
