// Creates the parts of the course that let work leave this computer: hand-ins, the class page, progress files and the
// backup.
import { host } from '#host';
import { throttle } from '../lab/throttle.ts';
import { documentsIn } from '../lessons/open-files.ts';
import { ProgressBackup } from '../lessons/transfer/progress-backup.ts';
import { ProgressTransfer } from '../lessons/transfer/progress-transfer.ts';
import { vscode } from '../vscode.ts';
import { ClassPage } from './class-page.ts';
import { type HandInParts, HandIns } from './hand-ins.ts';

const KEEP_EVERY_MS = 1000;

export class Homework implements vscode.Disposable {
  readonly handIns: HandIns;
  readonly transfer: ProgressTransfer;
  readonly #subscriptions: vscode.Disposable;

  constructor(parts: HandInParts) {
    this.handIns = new HandIns(parts);
    const transferParts = { ...parts, handIns: this.handIns };
    this.transfer = new ProgressTransfer(transferParts);
    // A browser has no folder that outlasts its storage.
    const backups = host.ownProject === undefined ? [] : [new ProgressBackup(transferParts, this.transfer)];
    this.#subscriptions = vscode.Disposable.from(
      this.handIns,
      this.transfer,
      ...backups,
      new ClassPage(parts),
      this.#keepWork(parts),
    );
  }

  /** The window may close at any time, so the work is kept after each command, Apply and saved file. */
  #keepWork({ services, running }: HandInParts): vscode.Disposable {
    const keepSoon = throttle(KEEP_EVERY_MS, () => this.handIns.keepRunning());
    const isOfLesson = (document: vscode.TextDocument): boolean => {
      const folder = running()?.files.folder;
      return folder !== undefined && documentsIn(folder).includes(document);
    };
    return vscode.Disposable.from(
      keepSoon,
      services.terminals.onLine(keepSoon),
      services.sentManifests.event(keepSoon),
      vscode.workspace.onDidSaveTextDocument((document) => isOfLesson(document) && keepSoon()),
    );
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }
}
