// Decides which files a rehearsal takes, from what the user has clicked or opened.
import { vscode } from '../vscode.ts';
import { hasPath } from '../host/places.ts';
import type { RehearsalOrder } from '../../lab-cluster/index.ts';
import type { App } from '../app.ts';
import { isFolder } from '../editor/workspace-files.ts';
import { showInformation } from '../notifications.ts';
import { titleOf, valuesText } from '../sources/file-names.ts';
import { requestFor } from '../sources/uris.ts';
import { keyOfUri, shownName } from './file-keys.ts';

/** What the user chose. Each rehearsal finds its files anew. */
export interface Choice {
  readonly uris: readonly vscode.Uri[];
  readonly previous: readonly vscode.Uri[];
  /** In place of `previous`. `name` is for Git, and `title` for the user. */
  readonly revision?: { readonly name: string; readonly title: string };
  /** Default: all scenarios. */
  readonly only?: readonly string[] | undefined;
}

export interface Subject {
  readonly title: string;
  readonly order: RehearsalOrder;
}

/** If the manifest worker has not read the workspace by then, a file is rehearsed without its neighbours. */
const NEIGHBOURS_MS = 10_000;

/** The explorer passes the clicked file, and then all selected ones. Empty after a message. */
export function chosenUris(app: App, clicked: unknown, selected: unknown): readonly vscode.Uri[] {
  const given = (Array.isArray(selected) && selected.length > 0 ? selected : [clicked]).filter(
    (each) => each instanceof vscode.Uri,
  );
  if (given.length > 0) return given;
  const documents = [vscode.window.activeTextEditor ?? [], vscode.window.visibleTextEditors]
    .flat()
    .map(({ document }) => document);
  const open = documents.find((each) => app.manifests.mayHaveManifests(each) || app.sources.claims(each));
  if (open === undefined) void showInformation('Open a manifest of the application that you want to rehearse.');
  return open === undefined ? [] : [open.uri];
}

/** Undefined if the user cancels a question about values or overlays. */
export async function subjectOf(app: App, { uris, previous, revision, only }: Choice): Promise<Subject | undefined> {
  const [first] = uris;
  if (first === undefined) return undefined;
  const from = await pathsOf(app, previous, uris);
  const upgrade =
    previous.length === 0 && revision === undefined ? '' : `, upgraded from ${revision?.title ?? namesOf(from)}`;
  const sources = uris.length === 1 ? await app.sources.editorFor(first) : undefined;
  if (sources === undefined) {
    const isOneFolder = uris.length === 1 && hasPath(first) && (await isFolder(first));
    // The change may have deleted a file beside this one.
    if (revision !== undefined && uris.length === 1 && !isOneFolder)
      return subjectOf(app, { uris: [vscode.Uri.joinPath(first, '..')], previous, revision, only });
    const paths = await pathsOf(app, uris, previous);
    const request = isOneFolder
      ? await app.sources.load().versionOf(first)
      : requestFor(keyOfUri(first), app.namespace);
    return request && { title: namesOf(paths) + upgrade, order: { ...request, paths, from, only } };
  }
  const target = await sources.targetOf(first);
  if (target === undefined) return undefined;
  const { source, namespace, project, isSealed, release, set = [] } = target;
  const chart = source.type === 'chart' ? { valueFiles: source.valueFiles, release, set } : undefined;
  const title = `${titleOf(target)}${chart ? ` with ${valuesText(source)}` : ''}${upgrade}`;
  return { title, order: { paths: [source.path], from, only, chart, namespace, project, isSealed } };
}

function namesOf(paths: readonly string[]): string {
  return paths.length > 2
    ? `${shownName(paths.at(-1) ?? '')} and ${paths.length - 1} more files`
    : paths.map(shownName).join(' and ');
}

/** A single manifest file comes with the files that belong to it, because its Service is often in another one. */
async function pathsOf(
  app: App,
  uris: readonly vscode.Uri[],
  otherVersion: readonly vscode.Uri[],
): Promise<readonly string[]> {
  const [only, second] = uris;
  const isAlone =
    only === undefined ||
    second !== undefined ||
    (await isFolder(only)) ||
    (await app.reader.call('isSource', { path: keyOfUri(only) }));
  const all = isAlone ? uris : await withNeighbours(app, only);
  // The worker reads only the disk and open documents.
  for (const uri of all) if (!hasPath(uri) && !(await isFolder(uri))) await vscode.workspace.openTextDocument(uri);
  const [own, others] = [uris.map(keyOfUri), otherVersion.map(keyOfUri)];
  return all
    .map(keyOfUri)
    .filter((key) => own.includes(key) || !others.some((other) => `${key}/`.startsWith(`${other}/`)));
}

async function withNeighbours({ warnings, reader }: App, uri: vscode.Uri): Promise<readonly vscode.Uri[]> {
  await new Promise<void>((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      following.dispose();
      resolve();
    };
    const timer = setTimeout(end, NEIGHBOURS_MS);
    const following = warnings.keepCurrent(end);
  });
  const parts = await reader.call('applicationParts', { anchor: uri.toString() });
  return parts.length === 0 ? [uri] : parts.map((part) => vscode.Uri.parse(part));
}
