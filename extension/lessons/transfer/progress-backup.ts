// Keeps a progress file in the learner's projects folder, because an uninstall deletes the extension's storage. Home
// offers it afterwards. Each installation has a file of its own, so a new one never overwrites what it should restore.
import { host } from '#host';
import { utf8Length } from '../../../lab-cluster/base/text/utf8.ts';
import { globalStorage } from '../../host/places.ts';
import { textOf } from '../../lab/errors.ts';
import { throttle } from '../../lab/throttle.ts';
import { showWarning } from '../../notifications.ts';
import { vscode } from '../../vscode.ts';
import { readJson } from '../milestones/project-folder.ts';
import { projectsFolder } from '../milestones/project-place.ts';
import { collectProgress } from './collect-progress.ts';
import { joinedWithBackup } from './joined-progress.ts';
import { type ProgressFile, progressFileText, readProgressFile } from './progress-file.ts';
import { MAX_FILE_BYTES, type ProgressTransfer } from './progress-transfer.ts';
import type { TransferParts } from './transfer-parts.ts';

const idKey = 'kubelab.course.installation';
const FILE_NAME = /^progress-[\da-f]{8}\.json$/;
const SAVE_EVERY_MS = 1000;
/** The work changes with each command, and a backup reads and writes all of it. */
const SAVE_WORK_EVERY_MS = 10_000;

export class ProgressBackup implements vscode.Disposable {
  readonly #parts: TransferParts;
  readonly #transfer: ProgressTransfer;
  readonly #id: Promise<string>;
  readonly #subscriptions: vscode.Disposable;
  #saving: Promise<void> = Promise.resolve();
  /**
   * It saves parsing the file again. Other windows write that file too, so it counts only while the text is the same.
   */
  #written: { readonly text: string; readonly content: ProgressFile } | undefined;
  #hasWarned = false;
  #isDisposed = false;

  constructor(parts: TransferParts, transfer: ProgressTransfer) {
    const { services, progress, handIns, home } = parts;
    const save = throttle(SAVE_EVERY_MS, () => {
      this.#saving = this.#saving.then(() => this.#save());
    });
    const saveWork = throttle(SAVE_WORK_EVERY_MS, save);
    this.#parts = parts;
    this.#transfer = transfer;
    this.#id = this.#identify();
    this.#subscriptions = vscode.Disposable.from(
      save,
      saveWork,
      progress.onSave(save),
      progress.attempts.onSave(save),
      handIns.works.onSave(saveWork),
      home.panel.onMessage((message) => {
        if (message.type === 'backup')
          this.#answer(message.choice).catch((error: unknown) => home.post({ notice: textOf(error) }));
      }),
    );
    this.#offer().catch((error: unknown) =>
      services.log(`Kubelab could not look for a backup of your progress: ${textOf(error)}`),
    );
    // The last window may have closed before it could save.
    save();
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#subscriptions.dispose();
  }

  /**
   * VS Code can lose the saved state and the storage folder separately. After either, this counts as a new
   * installation.
   */
  async #identify(): Promise<string> {
    const { globalState } = this.#parts.services.extension;
    const known = globalState.get<string>(idKey);
    if (known !== undefined && (await host.files.exists(this.#answersFile(known)))) return known;
    const id = host.randomId().slice(0, 8);
    await host.files.writeText(this.#answersFile(id), '[]');
    void globalState.update(idKey, id);
    return id;
  }

  async #save(): Promise<void> {
    const { progress, handIns } = this.#parts;
    if (
      this.#isDisposed ||
      (progress.records.size === 0 && progress.attempts.all.length === 0 && handIns.works.isEmpty)
    )
      return;
    try {
      await this.#write((await collectProgress(this.#parts)).file);
    } catch (error) {
      if (this.#hasWarned || this.#isDisposed) return;
      this.#hasWarned = true;
      const advice = 'Check the setting kubelab.projectsFolder, or save a copy on Home before you uninstall.';
      void showWarning(
        `Your progress could not be backed up in your projects folder: ${textOf(error).replace(/\.$/, '')}. ${advice}`,
      );
    }
  }

  /**
   * The new backup has all that the last one had, or that one stays under another name. Rejects if the disk can't be
   * read now.
   */
  async #write(present: ProgressFile): Promise<void> {
    const file = host.path.join(projectsFolder(), fileNameOf(await this.#id));
    const lastText = (await host.files.exists(file)) ? await host.files.readSource(file) : '';
    const last = lastText === this.#written?.text ? this.#written.content : readProgressFile(lastText);
    const joined = typeof last === 'string' ? undefined : withText(joinedWithBackup(present, last));
    // A larger file could not be restored.
    const next = joined !== undefined && utf8Length(joined.text) <= MAX_FILE_BYTES ? joined : withText(present);
    if (next.text !== lastText) {
      if (next !== joined && lastText !== '') await this.#setAside(lastText);
      await host.files.writePrivate(file, next.text);
    }
    this.#written = next;
  }

  /** Home doesn't offer this copy, because it is this installation's own. */
  async #setAside(text: string): Promise<void> {
    const name = fileNameOf(host.randomId().slice(0, 8));
    await this.#noteAnswer(name);
    await host.files.writePrivate(host.path.join(projectsFolder(), name), text);
  }

  async #offer(): Promise<void> {
    const isFound = (await this.#unanswered()).length > 0;
    this.#parts.home.post({ backupFolder: isFound ? projectsFolder() : null });
  }

  /** A damaged backup must not keep the learner from the others. It stays on offer, until they decline it. */
  async #answer(choice: 'restore' | 'decline'): Promise<void> {
    const problems: string[] = [];
    for (const name of await this.#unanswered()) {
      const file = host.path.join(projectsFolder(), name);
      try {
        if (choice === 'restore') await this.#transfer.importFile(host.uriOf(file));
        await this.#noteAnswer(name);
      } catch (error) {
        problems.push(`${file}: ${textOf(error)}`);
      }
    }
    this.#parts.home.post({ notice: problems.join(' ') || null });
    await this.#offer();
  }

  /** The names of other installations' files that the learner has neither restored nor declined. */
  async #unanswered(): Promise<readonly string[]> {
    const known = [fileNameOf(await this.#id), ...(await this.#answered())];
    const entries = (await host.files.exists(projectsFolder())) ? await host.files.list(projectsFolder()) : [];
    return entries.flatMap(({ name, type }) =>
      type === 'file' && FILE_NAME.test(name) && !known.includes(name) ? name : [],
    );
  }

  async #noteAnswer(name: string): Promise<void> {
    await host.files.writeText(this.#answersFile(await this.#id), JSON.stringify([...(await this.#answered()), name]));
  }

  async #answered(): Promise<readonly string[]> {
    const names = await readJson<readonly string[]>(this.#answersFile(await this.#id));
    return Array.isArray(names) ? names : [];
  }

  #answersFile(id: string): string {
    return host.path.join(globalStorage(this.#parts.services.extension), 'answered-backups', `${id}.json`);
  }
}

function withText(content: ProgressFile): { readonly text: string; readonly content: ProgressFile } {
  return { text: progressFileText(content), content };
}

function fileNameOf(id: string): string {
  return `progress-${id}.json`;
}
