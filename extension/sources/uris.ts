// Converts between VS Code's documents and the paths that the worker reads.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import type { ProjectRequest } from '../../lab-cluster/manifests/project/project-types.ts';
import { hasPath } from '../host/places.ts';
import { linkFolderOf } from '../lessons/folder-paths.ts';
import type { Spot, Target, Unsaved } from './source-protocol.ts';

/** The scheme of the documents with rendered objects. */
export const renderedScheme = 'kubelab-rendered';

/** In Node the worker reads the disk, so the files of a virtual workspace are no parts of charts. */
export function mayBePart(uri: vscode.Uri): boolean {
  return hasPath(uri) && /\.(?:ya?ml|tpl)$|\/templates\/|\/(?:Kustomization|values\.schema\.json)$/.test(uri.path);
}

export function pathOf(uri: vscode.Uri): string {
  return host
    .pathOf(uri)
    .replaceAll(host.path.sep, '/')
    .replace(/(?<=[^:])\/$/, '');
}

/** The workspace folder that has the file or folder, or that of its shared link, as a part of a request. */
export function projectOf(path: string): Pick<Target, 'project' | 'isSealed'> {
  const ofLink = linkFolderOf(path);
  if (ofLink !== undefined) return { project: ofLink, isSealed: true };
  const folder = vscode.workspace.getWorkspaceFolder(host.uriOf(path));
  return folder === undefined ? {} : { project: pathOf(folder.uri) };
}

/** The namespace of the project's config counts, unless the user has chosen another one than `default`. */
export function requestFor(path: string, namespace: string): ProjectRequest {
  return { paths: [path], ...(namespace !== 'default' && { namespace }), ...projectOf(path) };
}

export function requestOfTarget({ source, release, namespace }: Target): ProjectRequest {
  const chart = source.type === 'chart' ? { valueFiles: source.valueFiles, release, set: [] } : undefined;
  return { ...requestFor(source.path, namespace), namespace, chart };
}

export function withProject(target: Target): Target {
  return { ...target, ...projectOf(target.source.path) };
}

export function rangeOf({ start, end }: Spot): vscode.Range {
  return new vscode.Range(...start, ...end);
}

export function locationOf(spot: Spot): vscode.Location {
  return new vscode.Location(host.uriOf(spot.path), rangeOf(spot));
}

/** `asked` counts even if it is saved, because the editor may have changed its line ends, and with them its offsets. */
export function unsavedTexts(asked?: vscode.TextDocument): Unsaved {
  const documents = vscode.workspace.textDocuments.filter(
    (each) => hasPath(each.uri) && (each.isDirty || each === asked),
  );
  return Object.fromEntries(documents.map((document) => [pathOf(document.uri), document.getText()]));
}
