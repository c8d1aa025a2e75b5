// Runs the cluster of a link in place of the user's, which stays saved in its own folder, and leads back to that one.
import { host } from '#host';
import type { Link } from '../../lab-cluster/features/links/link-format.ts';
import type { LinkOutcome } from '../../lab-cluster/features/links/run-link.ts';
import type { App } from '../app.ts';
import { vscode } from '../vscode.ts';
import { contentText } from './link-sentences.ts';
import type { LinkScreen } from './link-support.ts';

const LEAVE = 'kubelab.leaveLink';
/** One event can take any time, so counts alone are no limit. */
const LIMIT_MINUTES = 2;

export class LinkVisit implements vscode.Disposable {
  readonly #app: App;
  readonly #screen: () => LinkScreen;
  readonly #subscriptions: vscode.Disposable;
  /** Defined while a link opens. */
  #cancel: (() => void) | undefined;

  constructor(app: App, screen: () => LinkScreen) {
    this.#app = app;
    this.#screen = screen;
    const item = Object.assign(vscode.window.createStatusBarItem('kubelab.linkCluster', vscode.StatusBarAlignment.Left), {
      name: 'Kubelab Link',
      text: '$(link) Leave the link’s cluster',
      tooltip: 'This cluster comes from a link. Click to end it, and to return to your own.',
      command: LEAVE,
    });
    let visited: string | undefined;
    // Stop Cluster and lessons also end a visit. The way back must also show while the link's cluster fails.
    const follow = (): void => {
      const { linkFolder } = app.keeper;
      if (linkFolder === visited) return;
      if (visited !== undefined) app.terminals.close(host.uriOf(visited));
      visited = linkFolder;
      if (linkFolder === undefined || screen().isEmbedded) item.hide();
      else item.show();
    };
    this.#subscriptions = vscode.Disposable.from(
      item,
      vscode.commands.registerCommand(LEAVE, () => (this.#cancel === undefined ? this.#leave() : this.#cancel())),
      app.lab.onState(follow),
    );
    follow();
  }

  async confirm(link: Link): Promise<boolean> {
    const { lab, keeper } = this.#app;
    // A cluster that continues after a reload knows only then whether it is saved.
    if (keeper.running !== undefined) await this.#app.ensureCluster();
    if (lab.state === null && this.#screen().isPlayground) return true;
    const loss =
      keeper.linkFolder === undefined
        ? keeper.switchText('the link’s cluster')
        : 'It replaces the cluster of the link that is open now, with your changes to that cluster.';
    const about = `It has ${contentText(Object.keys(link.files), link.commands)}. They stay in a simulation and a folder of their own.`;
    const detail = lab.state === null ? about : `${about}\n\n${loss} Open terminals of Kubelab close.`;
    return this.#app.confirm({ message: 'Open the cluster of this link?', detail, action: 'Open Link' });
  }

  /** Undefined if the user cancels. After that, and after an error, the earlier cluster runs again. */
  async enter(folder: string, address: string, writeFiles: () => Promise<unknown>): Promise<LinkOutcome | undefined> {
    const { keeper, starter, terminals } = this.#app;
    const { running } = keeper;
    const before = running?.link === undefined ? running : running.link.before;
    // A terminal of the user's own folder must not work with a stranger's objects.
    terminals.close();
    await starter.stop();
    keeper.running = { shelf: 'link-cluster', link: { folder, before } };
    try {
      const outcome = await this.#run(address);
      await (outcome === undefined ? this.#leave() : writeFiles());
      return outcome;
    } catch (error) {
      await this.#leave();
      throw error;
    }
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  async #run(address: string): Promise<LinkOutcome | undefined> {
    const { lab, starter } = this.#app;
    const progress = { location: vscode.ProgressLocation.Notification, title: 'Opening the link', cancellable: true };
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stopped = new Promise<undefined>((resolve, reject) => {
      this.#cancel = () => resolve(undefined);
      timer = setTimeout(() => reject(new Error(`it needs more than ${LIMIT_MINUTES} minutes on this computer`)), LIMIT_MINUTES * 60_000);
    });
    try {
      return await vscode.window.withProgress(progress, async (_, token) => {
        token.onCancellationRequested(() => this.#cancel?.());
        return (await starter.startAfresh('link-cluster')) ? Promise.race([stopped, lab.call('openLink', { address })]) : undefined;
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
    terminals.close();
    await starter.stop();
    keeper.running = link.before;
    await this.#screen().showEarlier();
  }
}
