// Find All References and Rename: sends the question with the files that count to the manifest worker, and converts its
// answer.
import { vscode } from '../../vscode.ts';
import { maxCheckedCharacters } from '../../../lab-cluster/clients/kubectl/yaml-text.ts';
import { liveScheme } from '../../../lab-cluster/manifests/validation/live-edit.ts';
import type { Place } from '../../../lab-cluster/manifests/validation/references/reference-types.ts';
import type { App } from '../../app.ts';
import type { WorkspaceFiles } from '../workspace-files.ts';
import { mentionsBeside, rangeOfPlace, textsInFolderOf } from './nearby-files.ts';
import type { NameQuestion } from './refactor-protocol.ts';
import { reportRename } from './rename-report.ts';

interface Cursor {
  readonly app: App;
  readonly files: WorkspaceFiles;
  readonly document: vscode.TextDocument;
  readonly position: vscode.Position;
}

export async function findReferences(cursor: Cursor, includeDeclaration: boolean): Promise<vscode.Location[]> {
  if (cursor.document.getText().length > maxCheckedCharacters) return [];
  const places = await cursor.app.reader.call('references', await questionAt(cursor));
  return places
    .filter(({ isDeclaration }) => includeDeclaration || !isDeclaration)
    .map((place) => new vscode.Location(vscode.Uri.parse(place.file), rangeOfPlace(place)));
}

export async function prepareRename({
  app,
  document,
  position,
}: Cursor): Promise<{ range: vscode.Range; placeholder: string }> {
  const text = document.getText();
  if (text.length > maxCheckedCharacters) throw new Error('This file is too large to rename anything in it.');
  const found = await app.reader.call('renamable', {
    file: document.uri.toString(),
    text,
    offset: document.offsetAt(position),
  });
  if ('problem' in found) throw new Error(found.problem);
  return { range: rangeOfPlace(found), placeholder: found.name };
}

export async function renameEdits(cursor: Cursor, name: string): Promise<vscode.WorkspaceEdit> {
  const { app, files, document } = cursor;
  const question = await questionAt(cursor);
  const renaming = await app.reader.call('rename', { ...question, name });
  if ('problem' in renaming) throw new Error(renaming.problem);
  if (document.uri.scheme === liveScheme && renaming.kind !== 'label')
    throw new Error(`A ${renaming.kind} in the cluster can’t be renamed. Rename it in its file, and apply that.`);
  const edit = new vscode.WorkspaceEdit();
  for (const change of renaming.changes)
    edit.replace(await uriIfUnchanged(change), rangeOfPlace(change), change.newText);
  const elsewhere = renaming.kind === 'label' ? [] : await mentionsBeside(renaming);
  void reportRename(
    { ...renaming, left: [...renaming.left, ...elsewhere] },
    question.isInWorkspace && files.isIncomplete,
  );
  return edit;
}

async function questionAt({ app, files, document, position }: Cursor): Promise<NameQuestion> {
  const { uri } = document;
  const at = {
    file: uri.toString(),
    text: document.getText(),
    offset: document.offsetAt(position),
    namespace: app.namespaces.of(uri),
  };
  if (vscode.workspace.getWorkspaceFolder(uri) === undefined)
    return { ...at, isInWorkspace: false, others: await textsInFolderOf(uri, (name) => /\.ya?ml$/.test(name)) };
  await files.send();
  return { ...at, isInWorkspace: true, others: await files.ignoredManifests() };
}

/** The watcher reports a change on the disk a moment later. An edit for the earlier text would damage the file. */
async function uriIfUnchanged(place: Place): Promise<vscode.Uri> {
  const document = await vscode.workspace.openTextDocument(vscode.Uri.parse(place.file));
  if (document.getText(rangeOfPlace(place)) === place.text) return document.uri;
  throw new Error(`${vscode.workspace.asRelativePath(document.uri)} has just changed. Try the rename again.`);
}
