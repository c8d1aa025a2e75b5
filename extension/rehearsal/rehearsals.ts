// Rehearsals in the editor: runs one at a time in a worker of its own, and acts on the buttons of its page. It loads on
// first use.
import { vscode } from '../vscode.ts';
import { shippedPath } from '../host/places.ts';
import type { LabMessage, LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { RehearsedEffect, RehearsedFiles } from '../../lab-cluster/index.ts';
import type { FromRehearsalPage, RehearsalPage } from '../../webview/rehearsal/protocol.ts';
import type { App } from '../app.ts';
import { textOf } from '../lab/errors.ts';
import { readUserImages } from '../lab/user-images.ts';
import { WorkerChannel } from '../lab/worker-channel.ts';
import { linkFolderOf } from '../lessons/folder-paths.ts';
import { PagePanel } from '../lessons/page-panel.ts';
import { showError } from '../notifications.ts';
import { readSetting } from '../settings.ts';
import { rehearsalPageType } from '../window/registry.ts';
import { showLine } from '../window/show-line.ts';
import { keyOfUri, shownName, uriOfKey } from './file-keys.ts';
import { FollowedReport } from './followed-report.ts';
import { InstantVisit } from './instant-visit.ts';
import { ReportMarks } from './report-marks.ts';
import { reportPage } from './report-page.ts';
import { askForPrevious } from './previous-version.ts';
import { type Choice, chosenUris, type Subject, subjectOf } from './subject.ts';

type Worker = WorkerChannel<Extract<LabMessage, { readonly event: string }>>;

export class Rehearsals implements vscode.Disposable {
  readonly #app: App;
  readonly #panel: PagePanel<RehearsalPage, FromRehearsalPage>;
  readonly #visit: InstantVisit;
  readonly #subscriptions: vscode.Disposable;
  #choice: Choice = { uris: [], previous: [] };
  #page: RehearsalPage = { kind: 'ended', title: '', errors: [] };
  #worker: Worker | undefined;
  #marks: ReportMarks | undefined;

  constructor(app: App) {
    this.#app = app;
    const titleOf = ({ kind }: RehearsalPage): string => (kind === 'running' ? 'Rehearsing…' : 'Rehearsal');
    this.#panel = new PagePanel(app.extension.extensionUri, {
      type: rehearsalPageType,
      name: 'Rehearsal',
      script: 'rehearsal.js',
      icon: 'cluster',
      titleOf,
    });
    this.#visit = new InstantVisit(app, () => this.#panel.isOpen && this.#panel.reveal());
    this.#subscriptions = vscode.Disposable.from(
      this.#panel,
      this.#visit,
      this.#panel.onMessage(
        (message) => void this.#receive(message).catch((error: unknown) => showError(`Rehearsal: ${textOf(error)}`)),
      ),
      this.#panel.onVisibility(() => this.#panel.isVisible && void this.#marks?.compare()),
      this.#panel.onClose(() => this.#forget()),
      app.secrecy.onHide('rehearsal', () => this.#panel.dispose()),
    );
  }

  rehearse(clicked: unknown, selected: unknown): Promise<void> {
    return this.#start({ uris: chosenUris(this.#app, clicked, selected), previous: [] });
  }

  async rehearseUpgrade(clicked: unknown, selected: unknown): Promise<void> {
    const uris = chosenUris(this.#app, clicked, selected);
    const previous = uris[0] && (await askForPrevious(this.#app, uris[0]));
    if (previous !== undefined) await this.#start({ uris, ...previous, only: ['upgrade'] });
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  async #start(choice: Choice): Promise<void> {
    const subject = await subjectOf(this.#app, choice);
    if (subject === undefined) return;
    const { title } = subject;
    this.#forget();
    this.#choice = choice;
    const worker: Worker = new WorkerChannel(shippedPath(this.#app.extension, 'dist/host/node.cjs'), 'The rehearsal');
    this.#worker = worker;
    this.#panel.reveal(this.#panel.viewColumn ?? this.#app.columns.forRehearsal());
    const progress = { location: vscode.ProgressLocation.Window, title: 'Rehearsing' };
    const files = await vscode.window.withProgress(progress, () =>
      this.#run(worker, subject, choice.revision?.name).catch(textOf),
    );
    // The user has cancelled it, or has begun another one.
    if (this.#worker !== worker) return;
    this.#forget();
    if (typeof files === 'string') return this.#show({ kind: 'ended', title, errors: [files] });
    const { result } = files;
    if (result.type !== 'report')
      return this.#show({ kind: 'ended', title, errors: result.type === 'refused' ? result.errors : [] });
    // A manifest's Service or budget may appear in a new file beside it.
    const beside = files.parts
      .filter((path) => files.texts.has(path))
      .map((path) => path.slice(0, path.lastIndexOf('/')));
    const followed = new FollowedReport(result.report, { ...files, folders: [...files.folders, ...beside] });
    this.#marks = new ReportMarks(this.#app, followed, () => this.#show({ title, ...reportPage(followed) }));
    await this.#marks.compare();
  }

  async #run(worker: Worker, { title, order }: Subject, revision: string | undefined): Promise<RehearsedFiles> {
    this.#show({ kind: 'running', title, done: 0, total: 0, text: 'Reading the files', scenarios: [], findings: [] });
    worker.onEvent(
      (message) => message.event === 'rehearsal' && this.#show({ kind: 'running', title, ...message.progress }),
    );
    const { images, problems } = await readUserImages();
    // Without its file, an image would be assumed to work.
    if (problems.length > 0) throw new Error(problems.join('\n'));
    const ignored = [...readSetting(vscode.workspace.getConfiguration(), 'kubelab.ignoredFindings')];
    const named = [...order.paths, ...order.from];
    const open = vscode.workspace.textDocuments.filter(({ uri, isDirty }) => isDirty || named.includes(keyOfUri(uri)));
    const unsaved = Object.fromEntries(open.map((document) => [keyOfUri(document.uri), document.getText()]));
    const params: LabMethods['rehearse']['params'] = {
      order: { ...order, images, ignored, usual: this.#app.kubernetes.usual },
      unsaved,
      ...(revision !== undefined && { revision }),
    };
    return (await worker.call('rehearse', params)) as RehearsedFiles;
  }

  async #receive(message: FromRehearsalPage): Promise<void> {
    const marks = this.#marks;
    const finding = 'id' in message ? marks?.followed.report.findings[message.id] : undefined;
    const effect = 'id' in message ? marks?.followed.effects[message.id] : undefined;
    const isSealed = [...this.#choice.uris, ...this.#choice.previous].some(
      (uri) => linkFolderOf(keyOfUri(uri)) !== undefined,
    );
    switch (message.type) {
      case 'ready':
        return this.#show(this.#page);
      case 'cancel':
        this.#forget();
        return this.#show({ kind: 'ended', title: this.#page.title, errors: [] });
      case 'again':
        return this.#start(this.#choice);
      case 'allScenarios':
        return this.#start({ ...this.#choice, only: undefined });
      case 'upgrade':
        return this.rehearseUpgrade(undefined, this.#choice.uris);
      case 'repairAll':
        return this.#open(await marks?.repair(marks.followed.repairable));
      case 'repair':
        return this.#open(finding && (await marks?.repair([finding])));
      case 'showInstant':
        return finding && this.#visit.show(finding, { isSealed });
      case 'replayEffect':
        return effect && this.#visit.replay(effect, { isSealed });
      case 'openEffect':
        return marks && effect && this.#openEffect(marks.followed, effect);
      case 'openPlace': {
        const remark = marks?.followed.remarks[message.id];
        return this.#open(remark && marks?.followed.spotOf(remark));
      }
    }
  }

  async #openEffect(followed: FollowedReport, effect: RehearsedEffect): Promise<void> {
    const { place } = effect;
    const text = place?.side === 'previous' ? followed.files.revisionTexts.get(place.file) : undefined;
    if (place === undefined || text === undefined) return this.#open(followed.spotOfEffect(effect));
    const name = shownName(place.file).replace(/(?:\.\w+)?$/, ' (before)$&');
    await showLine(this.#app.diffs.documentWith(name, text), place.line, await this.#app.columns.forFiles());
  }

  async #open(spot: { readonly path: string; readonly line: number } | undefined): Promise<void> {
    if (spot !== undefined) await showLine(uriOfKey(spot.path), spot.line + 1, await this.#app.columns.forFiles());
  }

  #show(page: RehearsalPage): void {
    this.#page = page;
    this.#panel.post(page);
  }

  /** Ends the worker at once, also within a run, and removes the underlines. */
  #forget(): void {
    void this.#worker?.dispose();
    this.#marks?.dispose();
    this.#worker = undefined;
    this.#marks = undefined;
  }
}
