// Chooses the folder in which the worker keeps the cluster, and tells the user what cannot be kept.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { workspaceStorage } from '../host/places.ts';
import type { LabMethods, LabOptions } from '../../lab-cluster/host/protocol.ts';
import { showInformation, showWarning } from '../notifications.ts';
import type { LabClient } from './lab-client.ts';
import { askAboutUnreadable } from './unreadable-work.ts';

/** The folder of a saved cluster. Each kind has its own, so that a lesson or a link never replaces the user's. */
export type Shelf =
  'cluster' | 'lesson-cluster' | 'project-cluster' | 'example-cluster' | 'rehearsal-cluster' | 'link-cluster';

export interface OpenOptions {
  /** Discards the saved cluster. */
  readonly afresh: boolean;
  /** The window knows of a saved cluster, so the user is told if it is missing. */
  readonly isExpected?: boolean;
}

type KeepResult = LabMethods['keep']['result'];

const saidKey = 'kubelab.saidNotKept';
const NOT_KEPT = 'Your cluster was kept. Containers have lost their memory.';
const windowKey = 'kubelab.window';
/**
 * After a reload, the earlier extension host may still hold the folder: a desktop VS Code gives it up to 6 s to stop.
 */
export const waitForLock = { attempts: 35, everyMs: 200 };

export class ClusterKeeper implements vscode.Disposable {
  readonly #lab: LabClient;
  readonly #memory: vscode.Memento;
  readonly #storage: string;
  readonly #log: (line: string) => void;
  readonly #subscription: { dispose(): void };
  /** Windows that share a storage folder have the numbers 1, 2 … and a cluster each. */
  #window: number;
  #isKept = false;
  /** Whether the cluster that is starting continues a saved one. */
  #isContinued = false;

  constructor(lab: LabClient, context: vscode.ExtensionContext, log: (line: string) => void) {
    this.#lab = lab;
    this.#memory = context.workspaceState;
    this.#storage = workspaceStorage(context);
    this.#log = log;
    this.#window = this.#memory.get(windowKey, 1);
    this.#subscription = vscode.Disposable.from(
      lab.onSaving(({ works, text }) => void this.#reportSaving(works, text)),
      lab.onNewCluster(() => this.#reportRestart()),
    );
  }

  /** Whether the running cluster is saved in its folder. */
  get isKept(): boolean {
    return this.#isKept;
  }

  hasOwnCluster(): Promise<boolean> {
    return host.hasSavedCluster(this.#folder('cluster', this.#window));
  }

  /**
   * Call this with a new worker, before its cluster starts. Returns the options of the saved cluster, if the start
   * continues one.
   */
  async open(shelf: Shelf, { afresh, isExpected }: OpenOptions): Promise<LabOptions | undefined> {
    const window = this.#window;
    let result = await this.#lock(shelf, { afresh });
    while (result.outcome === 'unreadable') {
      const choice = await askAboutUnreadable('Your saved cluster', result.problem);
      if (choice === undefined) break;
      result = await this.#lock(shelf, { afresh, discardsUnreadable: choice === 'discard' });
    }
    this.#isKept = result.outcome === 'kept';
    // A new start of the lesson would also reset the learner's files. So the lesson waits for the next attempt to read
    // it.
    const isOfLesson = shelf === 'lesson-cluster' || shelf === 'project-cluster';
    if (result.outcome === 'unreadable' && result.options === undefined && isOfLesson)
      throw new Error(`The lesson’s saved cluster could not be read: ${result.problem}.`);
    if (result.outcome === 'off') return undefined;
    if (result.outcome === 'unreadable') {
      void this.#offerSession(
        result.options === undefined ? 'is a new one' : 'has only the readable part of your saved one',
      );
      return result.options;
    }
    if (result.outcome !== 'kept') {
      const advice = result.outcome === 'newer' ? ', or move the file away. It stays unchanged' : '';
      void this.#warn(
        `This cluster is not saved, and will be lost when the window closes: ${result.problem}${advice}.`,
      );
      return undefined;
    }
    if (result.pastProblem !== undefined) void this.#warn(result.pastProblem);
    if (result.damagedFile !== undefined) void this.#reportDamage(result.damagedFile, result.options !== undefined);
    // VS Code gives a window another storage folder while an earlier extension host of the workspace still runs.
    else if (isExpected && result.options === undefined && result.pastProblem === undefined && window === this.#window)
      void this.#warn(`A new cluster starts, because ${this.#whyNoneIsSaved}`);
    this.#isContinued = result.options !== undefined;
    return result.options;
  }

  dispose(): void {
    this.#subscription.dispose();
  }

  get #whyNoneIsSaved(): string {
    if (!host.hasPorts) return 'this browser has no saved one. The tab may have closed while its cluster was starting.';
    return `${this.#storage} has no saved one. Another window of this workspace may be using it.`;
  }

