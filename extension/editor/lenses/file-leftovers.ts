// Finds the objects that were renamed or removed in a plain file, and the line on which to offer their deletion.
import { vscode } from '../../vscode.ts';
import type { ApplyForecast } from '../../../lab-cluster/index.ts';
import type { ObjectRef } from '../../../lab-cluster/clients/kubectl/resources.ts';
import type { Reading } from '../../../lab-cluster/manifests/validation/manifest-types.ts';
import type { App } from '../../app.ts';
import type { WorkspaceFiles } from '../workspace-files.ts';
import type { AppliedObject } from './leftovers.ts';

interface ComparedFile {
  readonly document: vscode.TextDocument;
  readonly reading: Reading;
  /** In the order of the manifests. */
  readonly forecasts: readonly (ApplyForecast | undefined)[];
}

export async function leftoversOf(
  { leftovers, reader, manifests }: App,
  files: WorkspaceFiles,
  { document, reading, forecasts }: ComparedFile,
  hold: (ref: ObjectRef) => void,
): Promise<readonly AppliedObject[]> {
  const file = String(document.uri);
  leftovers.note(
    file,
    forecasts.flatMap((forecast) => forecast?.objects ?? []),
  );
  const written = reading.documents.map((each, index) =>
    each.items > 0 ? forecasts[index]?.objects.map(({ names }) => names) : [each],
  );
  const found = written.includes(undefined)
    ? []
    : leftovers.find(
        file,
        written.flatMap((names) => names ?? []),
        hold,
      );
  if (found.length === 0 || !isComplete(document.getText(), reading)) return [];
  await files.send();
  const onDisk = await reader
    .call('namesElsewhere', { file, kinds: found.map(({ names }) => names.kind) })
    .catch(() => undefined);
  const others = vscode.workspace.textDocuments.filter((each) => each !== document && manifests.mayHaveManifests(each));
  return onDisk === undefined
    ? []
    : leftovers.without(found, [...onDisk, ...others.flatMap((each) => manifests.of(each)?.documents ?? [])]);
}

/** False while the user types: a manifest has an error, or a part of the text is not recognised as a manifest. */
function isComplete(text: string, { documents, problems }: Reading): boolean {
  const gaps = [...documents, { start: text.length }].map(({ start }, index) =>
    text.slice(documents[index - 1]?.end ?? 0, start),
  );
  return (
    documents.every(
      ({ isReadable, isTemplate, name, items }) => isReadable && !isTemplate && (name !== '' || items > 0),
    ) &&
    !problems.some(({ severity, isNearMiss }) => severity === 'error' || isNearMiss) &&
    gaps.every((gap) => gap.replace(/#.*|^(?:---|\.\.\.)/gm, '').trim() === '')
  );
}

/** Above the new name of a renamed object. Otherwise between the first two manifests, or at the end of the file. */
export function leftoverLine(
  { document, reading: { documents }, forecasts }: ComparedFile,
  [first]: readonly AppliedObject[],
): number {
  const ofKind = documents.filter(({ kind }) => kind === first?.names.kind);
  const renamed =
    ofKind.find((each) => forecasts[documents.indexOf(each)]?.objects[0]?.stored === undefined) ?? ofKind[0];
  const name =
    renamed === undefined
      ? -1
      : document
          .getText()
          .slice(renamed.start, renamed.end)
          .search(/^metadata:/m);
  if (renamed !== undefined && name > 0) return document.positionAt(renamed.start + name).line;
  return Math.min(document.positionAt(documents[0]?.end ?? 0).line + 1, document.lineCount - 1);
}
