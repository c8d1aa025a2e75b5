// Describes an object of a kind that has no describer of its own, field by field.
import type { Release } from '../../../api/shared/releases/release.ts';
import { upperFirst } from '../../../base/text/phrases.ts';
import { plainText, sortedEntries } from '../../../api/shared/go/go-values.ts';
import { isMap, type JsonMap } from '../values.ts';
import type { Lines } from './describer.ts';
import type { Fields } from './fields.ts';
import { indented, labelsAndAnnotations } from './lines.ts';

const ACRONYMS = ['API', 'URL', 'UID', 'OSB', 'GUID'];

export function genericLines(object: Fields, release: Release): Lines {
  const whole = object.value as JsonMap;
  const shownAbove = {
    name: undefined,
    namespace: undefined,
    labels: undefined,
    annotations: undefined,
    managedFields: undefined,
  };
  const rest = { ...whole, metadata: { ...(whole['metadata'] as JsonMap), ...shownAbove } };
  return [
    `Name:\t${object.name}`,
    `Namespace:\t${object.namespace}`,
    ...labelsAndAnnotations(object),
    ...fieldLines(rest, release),
  ];
}

function fieldLines(map: JsonMap, release: Release): Lines {
  return sortedEntries(map).flatMap(([key, value]) => {
    if (typeof value !== 'object' || value === null) return [`${titleOf(key, release)}:\t${plainText(value)}`];
    const items: readonly unknown[] = Array.isArray(value) ? value : [value];
    return [
      `${titleOf(key, release)}:`,
      ...indented(items.flatMap((item) => (isMap(item) ? fieldLines(item, release) : [plainText(item)]))),
    ];
  });
}

/** `apiVersion` becomes `API Version`. A key with other characters than letters and dashes stays as it is. */
function titleOf(key: string, release: Release): string {
  if (/[^\p{L}-]/u.test(key)) return key;
  const keepsAcronyms = release.has('DescribeKeepsAcronyms');
  const lowersAcronyms = release.has('DescribeLowersAcronyms') && !keepsAcronyms;
  const words = key.match(
    keepsAcronyms ? /\p{Lu}{3,}\p{Ll}+|\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|-+/gu : /\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|-+/gu,
  ) ?? [key];
  return words
    .map((word) =>
      ACRONYMS.includes(word.toUpperCase())
        ? word.toUpperCase()
        : upperFirst(lowersAcronyms ? word.toLowerCase() : word),
    )
    .join(' ');
}
