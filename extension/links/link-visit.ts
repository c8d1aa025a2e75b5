// Runs the cluster of a link in place of the user's, which stays saved in its own folder, and leads back to that one.
import { host } from '#host';
import type { Link } from '../../lab-cluster/features/links/link-format.ts';
import type { App } from '../app.ts';
import { textOf } from '../lab/errors.ts';
import { vscode } from '../vscode.ts';
import { chooseFate, clearFolder, type FolderFate } from './link-folder.ts';
import { contentText } from './link-sentences.ts';
import type { LinkScreen } from './link-support.ts';

const LEAVE = 'kubelab.leaveLink';
/** One event can take any time, so counts alone are no limit. */
const LIMIT_MINUTES = 2;

/** `isCopy`: the cluster is a replay of a learner's work. */
interface Opening<Outcome> {
  readonly isCopy?: true;
  readonly open: () => Promise<Outcome>;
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
  /** Defined while a link opens. */
  #cancel: (() => void) | undefined;
  /** The answer of `mayLeave`, until the visit ends. */
  #fate: FolderFate | undefined;
  #isLeaving = false;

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
      const { linkFolder } = app.keeper;
      const folder = linkFolder ?? this.#waitingFolder;
      const ended = folder === visited ? undefined : visited;
      visited = folder;
      if (ended !== undefined)
        this.#end(ended).catch((error: unknown) =>
          app.log(`The files from the link stay in ${ended}: ${textOf(error)}`),
        );
      if (linkFolder === shown) return;
      shown = linkFolder;
      Object.assign(item, WAYS_BACK[app.keeper.running?.link?.isCopy === true ? 'copy' : 'link']);
      if (linkFolder === undefined || screen().isEmbedded) item.hide();
      else item.show();
    };
    this.#subscriptions = vscode.Disposable.from(
      item,
      vscode.commands.registerCommand(LEAVE, async () => {
        if (this.#cancel !== undefined) this.#cancel();
        else if (await this.mayLeave()) await this.#leave();
      }),
      app.lab.onState(follow),
    );
    follow();
  }

  async confirm(link: Link): Promise<boolean> {
    const { lab, keeper } = this.#app;
    // A cluster that continues after a reload knows only then whether it is saved.
    if (keeper.running !== undefined) await this.#app.ensureCluster();
    if (lab.state === null && this.#screen().isPlayground && this.#waitingFolder === undefined) return true;
    const loss =
      keeper.linkFolder === undefined
        ? keeper.switchText('the link’s cluster')
        : 'It replaces the cluster of the link that is open now, with your changes to that cluster.';
    const about = `It has ${contentText(Object.keys(link.files), link.commands)}. They stay in a simulation and a folder of their own.`;
    const replaced = this.#waitingFolder === undefined ? '' : ' This link replaces the cluster of your last link.';
    const detail =
      (lab.state === null ? about : `${about}\n\n${loss} Any open Kubelab terminals will close.`) + replaced;
    return this.#app.confirm({ message: 'Open the cluster from this link?', detail, action: 'Open Link' });
  }

  /** Undefined if the user cancels. After that, and after an error, the earlier cluster runs again. */
  async enter<Outcome>(
    folder: string,
    opening: Opening<Outcome>,
    writeFiles: () => Promise<unknown>,
  ): Promise<Outcome | undefined> {
    const { keeper, starter, terminals } = this.#app;
    const { running } = keeper;
    // The cluster of a rehearsal is not kept, so the way back leads to what waits behind it.
    const own = running?.shelf === 'rehearsal-cluster' ? keeper.beforeRehearsal : running;
    const before = running?.link === undefined ? own : running.link.before;
    const link = { folder, before, ...(opening.isCopy && { isCopy: opening.isCopy }) };
    // The cluster stops first, because a running exam task opens its terminal again, which starts a cluster.
    const stopped = starter.stop({ shelf: 'link-cluster', link: { ...link, isOpening: true } });
    // A terminal of the user's own folder must not work with a stranger's objects.
    terminals.close();
    await stopped;
    try {
      const outcome = await this.#run(opening);
      await (outcome === undefined ? this.#leave() : writeFiles());
      if (keeper.linkFolder === folder) keeper.running = { shelf: 'link-cluster', link };
      return outcome;
    } catch (error) {
      await this.#leave();
      throw error;
    }
  }

  async mayLeave(): Promise<boolean> {
    const { linkFolder } = this.#app.keeper;
    if (linkFolder === undefined) return true;
    const fate = await chooseFate(linkFolder, this.#screen());
    if (this.#app.keeper.linkFolder === linkFolder) this.#fate = fate;
    return fate !== undefined;
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  /** That of a link from which the user has switched away. Its visit goes on. */
  get #waitingFolder(): string | undefined {
    return this.#app.keeper.waiting.find(({ link }) => link !== undefined)?.link?.folder;
  }

  async #run<Outcome>({ isCopy, open }: Opening<Outcome>): Promise<Outcome | undefined> {
    const { starter } = this.#app;
    const progress = {
      location: vscode.ProgressLocation.Notification,
      title: isCopy ? 'Replaying the work' : 'Opening the link',
      cancellable: true,
    };
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stopped = new Promise<undefined>((resolve, reject) => {
      this.#cancel = () => resolve(undefined);
      timer = setTimeout(
        () => reject(new Error(`it needs more than ${LIMIT_MINUTES} minutes on this computer`)),
        LIMIT_MINUTES * 60_000,
      );
    });
    try {
      return await vscode.window.withProgress(progress, async (_, token) => {
        token.onCancellationRequested(() => this.#cancel?.());
        return (await starter.startAfresh('link-cluster')) ? Promise.race([stopped, open()]) : undefined;
      });
    } finally {
      clearTimeout(timer);
      this.#cancel = undefined;
    }
  }

  /** It ends the worker, so it also stops a link that never pauses. */
  async #leave(): Promise<void> {
    const { starter, keeper, terminals } = this.#app;
    const link = keeper.running?.link;
    if (link === undefined) return;
    this.#isLeaving = true;
    terminals.close();
    await starter.stop(link.before).finally(() => (this.#isLeaving = false));
    await this.#screen().showEarlier();
  }

  /** After a command that has not called `mayLeave`, the question about changed files comes now. */
  async #end(folder: string): Promise<void> {
    const screen = this.#screen();
    const answer = this.#fate;
    this.#fate = undefined;
    this.#app.terminals.close(host.uriOf(folder));
    if (!this.#isLeaving) await screen.showEnded?.();
    await clearFolder(folder, answer ?? (await chooseFate(folder, screen)) ?? 'stay');
  }
}
