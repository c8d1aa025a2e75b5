// Makes and opens links, for VS Code and for the page.
import { host } from '#host';
import { decodeText } from '../../lab-cluster/base/text/file-text.ts';
import { type Link, LINK_LIMITS } from '../../lab-cluster/features/links/link-format.ts';
import { fragmentOf, MAX_LINK_CHARACTERS, readLink, TOO_LONG } from '../../lab-cluster/features/links/link-text.ts';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { LearnerFiles } from '../lessons/learner-files.ts';
import type { App } from '../app.ts';
import { textOf } from '../lab/errors.ts';
import { showError, showInformation, showWarning } from '../notifications.ts';
import { withReplay } from '../time/travel.ts';
import { vscode } from '../vscode.ts';
import { createEditorScreen } from './editor-screen.ts';
import { allowedFiles, checkFileNames, filesToShare } from './link-files.ts';
import {
  describeFilesLink,
  describeLink,
  emptyClusterText,
  openedText,
  printable,
  scriptText,
} from './link-sentences.ts';
import type { LinkScreen, LinkSupport, MadeLink, MadeLinks } from './link-support.ts';
import { LinkVisit } from './link-visit.ts';

const filters = { 'Kubelab links': ['kubelab-link'] };

export class Links implements LinkSupport {
  screen: LinkScreen;
  readonly #app: App;
  readonly #visit: LinkVisit;

  constructor(app: App) {
    this.#app = app;
    this.screen = createEditorScreen(app);
    this.#visit = new LinkVisit(app, () => this.screen);
    app.extension.subscriptions.push(this.#visit);
  }

  async make(): Promise<MadeLinks | undefined> {
    const app = this.#app;
    if (!(await app.ensureCluster())) return undefined;
    const { heldUs: timeUs, box } = app.clusterView.shown;
    const isShared = (action: { readonly timeUs: number }): boolean => timeUs === undefined || action.timeUs <= timeUs;
    const work = app.work.current;
    const used = { commands: work.commands.filter(isShared), paths: work.paths.filter(isShared) };
    const commands = used.commands.map(({ line }) => line.slice(0, LINK_LIMITS.commandCharacters));
    const { leftOut, ...files } = await filesToShare(app, used, this.screen);
    const paths = Object.keys(files.files);
    let ofFiles: MadeLink | undefined;
    try {
      if (paths.length > 0) ofFiles = describeFilesLink(this.#fragmentWith(files), files.files, leftOut);
      const written = await withReplay(
        app,
        'Creating the link',
        app.lab.call('makeLink', { ...files, commands, ...(box && { box }), ...(timeUs !== undefined && { timeUs }) }),
      );
      if (written === undefined) return undefined;
      const ofCluster = describeLink(written, { files: paths, commands, leftOut, isPast: timeUs !== undefined });
      return ofFiles === undefined ? [ofCluster] : [ofFiles, ofCluster];
    } catch (error) {
      if (ofFiles === undefined) throw new Error(`The link cannot be created: ${textOf(error)}.`);
      const warning = `A link to the whole cluster cannot be created: ${textOf(error)}.`;
      return [{ ...ofFiles, warnings: [warning, ...ofFiles.warnings] }];
    }
  }

  async open(source?: unknown): Promise<boolean> {
    try {
      const address = await addressIn(source ?? (await askForLink()));
      return address !== undefined && (await this.#open(address));
    } catch (error) {
      void showError(`The link cannot be opened: ${printable(textOf(error)).slice(0, 300).replace(/\.$/, '')}.`);
      return false;
    }
  }

  openCopy(fork: LabMethods['openWork']['params'], given: Link['files']): Promise<boolean> {
    const texts = allowedFiles(given);
    return this.#visit.enter({
      isCopy: true,
      files: texts,
      open: () => this.#app.lab.call('openWork', fork),
      show: ({ isExact, commands }, files) => {
        const text = `This cluster is a copy. Changes here do not affect the marks.${isExact ? '' : ' Its replay differed, and pods may have other names.'}`;
        this.#app.log('', '# A replayed cluster', ...commands.map((line) => `$ ${printable(line)}`));
        return this.#show(files, { files: texts, commands }, { text, isWarning: false });
      },
    });
  }

  mayLeave(): Promise<boolean> {
    return this.#visit.mayLeave();
  }

  async saveAsFile(address: string): Promise<void> {
    const defaultUri = vscode.Uri.joinPath(host.homeFolder(), 'cluster.kubelab-link');
    const uri = await vscode.window.showSaveDialog({ title: 'Save the link', defaultUri, filters });
    if (uri !== undefined) await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(`${address}\n`));
  }

