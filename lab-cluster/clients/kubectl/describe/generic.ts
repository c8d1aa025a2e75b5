// Describes an object of a kind that has no describer of its own, field by field.
import { plainText, sortedEntries } from '../../../api/shared/go/go-values.ts';
import { isMap, type JsonMap } from '../values.ts';
import type { Lines } from './describer.ts';
import type { Fields } from './fields.ts';
import { indented, labelsAndAnnotations } from './lines.ts';

const ACRONYMS = ['API', 'URL', 'UID', 'OSB', 'GUID'];

export function genericLines(object: Fields): Lines {
  const whole = object.value as JsonMap;
  const shownAbove = { name: undefined, namespace: undefined, labels: undefined, annotations: undefined, managedFields: undefined };
  const rest = { ...whole, metadata: { ...(whole['metadata'] as JsonMap), ...shownAbove } };
  return [`Name:\t${object.name}`, `Namespace:\t${object.namespace}`, ...labelsAndAnnotations(object), ...fieldLines(rest)];
}

function fieldLines(map: JsonMap): Lines {
  return sortedEntries(map).flatMap(([key, value]) => {
    if (typeof value !== 'object' || value === null) return [`${titleOf(key)}:\t${plainText(value)}`];
    const items: readonly unknown[] = Array.isArray(value) ? value : [value];
    return [`${titleOf(key)}:`, ...indented(items.flatMap((item) => (isMap(item) ? fieldLines(item) : [plainText(item)])))];
  });
}

/** `apiVersion` becomes `API Version`. A key with other characters than letters and dashes stays as it is. */
function titleOf(key: string): string {
  if (/[^\p{L}-]/u.test(key)) return key;
  const words = key.match(/\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|-+/gu) ?? [key];
  return words
    .map((word) => (ACRONYMS.includes(word.toUpperCase()) ? word.toUpperCase() : word.charAt(0).toUpperCase() + word.slice(1)))
    .join(' ');
}
