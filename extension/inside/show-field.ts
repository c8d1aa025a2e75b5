// Shows the line of a manifest that a part of an open box comes from.
import { parseRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { ManifestPlace } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { FieldWish } from '../../webview/extension-api.ts';
import type { App } from '../app.ts';
import { manifestFiles } from '../editor/manifests.ts';
import { refOfManifest } from '../kube/resources.ts';
import type { FieldInFile } from '../window/file-places.ts';
import { yamlUri } from '../window/object-documents.ts';
import { vscode } from '../vscode.ts';

interface ShownLine {
  readonly editor: vscode.TextEditor;
  readonly range: vscode.Range;
}

/** An object without a file shows its stored YAML. The focus moves only for an edit. */
export async function showField(app: App, { place, purpose }: FieldWish): Promise<ShownLine | undefined> {
  const ref = parseRef(place.object);
  if (ref === undefined) return undefined;
  const found = await findInFiles(app, place);
  const editsStored = found === undefined && purpose === 'edit';
  if (editsStored) await app.liveFiles.open(ref);
  const document = editsStored
    ? vscode.window.activeTextEditor?.document
    : await vscode.workspace.openTextDocument(found?.uri ?? yamlUri(ref));
  if (document === undefined) return undefined;
  const field = found?.field ?? (await app.reader.call('locate', { text: document.getText(), path: place.path }));
  const start = document.positionAt((found?.manifest.start ?? 0) + field.start);
  const visible = vscode.window.visibleTextEditors.find((each) => each.document === document);
  const viewColumn = visible?.viewColumn ?? (await app.columns.forFiles());
  const editor = await vscode.window.showTextDocument(document, { viewColumn, preserveFocus: purpose === 'look' });
  const { range } = document.lineAt(start.line);
  if (purpose === 'edit') editor.selection = new vscode.Selection(range.end, range.end);
  // A line under the sticky headers would count as visible. At the top of the file there are none, and Apply should
  // stay in sight.
  const isAtTop = editor.visibleRanges[0]?.start.line === 0;
  editor.revealRange(range, vscode.TextEditorRevealType[isAtTop ? 'InCenterIfOutsideViewport' : 'InCenter']);
  return { editor, range };
}

export async function findInFiles(app: App, place: ManifestPlace): Promise<FieldInFile | undefined> {
  const applied = await app.appliedFiles.places.find(place, 'locate').catch(() => undefined);
  return applied ?? (await findInOpenFiles(app, place));
}

/**
 * kubectl in a terminal does not say which file it has applied. If several open manifests name the object, none is
 * chosen.
 */
async function findInOpenFiles(
  { manifests, namespaces, reader }: App,
  { object, path }: ManifestPlace,
): Promise<FieldInFile | undefined> {
  const files = vscode.workspace.textDocuments.filter(
    (document) => vscode.languages.match(manifestFiles(), document) > 0,
  );
  const [only, ...others] = files.flatMap((document) =>
    (manifests.of(document)?.documents ?? []).flatMap((manifest) => {
      const named = refOfManifest(manifest, namespaces.of(document.uri));
      return named !== undefined && refText(named) === object
        ? [{ uri: document.uri, text: document.getText(), manifest }]
        : [];
    }),
  );
  if (only === undefined || others.length > 0) return undefined;
  return {
    ...only,
    field: await reader.call('locate', { text: only.text.slice(only.manifest.start, only.manifest.end), path }),
  };
}
