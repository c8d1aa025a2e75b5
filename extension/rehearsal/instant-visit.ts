// Shows the cluster of a finding or an effect in place of the user's, which stays saved in its own folder, and leads
// back to that one.
import { vscode } from '../vscode.ts';
import type { FailingInstant, Finding, PacketWalk, RehearsedEffect } from '../../lab-cluster/index.ts';
import type { App } from '../app.ts';
import { showInformation } from '../notifications.ts';

const LEAVE = 'kubelab.leaveRehearsalCluster';

interface Origin {
  /** The rehearsal has read files of a link. */
  readonly isSealed: boolean;
}

export class InstantVisit implements vscode.Disposable {
  readonly #app: App;
  readonly #item = vscode.window.createStatusBarItem('kubelab.rehearsalCluster', vscode.StatusBarAlignment.Left);
  readonly #subscriptions: vscode.Disposable;
  #isBusy = false;

  constructor(app: App, showReport: () => void) {
    this.#app = app;
    Object.assign(this.#item, {
      name: 'Kubelab Rehearsal',
      text: '$(beaker) Leave the rehearsal’s cluster',
      backgroundColor: new vscode.ThemeColor('statusBarItem.warningBackground'),
      command: LEAVE,
    });
    this.#subscriptions = vscode.Disposable.from(
      this.#item,
      vscode.commands.registerCommand(LEAVE, () => this.#leave().then(showReport)),
      app.lab.onState((state) => state === null && this.#item.hide()),
      app.lab.onNewCluster(() => this.#isVisiting && this.#item.show()),
    );
  }

  show({ instant, what, because }: Finding, origin: Origin): Promise<void> {
    const { clusterView } = this.#app;
    const sentence = `Paused in ${instant.scenario}: ${what}, because ${because}.`;
    return this.#open(instant, origin, sentence, (lost) =>
      lost === undefined ? void showInformation(sentence) : clusterView.showPacket(lost),
    );
  }

  /** Runs the whole upgrade and looks back, so that the timeline also has what follows the effect. */
  async replay({ instant, kind, text }: RehearsedEffect, origin: Origin): Promise<void> {
    if (instant === undefined) return;
    const { timeUs, endUs, object } = instant;
    return this.#open({ ...instant, timeUs: endUs }, origin, text, () => {
      this.#app.clusterView.showPast(timeUs, object);
      // A rejected request stores nothing, so the picture alone looks like a success.
      if (kind === 'rejected')
        void showInformation(`${text} The cluster view shows the state without the rejected change.`);
    });
  }

  async #open(
    { scenario, options, inputs, timeUs }: FailingInstant,
    { isSealed }: Origin,
    sentence: string,
    show: (lost: PacketWalk | undefined) => void,
  ): Promise<void> {
    if (this.#isBusy) return;
    const { lab, keeper, clusterView } = this.#app;
    const isIsolated = isSealed || keeper.linkFolder !== undefined;
    this.#isBusy = true;
    try {
      const isReady = this.#isVisiting && lab.isRunning && (lab.state?.isIsolated ?? false) === isIsolated;
      if (!isReady && !(await this.#enter({ isIsolated }))) return;
      const progress = { location: vscode.ProgressLocation.Window, title: `Running ${scenario} again` };
      const { lost } = await vscode.window.withProgress(progress, () =>
        lab.call('openInstant', { options, inputs, timeUs }),
      );
      this.#item.tooltip = `${sentence}\nThis cluster is not kept. Click to return to your own.`;
      clusterView.showTab('Application');
      show(lost);
    } finally {
      this.#isBusy = false;
    }
  }

  async #leave(): Promise<void> {
    const { keeper, starter } = this.#app;
    if (!this.#isVisiting || this.#isBusy) return;
    await starter.stop(keeper.beforeRehearsal);
    if (keeper.beforeRehearsal !== undefined) await starter.ensure();
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  get #isVisiting(): boolean {
    return this.#app.keeper.running?.shelf === 'rehearsal-cluster';
  }

  async #enter(how: { readonly isIsolated: boolean }): Promise<boolean> {
    const { lab, keeper, starter } = this.#app;
    if (!this.#isVisiting) {
      const detail = keeper.switchText('the rehearsal’s cluster');
      const question = { message: 'Switch to the rehearsal’s cluster?', detail, action: 'Switch Cluster' };
      if (lab.state !== null && !(await this.#app.confirm(question))) return false;
      keeper.beforeRehearsal = keeper.running;
    }
    return starter.startAfresh('rehearsal-cluster', how);
  }
}
