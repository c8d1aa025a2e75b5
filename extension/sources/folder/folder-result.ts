// Ends Apply Folder on its result: tries the same files as `kubelab try` does, and gives the outcome to the card and to
// Problems.
import { host } from '#host';
import { counted } from '../../../lab-cluster/base/text/phrases.ts';
import type { ProjectRequest } from '../../../lab-cluster/manifests/project/project-types.ts';
import type { ResultState } from '../../../webview/protocol.ts';
import type { App } from '../../app.ts';
import { textOf } from '../../lab/errors.ts';
import { readUserImages } from '../../lab/user-images.ts';
import type { FilePrints } from '../../project/result/file-prints.ts';
import type { KeptResult } from '../../project/result/folder-results.ts';
import { readSetting } from '../../settings.ts';
import { vscode } from '../../vscode.ts';
import { folderTitle } from '../file-names.ts';
import type { Unsaved } from '../source-protocol.ts';

export interface AppliedFolder {
  readonly request: ProjectRequest;
  /** Set if it has gone to the namespace of an earlier Apply, which the request does not name. */
  readonly earlierNamespace: string | undefined;
  /** The texts of open editors, and the fingerprints of all files, as they were applied. */
  readonly unsaved: Unsaved;
  readonly prints: FilePrints;
  /** Sentences about the cluster that was chosen for it. */
  readonly cluster: readonly string[];
}

/** Shows the card at once, and fills it in when the try has ended. */
export async function showResult(app: App, folder: AppliedFolder): Promise<void> {
  const checking = keptResult(app, folder, { type: 'checking' });
  app.results.keep(checking);
  const isShown = reveal(app);
  const state = await tryFolder(app, folder);
  if (app.results.current !== checking) return;
  app.results.keep({ ...checking, state });
  if (isShown || state.type !== 'done') return;
  const count = (wanted: string): number => state.result.findings.filter(({ type }) => type === wanted).length;
  vscode.window.setStatusBarMessage(
    `${checking.title} ${counted(count('mistake'), 'mistake')}, ${counted(count('warning'), 'warning')}`,
    12_000,
  );
}

/**
 * For an Apply that the cluster has partly rejected, which has a card of its own. The result replaces that card only if
 * the files explain the rejection. Otherwise the cause lies in this cluster, and a try in a fresh one would say that
 * all is well.
 */
export async function showResultIfInvalid(app: App, folder: AppliedFolder): Promise<void> {
  app.results.keep(undefined);
  const { newest } = app.lab.state ?? {};
  const state = await tryFolder(app, folder);
  const isInvalid =
    state.type === 'done' && state.result.findings.some(({ name }) => name === 'invalid' || name === 'rejected');
  if (!isInvalid || !app.lab.isRunning || app.results.current !== undefined || app.lab.state?.newest !== newest) return;
  app.rejections.clear();
  app.results.keep(keptResult(app, folder, state));
  reveal(app);
}

function keptResult({ lab }: App, { request, prints, cluster }: AppliedFolder, state: ResultState): KeptResult {
  const uri = host.uriOf(request.paths[0] ?? '');
  const isRoot = String(vscode.workspace.getWorkspaceFolder(uri)?.uri) === String(uri);
  const path = isRoot ? '.' : vscode.workspace.asRelativePath(uri, false);
  const command = `kubelab try ${/\s/.test(path) ? `"${path}"` : path}`;
  return {
    title: folderTitle(request),
    command,
    cluster,
    state,
    request,
    prints,
    revision: lab.state?.revision ?? 0,
    appliedMs: lab.nowMs(),
  };
}

/** Returns false if the user wants no cluster view after an Apply, or is stepping through the cluster. */
function reveal({ clusterView, debug }: App): boolean {
  const isWanted =
    clusterView.isOpen || readSetting(vscode.workspace.getConfiguration(), 'kubelab.openClusterViewOnApply');
  if (!isWanted || debug.isAttached) return false;
  clusterView.results.show();
  return true;
}

async function tryFolder(
  app: App,
  { request, earlierNamespace: namespace, unsaved }: AppliedFolder,
): Promise<ResultState> {
  const { images } = await readUserImages();
  const tried = await app.projects
    .call('projectTry', { request: { ...request, ...(namespace && { namespace }) }, images, unsaved })
    .catch(textOf);
  app.log('', `# kubelab try: ${folderTitle(request)}`, ...(typeof tried === 'string' ? [tried] : tried.lines));
  return typeof tried === 'string' ? { type: 'untried', reason: tried } : { type: 'done', result: tried.result };
}
