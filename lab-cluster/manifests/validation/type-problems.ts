// Reports a missing apiVersion or kind, which all other rules need. Often the field exists but is misspelt.
import { formAt, type Typed } from '../../api/field-lookup.ts';
import { nearestName } from '../../api/shared/names/nearest-name.ts';
import { apiVersionOf, storedResources, usualApiVersion } from '../../clients/kubectl/resources.ts';
import { type JsonMap, stringAt } from '../../clients/kubectl/values.ts';
import { offsetOfLine } from '../../clients/kubectl/yaml-text.ts';
import { parseYaml } from '../../clients/kubectl/yaml-documents.ts';
import { entriesAt } from './assist/known-objects.ts';
import { code } from './explain/words.ts';
import { placeOf } from './field-ranges.ts';
import type { Problem } from './manifest-types.ts';

const MEANING = {
  apiVersion: 'it names the API version of the kind.',
  kind: 'it names the type of the object.',
} as const;

/** Uses the messages of kubectl: `apiVersion not set`, `kind not set`. */
export function typeProblem(text: string, value: JsonMap, field: 'apiVersion' | 'kind'): Problem {
  const keys = Object.keys(value);
  const others = keys.filter((name) => name !== 'apiVersion' && name !== 'kind');
  const written = keys.includes(field)
    ? field
    : (nearestName(field, others) ?? others.find((name) => name.endsWith(field)));
  const range = placeOf(parseYaml(text), [written ?? keys[0] ?? '']).key ?? { start: 0, end: Math.min(1, text.length) };
  const problem = {
    ...range,
    severity: 'error',
    code: field,
    rule: 'missing-field',
    message: `${field} not set: ${MEANING[field]}`,
    original: `${field} not set`,
  } as const;
  if (written !== undefined && written !== field) {
    const fixes = [{ title: `Change to \`${field}\``, changes: [{ ...range, text: field }] }];
    const message = `${field} not set. Did you mean ${JSON.stringify(field)} instead of ${JSON.stringify(written)}?`;
    return { ...problem, message, explanation: `Write ${code(field)} instead of ${code(written)}.`, fixes };
  }
  const meant = field === 'apiVersion' ? usualApiVersion(stringAt(value, 'kind') ?? '') : fittingKind(value);
  const line = `${field}: ${meant ?? (field === 'kind' ? 'Pod' : 'v1')}`;
  const example = `${meant === undefined ? 'a line such as ' : ''}${code(line)}`;
  if (written === field)
    return { ...problem, explanation: `${code(field)} must be a name. Write ${example}.`, fixes: [] };
  const indent = text.slice(range.start === 0 ? 0 : offsetOfLine(text, range.start), range.start);
  const isBlock = indent.trim() === '' && !text.trimStart().startsWith('{');
  const changes = [{ start: range.start, end: range.start, text: `${line}\n${indent}` }];
  const fixes = meant !== undefined && isBlock ? [{ title: `Add \`${line}\``, changes }] : [];
  return { ...problem, explanation: `This manifest has no ${code(field)}. Add ${example}.`, fixes };
}

/** The built-in kind of this apiVersion that has all the fields, if there is only one. */
function fittingKind(value: JsonMap): string | undefined {
  const paths = [
    ...Object.keys(value).map((key) => [key]),
    ...entriesAt(value, ['spec']).map(([key]) => ['spec', key]),
  ];
  const fitting = storedResources
    .map((resource): Typed => ({ apiVersion: apiVersionOf(resource), kind: resource.kind }))
    .filter(
      (type) => type.apiVersion === value['apiVersion'] && paths.every((path) => formAt(type, path) !== undefined),
    )
    .map(({ kind }) => kind);
  // Other kinds have the same fields as these two, but are much rarer.
  const usual =
    'spec' in value || 'data' in value
      ? fitting.find((kind) => kind === 'Deployment' || kind === 'ConfigMap')
      : undefined;
  return fitting.length === 1 ? fitting[0] : usual;
}
