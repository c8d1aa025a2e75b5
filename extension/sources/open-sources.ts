// Knows the chart or overlay of each open document, and has the worker check it again after each change of one of its
// files.
import { vscode } from '../vscode.ts';
import { hasPath } from '../host/places.ts';
import { Emitter, type Subscription } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import { throttle } from '../lab/throttle.ts';
import type { Choices } from './choices.ts';
import { isLearning } from '../project/stand-in-offers.ts';
import { impliedOverlay, keyOf, type Plan, planOf } from './plan.ts';
import type { Releases } from './releases.ts';
import { rerun } from './rerun.ts';
import type { App } from '../app.ts';
import type { Membership, SourceCheck } from './source-protocol.ts';
import { mayBePart, pathOf, projectOf, renderedScheme, unsavedTexts, withProject } from './uris.ts';
import { host } from '#host';

/** Changes on disk and in the cluster reach the checks this often. */
const followMs = 300;
/** These files decide which others belong to a chart or an overlay. */
const NAMES_PARTS = /\/(?:kustomization\.ya?ml|Kustomization|Chart\.yaml)$/;

export interface CheckedPlan extends Plan {
  readonly check: SourceCheck;
}

export class OpenSources implements vscode.Disposable {
  readonly #app: App;
  readonly #choices: Choices;
  readonly #releases: Releases;
  #members: ReadonlyMap<vscode.TextDocument, Membership> = new Map();
  readonly #checked = new Map<string, CheckedPlan>();
  readonly #checks = new Emitter<void>();
  readonly #fileChanges = new Emitter<string>();
  readonly #subscriptions: vscode.Disposable;
  /** It keeps the settings of the warnings current in the worker, while a document is open. */
  #warnings: Subscription | undefined;
  #edited: vscode.TextDocument | undefined;
  #lastError = '';
  #isDisposed = false;
  readonly #check: () => Promise<void>;
  readonly #checkSoon = throttle(followMs, () => void this.#check());
  readonly #findSoon = throttle(followMs, () => void this.findMembers());

  /** Resolves when `of` knows all open documents. */
  readonly findMembers: () => Promise<void>;
  /** Fires after each check, and when a plan may have changed. */
  readonly onCheck = this.#checks.event;
  /** Fires with the path of each file that has changed in an editor or on disk. */
  readonly onFileChange = this.#fileChanges.event;

