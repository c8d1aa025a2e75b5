// Shows the cluster of a finding or an effect in place of the user's, which stays saved in its own folder, and leads
// back to that one.
import { linkOf, wayBackTo } from '../activity/activity.ts';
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
    const { lab, activities, starter, clusterView } = this.#app;
    const replay = async (): Promise<void> => {
      const progress = { location: vscode.ProgressLocation.Window, title: `Running ${scenario} again` };
      const { lost } = await vscode.window.withProgress(progress, () =>
        lab.call('openInstant', { options, inputs, timeUs }),
      );
      this.#item.tooltip = `${sentence}\nThis cluster is not kept. Click to return to your own.`;
      clusterView.showTab('Application');
      show(lost);
    };
    await activities.go((from) => {
      const isIsolated = isSealed || linkOf(from) !== undefined;
      return {
        to: { kind: 'rehearsal', before: wayBackTo(from) },
        mode: 'start',
        keepsCluster: from.kind === 'rehearsal' && lab.isRunning && (lab.state?.isIsolated ?? false) === isIsolated,
        prepare: () => ({
          start: () => starter.start('rehearsal-cluster', { afresh: true, isIsolated }),
          arrange: async (started) => (await started) && replay(),
          fallback: () => activities.wayBack(wayBackTo(from)),
        }),
      };
    });
  }

  #leave(): Promise<unknown> {
    const { activities } = this.#app;
    return activities.go((from) => (from.kind === 'rehearsal' ? activities.wayBack(from.before) : undefined));
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  get #isVisiting(): boolean {
    return this.#app.activities.current.kind === 'rehearsal';
  }
}
