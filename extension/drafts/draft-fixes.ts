// Finds the editor's quick fix for a mistake in a draft.
import type { Fix } from '../../lab-cluster/manifests/validation/manifest-types.ts';
import type { Problem } from '../../lab-cluster/pictures/diagram-types.ts';
import type { App } from '../app.ts';
import type { PreviewAnswer } from '../editor/manifest-protocol.ts';
import { vscode } from '../vscode.ts';

/** Undefined unless the file is open, and its warning about this mistake has a fix that is more than a guess. */
export function fixOf(
  { manifests }: App,
  { uris }: PreviewAnswer,
  { place, key }: Problem,
): { readonly document: vscode.TextDocument; readonly fix: Fix } | undefined {
  const uri = place && uris[place.file];
  const document = vscode.workspace.textDocuments.find((each) => String(each.uri) === uri);
  if (place === undefined || document === undefined || place.line > document.lineCount) return undefined;
  // The warning may underline the parent of the faulty line, as that of a selector does.
  const end = document.offsetAt(document.lineAt(place.line - 1).range.end);
  const { start = 0 } = manifests.of(document)?.documents.findLast((each) => each.start <= end) ?? {};
  const fix = manifests
    .problemsIn(document, new vscode.Range(document.positionAt(start), document.positionAt(end)))
    .findLast(({ code }) => code === mistakeName(key))
    ?.fixes.find(({ isLastResort }) => !isLastResort);
  return fix && { document, fix };
}

/** The key of a problem lists its object, the name of its mistake, and its field. */
function mistakeName(key: string): unknown {
  return (JSON.parse(key) as readonly unknown[])[1];
}
