// The editor's support for charts, overlays and folders: it creates the parts, and leads each command to them. It loads
// on first use.
import { vscode } from '../vscode.ts';
import { menuPaths } from '../editor/manifest-keys.ts';
import { host } from '#host';
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import { hasPath } from '../host/places.ts';
import type { ObjectRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { ProjectRequest } from '../../lab-cluster/manifests/project/project-types.ts';
import type { Source } from '../../lab-cluster/manifests/sources/source-types.ts';
import { isFolder } from '../editor/workspace-files.ts';
import { showInformation } from '../notifications.ts';
import type { DraftSource } from '../drafts/draft-source.ts';
import type { RenderedField } from '../window/applied-sources.ts';
import { AppliedPlaces } from './applied-places.ts';
import { Choices } from './choices.ts';
import { lastParts, titleOf } from './file-names.ts';
import { applyFolder } from './folder/apply-folder.ts';
import { confirmNeed } from './folder/confirm-need.ts';
import { deleteFolder } from './folder/delete-folder.ts';
import { createFolderDrawer } from './folder/folder-preview.ts';
import { askVersion } from './folder/folder-questions.ts';
import { anchorOf, OpenSources } from './open-sources.ts';
import { hasMadeUpValues, type Plan } from './plan.ts';
import { ask, type Topic } from './questions.ts';
import { Releases } from './releases.ts';
import { RenderedDocuments } from './rendered-documents.ts';
import type { App } from '../app.ts';
import { SourceActions } from './source-actions.ts';
import { SourceDiagnostics } from './source-diagnostics.ts';
import { createSourceHelp } from './source-help.ts';
import { SourceLenses } from './source-lenses.ts';
import type { Membership, Target } from './source-protocol.ts';
import type { LackingFile, SourceCommands, Verb } from './source-support.ts';
import { pathOf, renderedScheme, requestOfTarget, unsavedTexts } from './uris.ts';
import { withFileStandIns } from './folder/file-stand-ins.ts';
import { isLearning, openNeeds } from '../project/stand-in-offers.ts';
import type { ActionMark } from '../../lab-cluster/index.ts';

export interface LoaderLink {
  readonly saved: unknown;
  save(choices: unknown): void;
  /** Makes VS Code ask for the text of a document with rendered objects again. */
  renderAgain(uri: vscode.Uri): void;
}

interface Sending {
  /** Runs when the cluster is ready. */
  readonly before?: () => Promise<unknown>;
  /** The user has chosen the folder, and so gets its images and stand-ins. */
  readonly isWholeFolder: boolean;
}

export class SourceEditor implements SourceCommands, vscode.Disposable {
  readonly #app: App;
  readonly #choices: Choices;
  readonly #releases: Releases;
  readonly #open: OpenSources;
  readonly #rendered: RenderedDocuments;
  readonly #places: AppliedPlaces;
  readonly #actions: SourceActions;
  /**
   * The charts and kustomizations that are being sent. A second click while the cluster starts would send them twice.
   */
  readonly #busy = new Set<string>();
  #menuPaths = '';
  readonly #subscriptions: vscode.Disposable;

  constructor(app: App, link: LoaderLink) {
    const choices = new Choices(link.saved, (saved) => link.save(saved));
    const releases = new Releases(app, choices);
    const open = new OpenSources(app, choices, releases);
    const diagnostics = new SourceDiagnostics(app, open);
    [this.#app, this.#choices, this.#releases, this.#open] = [app, choices, releases, open];
    this.#rendered = new RenderedDocuments(app, open, (uri) => link.renderAgain(uri));
    this.#places = new AppliedPlaces(app, choices, releases, open);
    this.#actions = new SourceActions(app, choices, releases, diagnostics);
    this.#subscriptions = vscode.Disposable.from(
      releases,
      open,
      diagnostics,
      this.#rendered,
      this.#places,
      new SourceLenses(app, open, releases),
      createSourceHelp(app.reader, open),
      open.onCheck(() => this.#updateMenus()),
    );
    void vscode.commands.executeCommand('setContext', 'kubelab.hasSources', true);
  }

  has(document: vscode.TextDocument): boolean {
    return this.#open.memberOf(document) !== undefined;
  }

  findMembers(): Promise<void> {
    return this.#open.findMembers();
  }

  membershipOf(path: string): Promise<Membership | undefined> {
    return this.#open.membershipOf(path);
  }

  renderedText(uri: vscode.Uri): Promise<string> {
    return this.#rendered.textOf(uri);
  }

  causeOf(ref: ObjectRef): Promise<RenderedField | undefined> {
    return this.#places.causeOf(ref);
  }

  /** A command has ended in the terminal of `folder`, which has these charts and kustomizations. */
  noteLine(line: string, folder: string, sources: readonly Source[]): void {
    if (/\bhelm\s/.test(line)) this.#releases.noteLine(line, folder);
    const verb = /\b(apply|delete)\s/.exec(line)?.[1];
    const [, typed = ''] =
      /(?:\s(?:-k|--kustomize)[\s=]*|\bkustomize\s+(?:build\s+)?)["']?([^\s"'|;&]+)/.exec(line) ?? [];
    if ((verb !== 'apply' && verb !== 'delete') || typed === '' || line.includes('--dry-run')) return;
    // The user may have changed the terminal's folder, so the end of a path is enough if it fits only one.
    const exact = posix.join(folder, typed).replace(/\/$/, '');
    const ending = posix.join('/', typed).replace(/\/$/, '');
    const overlays = sources.filter(({ type }) => type === 'overlay').map(({ path }) => path);
    const [only, second] = overlays.includes(exact) ? [exact] : overlays.filter((path) => path.endsWith(ending));
    if (only !== undefined && second === undefined) this.#choices.noteOverlay(only, verb);
  }

  async send(verb: Verb, uri: vscode.Uri | undefined): Promise<void> {
    if (verb === 'delete' && uri !== undefined && (await this.#isPlainFolder(uri))) {
      const request = await this.versionOf(uri);
      return request && deleteFolder(this.#app, request);
    }
    const member = await (verb === 'apply' ? this.#ownMember(uri) : this.#memberFor(uri));
    const isWholeFolder =
      uri !== undefined && hasPath(uri) && (workspacePaths().includes(pathOf(uri)) || (await isFolder(uri)));
    if (member !== undefined) return void (await this.#send(verb, member, { isWholeFolder }));
    if (verb !== 'apply') return;
    if (!isWholeFolder)
      return this.#applyOneOf(await this.#app.reader.call('sourcesIn', { folders: workspacePaths() }));
    await this.#once(pathOf(uri), async () => {
      const request = await this.versionOf(uri);
      return request !== undefined && this.#apply(request);
    });
  }

  applyWorkspace(): Promise<void> {
    return this.#applyOneOf([]);
  }

  async applyAgain(request: ProjectRequest): Promise<void> {
    await this.#once(request.paths[0] ?? '', () => this.#apply(request));
  }

  confirmNeed(root: string, need: string): Promise<void> {
    return confirmNeed(root, need);
  }

  versionOf(folder: vscode.Uri): Promise<ProjectRequest | undefined> {
    return askVersion(this.#app, this.#choices, pathOf(folder));
  }

  async choose(uri: vscode.Uri | undefined, topic: unknown): Promise<void> {
    const member = await this.#memberFor(uri);
    if (member === undefined) return;
    await this.#ask(member.source.type === 'overlay' ? 'overlay' : topic === 'release' ? 'release' : 'values', member);
  }

  async showRendered(uri: vscode.Uri | undefined): Promise<void> {
    const member = await this.#memberFor(uri);
    if (member !== undefined && (await this.#settle(member)) !== undefined) await this.#rendered.show(member);
  }

  async targetOf(uri: vscode.Uri): Promise<Target | undefined> {
    const member = await this.#memberFor(uri);
    return member && (await this.#settle(member))?.target;
  }

  async showPicture(uri: vscode.Uri): Promise<void> {
    const isWholeFolder = hasPath(uri) && (await isFolder(uri));
    if (isWholeFolder && (await this.#ownMember(uri)) === undefined) return this.#showFolder(uri);
    const member = await this.#memberFor(uri);
    if (member === undefined || (await this.#settle(member)) === undefined) return;
    const { reader, lab, drafts } = this.#app;
    const previewed: DraftSource = {
      onChange: (listener) =>
        vscode.Disposable.from(this.#open.onFileChange(listener), this.#choices.onChange(listener)),
      draw: async (cluster) => {
        const { target } = this.#open.planOf(member);
        const answer = await reader.call('drawSource', { target, unsaved: unsavedTexts(), cluster });
        const uris = Object.entries(answer?.paths ?? {}).map(
          ([name, path]) => [name, String(host.uriOf(path))] as const,
        );
        return answer && { preview: { ...answer.preview, title: titleOf(target) }, uris: Object.fromEntries(uris) };
      },
      apply: (looks) => this.#send('apply', member, { isWholeFolder, before: () => lab.call('keepLooks', { looks }) }),
    };
    drafts.preview(previewed);
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  #send(verb: Verb, member: Membership, { before, isWholeFolder }: Sending): Promise<boolean> {
    return this.#once(member.home, async () => {
      const { lab, reader } = this.#app;
      if (verb === 'apply' && !(await this.#app.chooseClusterFor(host.uriOf(member.home)))) return false;
      // A saved cluster may have a release of this chart, so it starts before the questions. A chart with an error
      // starts none.
      const guess = { target: this.#open.planOf(member).target, unsaved: unsavedTexts() };
      const starts =
        member.source.type === 'chart' &&
        !lab.isRunning &&
        (verb === 'delete' || !(await reader.call('checkSource', guess)).failure);
      if (starts && !(await this.#app.ensureCluster())) return false;
      if (member.source.type === 'chart') this.#releases.addFolder(member.home);
      await this.#releases.refresh();
      const plan = await this.#settle(member, verb === 'delete' ? 'values' : undefined);
      if (plan === undefined) return false;
      const { target } = plan;
      if (verb === 'delete' && member.isManifest && !(await this.#app.confirm(wholeDeletion(target)))) return false;
      const applyAlone = (action?: ActionMark): Promise<boolean> => this.#actions.run(verb, plan, before, action);
      if (verb !== 'apply' || target.isLiteral) return applyAlone();
      if (
        !isWholeFolder &&
        !hasMadeUpValues(plan) &&
        (await reader.call('checkSource', { target, unsaved: unsavedTexts() })).leftOut.length === 0 &&
        !(await this.#lacksSomething(target))
      )
        return applyAlone();
      return this.#apply(requestOfTarget(target), { before, applyAlone });
    });
  }

  withFileStandIns(file: LackingFile): Promise<readonly unknown[]> {
    return withFileStandIns(this.#app, file);
  }

  async #lacksSomething(target: Plan['target']): Promise<boolean> {
    const app = this.#app;
    const text = isLearning(app)
      ? undefined
      : await app.reader.call('renderSource', { target, unsaved: unsavedTexts() });
    if (typeof text !== 'string' || !(await app.ensureCluster())) return false;
    const { objects } = await app.reader.call('objects', { text, source: target.source.path });
    // helm creates the namespace of a release itself.
    const created = target.source.type === 'chart' ? target.namespace : undefined;
    return (await openNeeds(app, objects, target.namespace)).some(
      ({ kind, name }) => kind !== 'Namespace' || name !== created,
    );
  }

  #apply(
    request: ProjectRequest,
    options: Omit<Parameters<typeof applyFolder>[2], 'confirmUpgrade'> = {},
  ): Promise<boolean> {
    const services = { app: this.#app, choices: this.#choices, releases: this.#releases };
    return applyFolder(services, request, { ...options, confirmUpgrade: (plan) => this.#actions.confirmUpgrade(plan) });
  }

  async #once(home: string, send: () => Promise<boolean>): Promise<boolean> {
    if (this.#busy.has(home)) {
      vscode.window.setStatusBarMessage(
        `$(sync) The last request for ${lastParts(home, 1)} has not finished yet.`,
        8000,
      );
      return false;
    }
    this.#busy.add(home);
    return send().finally(() => this.#busy.delete(home));
  }

  /** The user picks a folder of the workspace, or one of `sources`. */
  async #applyOneOf(sources: readonly Source[]): Promise<void> {
    const roots = workspacePaths().filter((root) => !sources.some(({ path }) => path === root));
    const items = [
      ...roots.map((path) => ({ label: `${lastParts(path, 1)}/`, description: 'the whole folder', path })),
      ...sources.map(itemOf),
    ];
    if (items.length === 0) return void showInformation('Open the folder that you want to apply.');
    const picked =
      items.length === 1 ? items[0] : await vscode.window.showQuickPick(items, { title: 'What do you want to apply?' });
    if (picked !== undefined) await this.send('apply', host.uriOf(picked.path));
  }

  async #showFolder(uri: vscode.Uri): Promise<void> {
    const request = await this.versionOf(uri);
    if (request === undefined) return;
    const previewed: DraftSource = {
      onChange: (listener) => this.#open.onFileChange(listener),
      draw: createFolderDrawer(this.#app, request),
      apply: (looks) =>
        this.#once(pathOf(uri), () =>
          this.#apply(request, { before: () => this.#app.lab.call('keepLooks', { looks }) }),
        ),
    };
    this.#app.drafts.preview(previewed);
  }

  async #isPlainFolder(uri: vscode.Uri): Promise<boolean> {
    if (!hasPath(uri) || !(await isFolder(uri)) || (await this.#ownMember(uri)) !== undefined) return false;
    return (await this.#app.reader.call('sourcesIn', { folders: [pathOf(uri)] })).length === 0;
  }

  async #ownMember(uri: vscode.Uri | undefined): Promise<Membership | undefined> {
    const isReadable = (uri !== undefined && hasPath(uri)) || uri?.scheme === renderedScheme;
    return isReadable ? this.#open.membershipOf(anchorOf(uri)) : undefined;
  }

  /** Asks until the plan is complete. Undefined if the user cancels. */
  async #settle(member: Membership, needless?: Topic): Promise<Plan | undefined> {
    for (;;) {
      const plan = this.#open.planOf(member);
      if (plan.open === undefined || plan.open === needless) return plan;
      if (!(await this.#ask(plan.open, member))) return undefined;
    }
  }

  #ask(topic: Topic, member: Membership): Promise<boolean> {
    const releases = this.#releases.installed.filter(({ folder }) => folder === member.home);
    return ask(topic, { member, plan: this.#open.planOf(member), releases }, this.#choices);
  }

  /**
   * For another folder, or without a file, the user picks one of the charts and overlays in it, or in the workspace.
   */
  async #memberFor(uri: vscode.Uri | undefined): Promise<Membership | undefined> {
    const own = await this.#ownMember(uri);
    if (own !== undefined) return own;
    const folder = uri !== undefined && (await isFolder(uri)) ? uri : undefined;
    const roots = folder ? [folder] : (vscode.workspace.workspaceFolders ?? []).map((each) => each.uri);
    const found = await this.#app.reader.call('sourcesIn', { folders: roots.filter(hasPath).map(pathOf) });
    if (found.length === 0)
      return void showInformation(
        `${folder ? lastParts(folder.path, 1) : 'The workspace'} has no Chart.yaml or kustomization.yaml on a disk.`,
      );
    const items = found.map(itemOf);
    const picked =
      folder && items.length === 1
        ? items[0]
        : await vscode.window.showQuickPick(items, { title: 'Which chart or overlay?' });
    return picked && this.#open.membershipOf(picked.path);
  }

  /** Menus cannot see the files around a file, so they get the paths. */
  #updateMenus(): void {
    const paths = menuPaths(this.#open.documents);
    if (paths.join('\n') !== this.#menuPaths)
      void vscode.commands.executeCommand('setContext', 'kubelab.sourceFiles', paths);
    this.#menuPaths = paths.join('\n');
  }
}

function workspacePaths(): readonly string[] {
  return (vscode.workspace.workspaceFolders ?? []).flatMap(({ uri }) => (hasPath(uri) ? [pathOf(uri)] : []));
}

function itemOf({ type, path }: Source): vscode.QuickPickItem & { readonly path: string } {
  const description = `${type === 'chart' ? 'chart' : 'kustomization'} in ${vscode.workspace.asRelativePath(host.uriOf(path))}`;
  return { label: lastParts(path, 1), description, path };
}

/** On a complete manifest, the user may expect to delete only its own objects. */
function wholeDeletion(target: Target): Parameters<App['confirm']>[0] {
  const detail = 'This file is part of that overlay. To delete a single object, right-click it under Resources.';
  return { message: `Delete all objects of ${titleOf(target)}?`, detail, action: 'Delete All' };
}
