// Reports a missing apiVersion or kind, which all other rules need. Often the field exists but is misspelt.
import { nearestName } from '../../api/shared/names/nearest-name.ts';
import { usualApiVersion } from '../kubectl/resources.ts';
import { type JsonMap, stringAt } from '../kubectl/values.ts';
import { keyText, topMap, type YamlDocument } from '../kubectl/yaml-documents.ts';
import { offsetOfLine } from '../kubectl/yaml-text.ts';
import { type Range, rangeOf } from './field-ranges.ts';
import type { Fix, Problem } from './manifest-types.ts';

/** Uses the messages of kubectl: `apiVersion not set`, `kind not set`. */
export function typeProblems(text: string, document: YamlDocument, value: JsonMap): readonly Problem[] {
  const keys = (topMap(document)?.items ?? []).flatMap((pair) => {
    const range = rangeOf(pair.key);
    return range === undefined ? [] : [{ name: keyText(pair) ?? '', ...range }];
  });
  const first = keys[0] ?? { start: 0, end: Math.min(1, text.length) };
  return (['apiVersion', 'kind'] as const).flatMap((field) => {
    if (stringAt(value, field) !== undefined) return [];
    const written = nearestName(
      field,
      keys.map(({ name }) => name).filter((name) => name !== 'apiVersion' && name !== 'kind'),
    );
    const place = keys.find(({ name }) => name === field || name === written) ?? first;
    const problem = { start: place.start, end: place.end, severity: 'error', code: field } as const;
    if (written === undefined)
      return [{ ...problem, message: `${field} not set: ${MEANING[field]}`, fixes: added(text, field, value, first) }];
    const fixes = [{ title: `Change to \`${field}\``, changes: [{ start: place.start, end: place.end, text: field }] }];
    return [
      { ...problem, message: `${field} not set. Did you mean ${JSON.stringify(field)} instead of ${JSON.stringify(written)}?`, fixes },
    ];
  });
}

const MEANING = {
  apiVersion: 'it names the API version of the kind.',
  kind: 'it names the type of the object.',
} as const;

function added(text: string, field: string, value: JsonMap, { start }: Range): readonly Fix[] {
  const usual = field === 'apiVersion' ? usualApiVersion(stringAt(value, 'kind') ?? '') : undefined;
  if (usual === undefined) return [];
  const line = offsetOfLine(text, start);
  return [{ title: `Add \`apiVersion: ${usual}\``, changes: [{ start: line, end: line, text: `apiVersion: ${usual}\n` }] }];
}
