// Writes "My cluster has it" into the text of .kubelab/config.yaml. The user's comments and formatting stay.
import { isMap, valueAt } from '../../../clients/kubectl/values.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { editedFields } from '../../validation/warnings/field-edits.ts';
import { scalarText } from '../../validation/yaml-edits.ts';
import { CONFIG_FILE } from '../project-root.ts';

export type Confirmed = { readonly ok: true; readonly text: string } | { readonly ok: false; readonly problem: string };

/** A repository may come from a stranger, whose link could lead to any of the user's files. */
export const LINKED_CONFIG = `${CONFIG_FILE} is behind a symbolic link, so kubelab doesn't write to it. Add the line under \`needs\` yourself`;

/**
 * `needs` are keys such as `Secret/shop/db`. `text` is empty if there is no config yet. An entry that gives data stays
 * as it is.
 */
export function withConfirmedNeeds(text: string, needs: readonly string[]): Confirmed {
  let edited = text;
  for (const need of needs) {
    const next = withConfirmedNeed(edited, need);
    if (next === undefined)
      return {
        ok: false,
        problem: `kubelab can't edit ${CONFIG_FILE} safely. Check that it's valid YAML, or add "${need}: true" under \`needs\` yourself`,
      };
    edited = next;
  }
  return { ok: true, text: edited };
}

function withConfirmedNeed(text: string, need: string): string | undefined {
  const read = readDocument(text);
  if (!read.ok) return undefined;
  if (read.value === undefined || read.value === null) return withFirstNeed(text, need);
  if (!isMap(read.value) || !isMap(read.value['needs'] ?? {})) return undefined;
  const entry = valueAt(read.value, ['needs', need]);
  if (entry === true || isMap(entry)) return text;
  const change = editedFields(text, [{ op: 'set', path: ['needs', need], value: true }]);
  return change && text.slice(0, change.start) + change.text + text.slice(change.end);
}

/** For a text that has only comments, or nothing. */
function withFirstNeed(text: string, need: string): string | undefined {
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
  const start = text === '' || text.endsWith('\n') ? text : text + lineEnd;
  const edited = start + ['needs:', `  ${scalarText(need)}: true`, ''].join(lineEnd);
  const read = readDocument(edited);
  return read.ok && valueAt(read.value, ['needs', need]) === true ? edited : undefined;
}