  constructor(app: App, choices: Choices, releases: Releases) {
    [this.#app, this.#choices, this.#releases] = [app, choices, releases];
    const report = (error: unknown): void => {
      if (textOf(error) !== this.#lastError && !this.#isDisposed)
        app.log(`A chart or overlay could not be checked: ${textOf(error)}`);
      this.#lastError = textOf(error);
    };
    this.findMembers = rerun(() => this.#find(), report);
    this.#check = rerun(() => this.#checkAll(), report);
    const watcher = vscode.workspace.createFileSystemWatcher('**');
    const noteListing = (uri: vscode.Uri): void => {
      if (/\/(?:node_modules|\.git)(?:\/|$)/.test(uri.path)) return;
      this.#fileChanges.fire(pathOf(uri));
      if (mayBePart(uri) || this.#isRead(pathOf(uri))) this.#findSoon();
    };
    this.#subscriptions = vscode.Disposable.from(
      this.#checkSoon,
      this.#findSoon,
      watcher,
      watcher.onDidCreate(noteListing),
      watcher.onDidDelete(noteListing),
      watcher.onDidChange((uri) => {
        // An open document reports its changes itself, and saving it changes nothing.
        if (!vscode.workspace.textDocuments.some((each) => String(each.uri) === String(uri)))
          this.#noteChange(uri, this.#checkSoon);
      }),
      vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        if (!hasPath(document.uri) || contentChanges.length === 0) return;
        this.#edited = document;
        this.#noteChange(document.uri, () => void this.#check());
      }),
      vscode.workspace.onDidOpenTextDocument(({ uri }) => uri.scheme === renderedScheme && this.findMembers()),
      // Unsaved text is lost when its document closes.
      vscode.workspace.onDidCloseTextDocument((document) =>
        this.#members.has(document) ? this.findMembers() : noteListing(document.uri),
      ),
      // Nothing watches the folder of a lesson.
      app.terminals.onLine(this.#findSoon),
      app.namespaces.onChange(() => void this.#check()),
      choices.onChange(() => void this.#check()),
      releases.onChange(() => void this.#check()),
    );
  }

  get documents(): readonly vscode.TextDocument[] {
    return [...this.#members.keys()];
  }

  get checked(): readonly CheckedPlan[] {
    return [...this.#checked.values()];
  }

  memberOf(document: vscode.TextDocument): Membership | undefined {
    return this.#members.get(document);
  }

  planOf(member: Membership): Plan {
    const releases = this.#releases.installed.filter(({ folder }) => folder === member.home);
    const choice = { ...impliedOverlay(member, this.#choices.appliedOverlays), ...this.#choices.of(member.home) };
    const plan = planOf(member, choice, releases, this.#app.namespace);
    const { source } = plan.target;
    const namespace =
      source.type === 'overlay' ? this.#app.namespaces.of(host.uriOf(source.path)) : plan.target.namespace;
    return {
      ...plan,
      target: { ...withProject(plan.target), namespace, ...(isLearning(this.#app) && { isLiteral: true }) },
    };
  }

  /** Undefined before the first check. */
  checkOf({ target }: Plan): SourceCheck | undefined {
    return this.#checked.get(keyOf(target))?.check;
  }

  /** Also knows the values files that the user has chosen from other folders. */
  async membershipOf(path: string): Promise<Membership | undefined> {
    const ask = (about: string): Promise<Membership | null> =>
      this.#app.reader.call('sourceOf', { path: about, unsaved: unsavedTexts(), ...projectOf(about) });
    const own = await ask(path);
    const chart = own === null ? this.#choices.chartWith(path) : undefined;
    const other = chart === undefined ? null : await ask(chart);
    return other?.source.type === 'chart'
      ? { ...other, source: { ...other.source, valueFiles: [path] } }
      : (own ?? undefined);
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#warnings?.dispose();
    this.#subscriptions.dispose();
  }

  #noteChange(uri: vscode.Uri, check: () => void): void {
    this.#fileChanges.fire(pathOf(uri));
    if (NAMES_PARTS.test(uri.path)) this.#findSoon();
    if (this.#checked.size === 0 || this.#isRead(pathOf(uri))) check();
  }

  #isRead(path: string): boolean {
    return this.checked.some(({ check }) => dependsOn(check, path));
  }

  async #find(): Promise<void> {
    const members = new Map<vscode.TextDocument, Membership>();
    for (const document of vscode.workspace.textDocuments) {
      const { uri } = document;
      if (this.#isDisposed) return;
      const member =
        uri.scheme === renderedScheme || mayBePart(uri) ? await this.membershipOf(anchorOf(uri)) : undefined;
      if (member !== undefined && !document.isClosed) members.set(document, member);
      if (member?.source.type === 'chart') this.#releases.addFolder(member.home);
    }
    if (this.#isDisposed) return;
    const hasLostMember = this.documents.some((document) => !members.has(document) && !document.isClosed);
    this.#members = members;
    // Such a file gets the CodeLenses of a manifest again.
    if (hasLostMember) this.#app.manifests.readAllAgain();
    if (members.size > 0) this.#warnings ??= this.#app.warnings.keepCurrent(this.#checkSoon);
    else {
      this.#warnings?.dispose();
      this.#warnings = undefined;
    }
    void this.#check();
  }

  /** The source of the edited document comes first. */
  async #checkAll(): Promise<void> {
    const members = [...this.#members].sort(([a], [b]) => Number(b === this.#edited) - Number(a === this.#edited));
    const plans = new Map(members.map(([, member]) => this.planOf(member)).map((plan) => [keyOf(plan.target), plan]));
    for (const [key, plan] of plans) {
      if (this.#isDisposed) return;
      const check = await this.#app.reader.call('checkSource', { target: plan.target, unsaved: unsavedTexts() });
      // The worker has started again.
      if (!check.hasWarnings && this.#checked.get(key)?.check.hasWarnings === true) this.#app.warnings.sendAgain();
      this.#checked.set(key, { ...plan, check });
      if (plans.size > 1 && !this.#isDisposed) this.#checks.fire();
    }
    for (const key of this.#checked.keys()) if (!plans.has(key)) this.#checked.delete(key);
    if (!this.#isDisposed) this.#checks.fire();
  }
}

/** The file or folder that a document stands for. A document with rendered objects has it in its query. */
export function anchorOf(uri: vscode.Uri): string {
  return uri.scheme === renderedScheme ? uri.query : pathOf(uri);
}

/** A new or deleted file changes the listing of its folder. */
export function dependsOn({ paths }: Pick<SourceCheck, 'paths'>, path: string): boolean {
  return paths.includes(path) || paths.includes(path.slice(0, path.lastIndexOf('/')));
}
