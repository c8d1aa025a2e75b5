// Finds the edit that repairs a mistake of a try or settles one of its questions, if there is only one and it does no
// harm.
import { nameKey, objectNameOf } from '../../manifests/application/object-names.ts';
import { problemsOfPart } from '../../manifests/project/refused-file.ts';
import type { ManifestPart } from '../../manifests/project/project-types.ts';
import type { Fix, TextChange } from '../../manifests/validation/manifest-types.ts';
import { editedFields } from '../../manifests/validation/warnings/field-edits.ts';
import type { LineEdit, ResultFinding } from '../../pictures/result-types.ts';
import type { Written } from './trial.ts';
import type { TryCause } from './try-types.ts';

type Cause = Pick<TryCause, 'type' | 'name' | 'places' | 'objects'>;

/** Only plain manifests get one. A line of a chart or a base may also serve other releases. */
export function certainFix(written: Written, cause: Cause): ResultFinding['fix'] {
  const [place, second] = cause.places;
  if (cause.type === 'warning' || place === undefined) return undefined;
  // The second line of a question is the one that disagrees, but that of a mistake needs an edit of its own.
  if (cause.type === 'mistake' && second !== undefined) return undefined;
  const { source } = written.release.parts.find(({ path }) => written.request.showPath(path) === place.file) ?? {};
  // The card shows the new lines, and those of a Secret must stay hidden.
  if (source === undefined || !('text' in source) || cause.objects[0]?.kind === 'Secret') return undefined;
  const fix = cause.name === 'invalid' ? fixOfError(written, source, place.line) : fixOfMistake(written, source, cause);
  return fix && { title: fix.title, ...lineEditOf(source, fix.changes) };
}

function fixOfError({ request }: Written, source: ManifestPart, line: number): Fix | undefined {
  // The offsets of a fix are those of the text with its variables filled in.
  if (source.fills?.length || /^kind:\s*["']?Secret\b/m.test(source.text)) return undefined;
  const errors = problemsOfPart(source, request.project.definitions).filter(
    (each) => each.severity === 'error' && each.line === line,
  );
  const [fix] = errors.length === 1 ? (errors[0]?.fixes ?? []) : [];
  return fix?.isCertain === true ? fix : undefined;
}

function fixOfMistake({ model, release }: Written, source: ManifestPart, cause: Cause): Fix | undefined {
  const names = new Set(cause.objects.map(nameKey));
  const objects = model.around.objects.filter(
    (object) => object.kind !== 'Secret' && names.has(nameKey(objectNameOf(object))),
  );
  for (const { name, object, path, repair } of objects.flatMap((each) => model.mistakesOf(each))) {
    if (name !== cause.name || repair.harm !== 'none' || repair.edits === undefined) continue;
    const { path: file, line, document } = release.placeOf(objectNameOf(object), path) ?? {};
    if (document === undefined || file !== source.path || line !== cause.places[0]?.line) continue;
    const change = editedFields(source.text.slice(document.start, document.end), repair.edits);
    return (
      change && {
        title: repair.text,
        changes: [{ ...change, start: document.start + change.start, end: document.start + change.end }],
      }
    );
  }
  return undefined;
}

function lineEditOf({ path, text }: ManifestPart, changes: readonly TextChange[]): LineEdit {
  const edited = changes
    .toSorted((a, b) => b.start - a.start)
    .reduce((rest, change) => rest.slice(0, change.start) + change.text + rest.slice(change.end), text);
  const [before, after] = [text.split(/\r?\n/), edited.split(/\r?\n/)];
  // Each side keeps at least one line, so that the edit always has a range and a text.
  const mostShared = Math.min(before.length, after.length) - 1;
  let [head, tail] = [0, 0];
  while (head < mostShared && before[head] === after[head]) head++;
  while (head + tail < mostShared && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  return {
    path,
    line: head + 1,
    before: before.slice(head, before.length - tail),
    after: after.slice(head, after.length - tail),
  };
}