  /** The link names the version of Kubernetes, because another version may reject the same files. */
  #fragmentWith(files: Pick<Link, 'files' | 'open'>): string {
    const { minor: kubernetes, featureGates } = this.#app.lab.state?.kubernetes ?? {};
    const options = { ...(kubernetes && { kubernetes }), ...(featureGates && { featureGates }) };
    return fragmentOf({ options, ...files, commands: [] });
  }

  async #open(address: string): Promise<boolean> {
    const link = readLink(address);
    checkFileNames(link.files);
    return this.#visit.enter({
      files: link.files,
      confirm: () => this.#visit.confirm(link),
      open: () => this.#app.lab.call('openLink', { address }),
      show: (outcome, files) => this.#showLink(link, outcome, files),
    });
  }

  async #showLink(link: Link, outcome: LabMethods['openLink']['result'], files: LearnerFiles): Promise<void> {
    const app = this.#app;
    const commands = link.commands.map((line) => ({ line, timeUs: 0 }));
    const paths = Object.keys(link.files).map((path) => ({ path, folders: 'none' as const }));
    app.work.replace({ commands, paths: [{ folder: host.uriOf(files.folder), paths, timeUs: 0 }] });
    const isEmpty = outcome.type === 'script' && commands.length === 0;
    const hasOnlyFiles = isEmpty && paths.length > 0;
    const { text, isWarning } = isEmpty
      ? { text: emptyClusterText(hasOnlyFiles), isWarning: false }
      : openedText(outcome, app.lab.state);
    const printed = outcome.type === 'script' ? [printable(outcome.output)] : [];
    app.log('', '# A shared link', ...link.commands.map((line) => `$ ${printable(line)}`), ...printed, text);
    const intro = outcome.type === 'script' ? scriptText(link.commands, outcome.output) : undefined;
    await this.#show(files, link, { text, isWarning }, intro);
    if (link.box !== undefined) app.clusterView.showBox(link.box);
    const manifest = hasOnlyFiles ? firstManifest(link, files) : undefined;
    if (manifest !== undefined) await vscode.commands.executeCommand('kubelab.previewApplication', manifest);
  }

  async #show(
    files: LearnerFiles,
    link: Pick<Link, 'open' | 'files' | 'commands'>,
    { text, isWarning }: ReturnType<typeof openedText>,
    intro?: string,
  ): Promise<void> {
    const app = this.#app;
    await this.screen.show(host.uriOf(files.folder), firstManifest(link, files), intro);
    const buttons = [
      ...(app.lab.state?.paused === true ? ['Resume'] : []),
      ...(link.commands.length > 0 ? ['Show Its Commands'] : []),
    ];
    void (isWarning ? showWarning : showInformation)(text, ...buttons).then((choice) => {
      if (choice === 'Resume') void vscode.commands.executeCommand('kubelab.resume');
      else if (choice !== undefined) app.showLog();
    });
  }
}

/** Only a YAML file opens by itself, because another extension may run what other types of files say. */
function firstManifest(link: Pick<Link, 'open' | 'files'>, files: LearnerFiles): vscode.Uri | undefined {
  const first = [link.open ?? '', ...Object.keys(link.files)].find((name) => /\.ya?ml$/.test(name));
  return first === undefined ? undefined : host.uriOf(files.pathOf(first));
}

async function askForLink(): Promise<string | vscode.Uri | undefined> {
  const title = 'Open a link';
  const text = await vscode.window.showInputBox({
    title,
    prompt: 'Paste the link. To choose a file instead, leave this empty.',
    ignoreFocusOut: true,
  });
  return text?.trim() === '' ? (await vscode.window.showOpenDialog({ title, filters }))?.[0] : text;
}

async function addressIn(source: unknown): Promise<string | undefined> {
  if (!(source instanceof vscode.Uri)) return typeof source === 'string' ? source : undefined;
  if ((await vscode.workspace.fs.stat(source)).size > MAX_LINK_CHARACTERS) throw new Error(TOO_LONG);
  return decodeText(await vscode.workspace.fs.readFile(source), source.path);
}
