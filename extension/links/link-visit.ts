// Runs the cluster of a link in place of the user's, which stays saved in its own folder, and leads back to that one.
import { host } from '#host';
import type { Link } from '../../lab-cluster/features/links/link-format.ts';
import { type Activity, type LinkActivity, linkOf, wayBackTo } from '../activity/activity.ts';
import type { Destination } from '../activity/destination.ts';
import { switchText } from '../activity/leaving.ts';
import type { App } from '../app.ts';
import { textOf } from '../lab/errors.ts';
import type { LearnerFiles } from '../lessons/learner-files.ts';
import { vscode } from '../vscode.ts';
import { chooseFate, clearFolder, type FolderFate, freeFolder } from './link-folder.ts';
import { commandsToRun, contentText } from './link-sentences.ts';
import type { LinkScreen } from './link-support.ts';

const LEAVE = 'kubelab.leaveLink';
/** One event can take any time, so counts alone are no limit. */
const LIMIT_MINUTES = 2;

interface Opening<Outcome> {
  /** The cluster is a replay of a learner's work. */
  readonly isCopy?: true;
  readonly files: Link['files'];
  readonly confirm?: () => Promise<boolean>;
  /** Builds the link's cluster in an empty one. */
  readonly open: () => Promise<Outcome>;
  readonly show: (outcome: Outcome, files: LearnerFiles) => Promise<void>;
}

const WAYS_BACK = {
  link: {
    text: '$(link) Leave the link’s cluster',
    tooltip: 'This cluster comes from a link. Click to stop it and return to your own.',
  },
  copy: {
    text: '$(history) Leave the copy',
    tooltip: 'This cluster is a replayed copy. Click to stop it and return to your own.',
  },
};

export class LinkVisit implements vscode.Disposable {
  readonly #app: App;
  readonly #screen: () => LinkScreen;
  readonly #subscriptions: vscode.Disposable;
  /** The answer of `mayLeave`, until the visit ends. */
  #fate: FolderFate | undefined;