  #reportRestart(): void {
    const hasRestarted = this.#isContinued && this.#lab.state?.past?.restart !== undefined;
    this.#isContinued = false;
    if (!hasRestarted || this.#memory.get(saidKey) === true) return;
    void this.#memory.update(saidKey, true);
    this.#log(NOT_KEPT);
    vscode.window.setStatusBarMessage(`$(info) ${NOT_KEPT}`, 20_000);
  }

  #folder(shelf: string, window: number): string {
    return host.path.join(this.#storage, window === 1 ? shelf : `${shelf}-${window}`);
  }

  async #lock(shelf: string, how: Omit<LabMethods['keep']['params'], 'dir' | 'holder'>): Promise<KeepResult> {
    const keep = (window: number): Promise<KeepResult> =>
      this.#lab.call('keep', { dir: this.#folder(shelf, window), holder: 'window', ...how });
    let result = await keep(this.#window);
    for (let attempt = 0; result.outcome === 'held' && attempt < waitForLock.attempts; attempt++) {
      await new Promise((resolve) => setTimeout(resolve, waitForLock.everyMs));
      result = await keep(this.#window);
    }
    const wanted = this.#window;
    for (let window = wanted + 1; result.outcome === 'held'; window++) {
      result = await keep(window);
      this.#window = window;
    }
    if (this.#window === wanted) return result;
    // Windows without a folder share their storage folder, but each has a memory of its own.
    if (vscode.workspace.workspaceFolders === undefined) void this.#memory.update(windowKey, this.#window);
    const text = `Another window is using the saved cluster. This window has a separate one, in ${this.#folder(shelf, this.#window)}.`;
    this.#log(text);
    void showInformation(text);
    return result;
  }

  async #offerSession(origin: string): Promise<void> {
    const choice = await this.#warn(
      `This cluster ${origin}, and will be lost when the window closes.`,
      'Save Session to a File',
    );
    if (choice !== undefined) await vscode.commands.executeCommand('kubelab.saveSession');
  }

  async #reportDamage(file: string, isContinued: boolean): Promise<void> {
    const outcome = isContinued
      ? 'The cluster continues with what was saved before the damage.'
      : 'A new cluster starts.';
    const choice = await this.#warn(
      `The file of the saved cluster is damaged, and is kept as ${file}. ${outcome}`,
      'Open File',
    );
    if (choice !== undefined) await vscode.commands.executeCommand('vscode.open', host.uriOf(file));
  }

  async #reportSaving(works: boolean, text: string): Promise<void> {
    const sentence = `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
    if (works) {
      this.#log(sentence);
      return void showInformation(sentence);
    }
    if ((await this.#warn(sentence, 'Continue Without Saving')) === undefined || !this.#lab.isRunning) return;
    this.#isKept = false;
    await this.#lab.call('unkeep', null).catch(() => undefined);
  }

  async #warn(text: string, ...choices: readonly string[]): Promise<string | undefined> {
    this.#log(text);
    return showWarning(text, ...choices);
  }
}
