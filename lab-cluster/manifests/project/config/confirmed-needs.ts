// Writes "My cluster has it" into the text of .kubelab/config.yaml. The user's comments and formatting stay.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { isMap, valueAt } from '../../../clients/kubectl/values.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import type { FieldEdit } from '../../application/model-types.ts';
import { editedFields } from '../../validation/warnings/field-edits.ts';
import { scalarText } from '../../validation/yaml-edits.ts';
import { CONFIG_FILE } from '../project-root.ts';

export type Confirmed = { readonly ok: true; readonly text: string } | { readonly ok: false; readonly problem: string };

/** Undefined for a kind that has no keys. */
type Keys = readonly string[] | undefined;

/** A repository may come from a stranger, whose link could lead to any of the user's files. */
export const LINKED_CONFIG = `${CONFIG_FILE} is behind a symbolic link, so kubelab doesn't write to it. Add the line under \`needs\` yourself`;

/** The kinds whose confirmation names the keys that it covers. */
const WITH_KEYS = /^(?:Secret|ConfigMap)\//;

/**
 * `confirmations` are such as `Secret/shop/db:user,password`. `text` is empty if there is no config yet. An entry keeps
 * the keys and the data that it already has.
 */
export function withConfirmedNeeds(text: string, confirmations: readonly string[]): Confirmed {
  let edited = text;
  for (const confirmation of confirmations) {
    const [object = '', list] = confirmation.split(':');
    const keys = WITH_KEYS.test(object) ? [...new Set(list?.split(','))] : undefined;
    const next = withConfirmedNeed(edited, object, keys);
    if (next === undefined)
      return {
        ok: false,
        problem: `kubelab can't edit ${CONFIG_FILE} safely. Check that it's valid YAML, or add "${entryText(object, keys)}" under \`needs\` yourself`,
      };
    edited = next;
  }
  return { ok: true, text: edited };
}

function withConfirmedNeed(text: string, object: string, keys: Keys): string | undefined {
  const read = readDocument(text);
  if (!read.ok) return undefined;
  if (read.value === undefined || read.value === null) return withFirstNeed(text, object, keys);
  if (!isMap(read.value) || !isMap(read.value['needs'] ?? {})) return undefined;
  const edits = editsOf(valueAt(read.value, ['needs', object]), ['needs', object], keys);
  if (edits.length === 0) return text;
  const change = editedFields(text, edits);
  return change && text.slice(0, change.start) + change.text + text.slice(change.end);
}

function editsOf(entry: unknown, path: Path, keys: Keys): readonly FieldEdit[] {
  const given = keys ?? [];
  if (isMap(entry))
    return given
      .filter((key) => !Object.hasOwn(entry, key))
      .map((key) => ({ op: 'set', path: [...path, key], value: null }));
  if (Array.isArray(entry))
    return given
      .filter((key) => !entry.includes(key))
      .map((value, index) => ({ op: 'set', path: [...path, entry.length + index], value }));
  return entry === true && given.length === 0 ? [] : [{ op: 'set', path, value: keys ?? true }];
}

/** For a text that has only comments, or nothing. */
function withFirstNeed(text: string, object: string, keys: Keys): string | undefined {
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
  const start = text === '' || text.endsWith('\n') ? text : text + lineEnd;
  const edited = start + ['needs:', `  ${entryText(object, keys)}`, ''].join(lineEnd);
  const read = readDocument(edited);
  return read.ok && deepEqual(valueAt(read.value, ['needs', object]), keys ?? true) ? edited : undefined;
}

function entryText(object: string, keys: Keys): string {
  return `${scalarText(object)}: ${keys === undefined ? 'true' : `[${keys.map((key) => scalarText(key)).join(', ')}]`}`;
}
