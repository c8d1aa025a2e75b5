// Writes proven repairs into the texts of manifests, whose comments and layout stay. Pure.
import { stringify } from 'yaml';
import { findEdits } from '../../lab-cluster/base/text/line-edits.ts';
import { editedFields, isJsonText } from '../../lab-cluster/manifests/validation/warnings/field-edits.ts';
import type { ProvenRepair } from '../../lab-cluster/index.ts';

/** By path, with LF. */
export type Texts = ReadonlyMap<string, string>;

type Change = ProvenRepair['changes'][number];

/** The changed files. Undefined unless every change can be written, because a part of a repair is not proven. */
export function repairedTexts(rehearsed: Texts, repairs: readonly ProvenRepair[]): Texts | undefined {
  const changes = repairs.flatMap((repair) => repair.changes);
  const keyOf = ({ place }: Change): string => `${place?.document?.start} ${place?.path}`;
  const places = new Map(changes.map((change) => [keyOf(change), change.place]));
  const texts = new Map<string, string>();
  // From the end, so that the offsets of the other documents stay right.
  for (const [key, place] of [...places].sort(([, a], [, b]) => (b?.start ?? 0) - (a?.start ?? 0))) {
    if (place?.document === undefined) return undefined;
    const { start, end } = place.document;
    const text = texts.get(place.path) ?? rehearsed.get(place.path) ?? '';
    const repaired = repairedDocument(
      text.slice(start, end),
      changes.filter((change) => keyOf(change) === key),
    );
    if (repaired === undefined) return undefined;
    texts.set(place.path, text.slice(0, start) + repaired + text.slice(end));
  }
  return texts;
}

/** The changed lines with their signs, and without their common indentation. */
export function changedLines(before: string, after: string): readonly string[] {
  const [old, next] = [before.split('\n'), after.split('\n')];
  return findEdits(old, next).flatMap(({ from, to, newFrom, newTo }, index) => {
    const lines = [...old.slice(from, to), ...next.slice(newFrom, newTo)];
    const indent = Math.min(...lines.map((line) => line.search(/\S/)).filter((column) => column >= 0));
    const signed = lines.map((line, at) => `${at < to - from ? '-' : '+'} ${line.slice(indent)}`);
    return [...(index > 0 ? ['  …'] : []), ...signed.filter((line) => line !== '+ ---')];
  });
}

/** What a repair sets in the objects themselves, for the user who writes it into a template or a patch. */
export function objectLines({ changes }: ProvenRepair): readonly string[] {
  const added = (value: unknown): readonly string[] =>
    manifestYaml(value)
      .trimEnd()
      .split('\n')
      .map((line) => `+ ${line}`);
  return changes.flatMap((change) => [
    ...change.edits.flatMap((edit) => {
      const depth = edit.path.findLastIndex((step) => typeof step === 'string');
      const field = String(edit.path[depth]);
      const head = `  # ${change.object.kind} ${change.object.name}: ${edit.path.slice(0, depth).join('.')}`;
      if (edit.op === 'set')
        return [head, ...added({ [field]: depth < edit.path.length - 1 ? [edit.value] : edit.value })];
      return [head, `- ${edit.path.slice(depth).join('.')}`, ...(edit.op === 'rename' ? [`+ ${edit.key}`] : [])];
    }),
    ...(change.added === undefined ? [] : added(change.added)),
  ]);
}

function repairedDocument(text: string, changes: readonly Change[]): string | undefined {
  const edits = changes.flatMap((change) => change.edits);
  const change = edits.length === 0 ? { start: 0, end: 0, text: '' } : editedFields(text, edits);
  if (change === undefined) return undefined;
  const edited = text.slice(0, change.start) + change.text + text.slice(change.end);
  const added = new Set(
    changes.flatMap((each) => (each.added === undefined ? [] : [`---\n${manifestYaml(each.added)}`])),
  );
  if (added.size === 0) return edited;
  // Other tools read only one object from a JSON file.
  return isJsonText(text) ? undefined : `${edited}${edited.endsWith('\n') ? '' : '\n'}${[...added].join('')}`;
}

function manifestYaml(value: unknown): string {
  return stringify(value, { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false });
}
