// The editor tab that shows an application's pages. It passes the tab's requests to the cluster, and acts on its
// buttons.
import { shelfOf } from '../activity/activity.ts';
import { host } from '#host';
import { parseRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { Entrance } from '../../lab-cluster/pictures/request/entrance-types.ts';
import type { FromAppPage, Surroundings, ToAppPage } from '../../webview/app-page/protocol.ts';
import type { App } from '../app.ts';
import { textOf } from '../lab/errors.ts';
import { PagePanel } from '../lessons/page-panel.ts';
import { showError } from '../notifications.ts';
import { appPageType } from '../window/registry.ts';
import { withoutWaitingNotice } from '../window/waiting-notice.ts';
import { vscode } from '../vscode.ts';

const ENTRANCE = 'kubelab.appEntrance';

const panels = new WeakMap<App, AppPanel>();

/** A window has one such tab. */
export function showEntrance(
  app: App,
  entrance: Entrance,
  findColumn = () => app.layout().forAppPage(),
): Promise<void> {
  const panel = panels.get(app) ?? new AppPanel(app, entrance);
  panels.set(app, panel);
  return panel.show(entrance, findColumn);
}

/** Takes over the tab that was open before a reload. */
export function restoreAppPage(app: App, restored: vscode.WebviewPanel): void {
  const entrance = app.extension.workspaceState.get<Entrance>(ENTRANCE);
  if (entrance === undefined || app.lab.hasExam) return void restored.dispose();
  const panel = panels.get(app) ?? new AppPanel(app, entrance);
  panels.set(app, panel);
  panel.use(restored);
}

export function closeAppPage(app: App): void {
  panels.get(app)?.close();
}

class AppPanel {
  readonly #app: App;
  readonly #panel: PagePanel<ToAppPage, FromAppPage>;
  #entrance: Entrance;
  #postedSurroundings = '';
  /** A tab that loads again numbers its requests anew. */
  #starts = 0;

  constructor(app: App, entrance: Entrance) {
    const { extension, lab, clusterView } = app;
    this.#app = app;
    this.#entrance = entrance;
    this.#panel = new PagePanel(extension.extensionUri, {
      type: appPageType,
      name: 'App',
      script: 'app-page.js',
      icon: 'cluster',
      allowsInlineStyles: true,
      titleOf: () => `App: ${parseRef(this.#entrance.object)?.name}`,
    });
    this.#panel.onMessage((message) => void this.#receive(message).catch((error: unknown) => showError(textOf(error))));
    this.#panel.onClose(() => app.layout().releaseAppPage());
    extension.subscriptions.push(
      this.#panel,
      lab.onState(() => this.#postSurroundings()),
      // The tab would cover the picture or the file that the task speaks of.
      clusterView.onOtherTask(() => this.#panel.dispose()),
      // A mock exam allows no such help.
      lab.onOtherHistory(() => (lab.hasExam ? this.#panel.dispose() : this.#panel.post({ type: 'otherHistory' }))),
    );
  }

  close(): void {
    this.#panel.dispose();
  }

  use(restored: vscode.WebviewPanel): void {
    this.#panel.use(restored);
  }

  async show(entrance: Entrance, findColumn: () => Promise<vscode.ViewColumn>): Promise<void> {
    this.#entrance = entrance;
    void this.#app.extension.workspaceState.update(ENTRANCE, entrance);
    if (this.#panel.hasLoaded) this.#panel.post({ type: 'open', entrance });
    this.#panel.reveal(this.#panel.viewColumn ?? (await findColumn()));
  }

  #postSurroundings(): void {
    if (!this.#panel.hasLoaded) return;
    const { lab, activities } = this.#app;
    const activity = lab.state?.paused === true ? 'paused' : 'running';
    const surroundings: Surroundings = {
      cluster: lab.isRunning ? activity : 'stopped',
      hasRealBrowser: host.hasPorts && vscode.workspace.isTrusted && lab.isRunning && lab.state?.isIsolated !== true,
      ...(shelfOf(activities.current) === 'project-cluster' && { isProject: true }),
    };
    if (JSON.stringify(surroundings) === this.#postedSurroundings) return;
    this.#postedSurroundings = JSON.stringify(surroundings);
    this.#panel.post({ type: 'surroundings', surroundings });
  }

  async #receive(message: FromAppPage): Promise<unknown> {
    switch (message.type) {
      case 'ready':
        this.#starts++;
        await this.#app.clusterIsBack;
        this.#postedSurroundings = '';
        this.#postSurroundings();
        return this.#panel.post({ type: 'open', entrance: this.#entrance });
      case 'load': {
        const asking = this.#starts;
        const answer = await withoutWaitingNotice(this.#app.lab.call('loadPage', message.order)).catch(textOf);
        return asking === this.#starts && this.#panel.post({ type: 'loaded', id: message.id, answer });
      }
      case 'readClipboard':
        return this.#panel.post({ type: 'clipboard', text: await vscode.env.clipboard.readText() });
      case 'showPath':
        return this.#app.clusterView.showPacket(message.walk);
      case 'showField':
        return this.#app.selection.showField(message);
      case 'repair':
        return vscode.commands.executeCommand('kubelab.repair', message.remedy);
      case 'openInBrowser':
        return vscode.commands.executeCommand('kubelab.openService', undefined, {
          url: message.url,
          entrance: message.entrance,
        });
      case 'start':
        return this.#app.ensureCluster();
      case 'resume':
        return vscode.commands.executeCommand('kubelab.resume');
    }
  }
}
