// The names by which the worker knows files: a path on the disk, or the URI of a document that has none.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { hasPath } from '../host/places.ts';
import { pathOf } from '../sources/uris.ts';

export function keyOfUri(uri: vscode.Uri): string {
  return hasPath(uri) ? pathOf(uri) : uri.toString();
}

export function uriOfKey(key: string): vscode.Uri {
  // A single letter is a drive.
  return /^[\w+.-]{2,}:/.test(key) ? vscode.Uri.parse(key) : host.uriOf(key);
}

/** A file outside the workspace, such as that of a lesson, has only its own name. */
export function shownName(key: string): string {
  const uri = uriOfKey(key);
  const folder = vscode.workspace.getWorkspaceFolder(uri)?.uri.path;
  return (folder && uri.path.slice(folder.length + 1)) || uri.path.slice(uri.path.lastIndexOf('/') + 1);
}

/** What the user sees now. Undefined if the file is gone. */
export async function presentText(key: string): Promise<string | undefined> {
  const open = vscode.workspace.textDocuments.find(({ uri, isClosed }) => !isClosed && keyOfUri(uri) === key);
  return open?.getText() ?? host.files.readManifest(key);
}