  constructor(app: App, screen: () => LinkScreen) {
    this.#app = app;
    this.#screen = screen;
    const item = Object.assign(
      vscode.window.createStatusBarItem('kubelab.linkCluster', vscode.StatusBarAlignment.Left),
      {
        name: 'Kubelab Link',
        command: LEAVE,
      },
    );
    let visited: string | undefined;
    let shown: string | undefined;
    // Stop Cluster and lessons also end a visit. The way back must also show while the link's cluster fails.
    const follow = (): void => {
      const { linkFolder } = app.activities;
      const folder = linkFolder ?? this.#waitingFolder;
      const ended = folder === visited ? undefined : visited;
      visited = folder;
      if (ended !== undefined)
        this.#end(ended).catch((error: unknown) =>
          app.log(`The files from the link stay in ${ended}: ${textOf(error)}`),
        );
      if (linkFolder === shown) return;
      shown = linkFolder;
      // A preview of the earlier files doesn't belong to the cluster that comes next.
      app.drafts.endPreview();
      Object.assign(item, WAYS_BACK[linkOf(app.activities.current)?.isCopy ? 'copy' : 'link']);
      if (linkFolder === undefined || screen().isEmbedded) item.hide();
      else item.show();
    };
    this.#subscriptions = vscode.Disposable.from(
      item,
      vscode.commands.registerCommand(LEAVE, () => this.#leave()),
      app.activities.onChange(follow),
    );
    follow();
  }

  async confirm(link: Link): Promise<boolean> {
    const { lab, keeper, activities } = this.#app;
    if (lab.state === null && this.#screen().isPlayground && this.#waitingFolder === undefined) return true;
    const loss =
      activities.linkFolder === undefined
        ? switchText(activities.current, keeper, 'the link’s cluster')
        : 'It replaces the cluster of the link that is open now. Your changes to that cluster will be lost.';
    const about = `It has ${contentText(Object.keys(link.files), link.commands)}. Everything stays in a simulation and a folder of its own.`;
    const replaced = this.#waitingFolder === undefined ? '' : ' This link replaces the cluster of your last link.';
    const detail =
      (lab.state === null ? about : `${about}\n\n${loss} Any open Kubelab terminals will close.`) + replaced;
    const withCommands = `${detail}\n\n${commandsToRun(link)}`.trimEnd();
    return this.#app.confirm({
      message: 'Open the cluster from this link?',
      detail: withCommands,
      action: 'Open Link',
    });
  }

  /** False if the user cancels. After that, and after an error, the earlier cluster runs again. */
  async enter<Outcome>(opening: Opening<Outcome>): Promise<boolean> {
    const result = await this.#app.activities.go(async (from) => {
      const files = await freeFolder(this.#app, opening.files);
      const before = linkOf(from)?.before ?? wayBackTo(from);
      const to: LinkActivity = { kind: 'link', folder: files.folder, before, ...(opening.isCopy && { isCopy: true }) };
      let outcome: Outcome | undefined;
      const start = async (signal: AbortSignal): Promise<boolean> => {
        // A terminal of the user's own folder must not work with a stranger's objects.
        this.#app.terminals.close();
        outcome = await this.#run(opening, signal);
        if (outcome !== undefined) await files.write(opening.files);
        return outcome !== undefined;
      };
      return {
        to,
        mode: 'start',
        ...(opening.confirm && { confirm: opening.confirm }),
        prepare: () => ({
          start,
          arrange: async (started) => (await started) && outcome !== undefined && opening.show(outcome, files),
          fallback: () => this.#wayBack(before),
        }),
      };
    });
    return result === 'arrived';
  }

  async mayLeave(): Promise<boolean> {
    const { linkFolder } = this.#app.activities;
    if (linkFolder === undefined) return true;
    this.#fate = await chooseFate(linkFolder, this.#screen());
    return this.#fate !== undefined;
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  /** That of a link from which the user has switched away. Its visit goes on. */
  get #waitingFolder(): string | undefined {
    return this.#app.activities.waiting.find((other) => other.kind === 'link')?.folder;
  }

  async #run<Outcome>({ isCopy, open }: Opening<Outcome>, signal: AbortSignal): Promise<Outcome | undefined> {
    const { starter } = this.#app;
    const progress = {
      location: vscode.ProgressLocation.Notification,
      title: isCopy ? 'Replaying the work' : 'Opening the link',
      cancellable: true,
    };
    let timer: ReturnType<typeof setTimeout> | undefined;
    let cancel = (): void => undefined;
    const stopped = new Promise<undefined>((resolve, reject) => {
      cancel = () => resolve(undefined);
      if (signal.aborted) cancel();
      signal.addEventListener('abort', cancel);
      timer = setTimeout(
        () => reject(new Error(`it needs more than ${LIMIT_MINUTES} minutes on this computer`)),
        LIMIT_MINUTES * 60_000,
      );
    });
    try {
      return await vscode.window.withProgress(progress, async (_, token) => {
        token.onCancellationRequested(cancel);
        const hasStarted = await starter.start('link-cluster', { afresh: true });
        return hasStarted ? Promise.race([stopped, open()]) : undefined;
      });
    } finally {
      clearTimeout(timer);
    }
  }

  /** As a newer move, it also cancels a link that is still opening. */
  async #leave(): Promise<void> {
    const { activities } = this.#app;
    const screen = this.#screen();
    await activities.go(async (from) => {
      const link = linkOf(from);
      if (link === undefined || !(await this.mayLeave())) return undefined;
      // The user wants to go on with the files, so they are shown where they now are.
      return this.#fate === 'move' && screen.toPlayground ? screen.toPlayground(from) : this.#wayBack(link.before);
    });
    // If a newer click has cancelled the move, the files may change again.
    this.#fate = undefined;
  }

  async #wayBack(before: Activity): Promise<Destination> {
    const { activities, terminals } = this.#app;
    const way = await activities.wayBack(before);
    const showEarlier = async (): Promise<unknown> => this.#screen().showEarlier?.();
    return {
      ...way,
      prepare() {
        terminals.close();
        return way.prepare === undefined ? { arrange: showEarlier } : way.prepare();
      },
    };
  }

  /** After a command that has not called `mayLeave`, the question about changed files comes now. */
  async #end(folder: string): Promise<void> {
    const screen = this.#screen();
    const answer = this.#fate;
    this.#fate = undefined;
    this.#app.terminals.close(host.uriOf(folder));
    const mode = this.#app.activities.move?.mode;
    if (mode === 'stop' || mode === 'reset') await screen.showEnded?.();
    await clearFolder(folder, answer ?? (await chooseFate(folder, screen)) ?? 'stay');
  }
}
