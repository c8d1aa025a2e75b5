// The editor tab with the manual. It reads the pages when the tab opens, and each picture with its page.
import type { Activities } from '../activity/activities.ts';
import { isMockExam } from '../activity/activity.ts';
import { host } from '#host';
import { MANUAL_FILE, type Manual, pictureFile } from '../../lab-cluster/features/manual/manual-types.ts';
import type { FromManual, SavedManual, ToManual } from '../../webview/manual/protocol.ts';
import { shippedPath } from '../host/places.ts';
import { textOf } from '../lab/errors.ts';
import { PagePanel } from '../lessons/page-panel.ts';
import { showError } from '../notifications.ts';
import { manualPageType } from '../window/registry.ts';
import { vscode } from '../vscode.ts';

export class ManualPanel implements vscode.Disposable {
  readonly #extension: vscode.ExtensionContext;
  readonly #panel: PagePanel<ToManual, FromManual>;
  readonly #serializer: vscode.Disposable;
  readonly #activities: Activities;
  readonly #clusterChanges: vscode.Disposable;
  readonly #start: (route: string) => Promise<unknown>;
  #manual: Manual | undefined;
  #place = '';

  /** `start` opens a step of the course or an example. */
  constructor(extension: vscode.ExtensionContext, activities: Activities, start: (route: string) => Promise<unknown>) {
    this.#start = start;
    this.#activities = activities;
    this.#clusterChanges = activities.onChange(() => this.#panel.hasLoaded && this.#postExam());
    const name = 'Kubelab Manual';
    this.#extension = extension;
    this.#panel = new PagePanel(extension.extensionUri, {
      type: manualPageType,
      name,
      script: 'manual.js',
      titleOf: () => name,
    });
    this.#panel.onMessage(
      (message) =>
        void this.#receive(message).catch((error: unknown) => showError(`The manual did not load. ${textOf(error)}`)),
    );
    this.#serializer = vscode.window.registerWebviewPanelSerializer(manualPageType, {
      deserializeWebviewPanel: (panel, state: Partial<SavedManual> | undefined) => {
        if (!this.#panel.isOpen && typeof state?.place === 'string') this.#place = state.place;
        return Promise.resolve(this.#panel.use(panel));
      },
    });
  }

  /** Without a place, the user continues on the last page. */
  show(place: string | undefined): void {
    this.#place = place ?? this.#place;
    if (place !== undefined && this.#panel.hasLoaded) this.#panel.post({ type: 'show', place });
    this.#panel.reveal(this.#panel.viewColumn ?? vscode.ViewColumn.Active);
  }

  dispose(): void {
    this.#serializer.dispose();
    this.#clusterChanges.dispose();
    this.#panel.dispose();
  }

  async #receive(message: FromManual): Promise<void> {
    if (message.type === 'open') this.#place = message.place;
    if (message.type === 'start') await this.#start(message.route).catch((error: unknown) => showError(textOf(error)));
    if (message.type === 'picture' && Object.hasOwn(this.#manual?.pictures ?? {}, message.name))
      this.#panel.post({ ...message, url: await this.#read(pictureFile(message.name)).catch(() => undefined) });
    if (message.type !== 'ready') return;
    this.#manual ??= JSON.parse(await this.#read(MANUAL_FILE)) as Manual;
    this.#postExam();
    this.#panel.post({ type: 'manual', manual: this.#manual, host: 'vscode' });
    this.#panel.post({ type: 'show', place: this.#place });
  }

  #postExam(): void {
    this.#panel.post({ type: 'exam', isRunning: isMockExam(this.#activities.current) });
  }

  #read(file: string): Promise<string> {
    return host.files.readText(shippedPath(this.#extension, file));
  }
}
