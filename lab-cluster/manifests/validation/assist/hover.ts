// Computes the hover text of a field: its type, its meaning, its allowed values and its default. Pure.
import { type CatalogFor, onlyBuiltIn } from '../../../api/custom/catalog-for.ts';
import { type Typed, typedOf } from '../../../api/field-lookup.ts';
import { bundledProject } from '../../../api/known/other-releases.ts';
import { describeField } from '../../../api/describe-field.ts';
import { simplificationOf } from '../../../api/check-manifest.ts';
import { during, KUBERNETES, releasesWithField } from '../../../api/release-notes/schema-notes.ts';
import { RELEASES } from '../../../api/shared/releases/release.ts';
import { answerForField, type AnswerLink } from '../../../base/text/answer-links.ts';
import { isMap, type JsonMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { parseYaml, readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { type FieldPath, pathAt, type Range } from '../field-ranges.ts';
import { segmentAt, typeByLines } from './cursor.ts';
import { defaultsIn, defaultText } from './defaults.ts';

export interface FieldHelp extends Range {
  readonly markdown: string;
  /** The answer in the manual that is about this field. */
  readonly reading?: AnswerLink;
}

export function helpAt(text: string, offset: number, catalogFor: CatalogFor = onlyBuiltIn): FieldHelp | null {
  const segment = segmentAt(text, offset);
  if (segment === undefined) return null;
  const { path: whole, onKey } = pathAt(parseYaml(segment.text), offset - segment.start);
  const read = readDocument(segment.text);
  const root = whole[0] === 'items' ? whole.slice(0, 2) : [];
  const object = read.ok ? valueAt(read.value, root) : typeByLines(segment.text);
  const path = whole.slice(root.length);
  const [apiVersion, kind] = [stringAt(object, 'apiVersion'), stringAt(object, 'kind')];
  if (onKey === undefined || !isMap(object) || apiVersion === undefined || kind === undefined) return null;
  const names = { apiVersion, kind };
  const type = typedOf(names, catalogFor);
  const field = describeField(type, path.length === 1 && path[0] === 'kind' ? [] : path) ?? describeField(names, path);
  if (field === undefined) return null;
  const project = bundledProject(type);
  const need =
    project && `kubelab has a schema for this kind, but a cluster accepts it only after you install ${project}.`;
  const isType = path.length === 1 && (path[0] === 'kind' || path[0] === 'apiVersion');
  const note = isType ? (need ?? simplificationOf(apiVersion, kind)) : undefined;
  const paragraphs = [
    `${code(field.name)}: ${field.type}${field.required && field.owner !== '' ? ', required' : ''}`,
    ...(isType ? [] : versions(names, path)),
    ...ownDefault(type, object, path),
    field.description,
    ...(field.values.length > 0 ? [`One of ${field.values.map(code).join(', ')}.`] : []),
    ...(field.limits?.length ? [field.limits.map(([word, limit]) => `- ${word}: ${code(limit)}`).join('\n')] : []),
    ...defaultsBelow(type, object, path),
    ...(note === undefined ? [] : [`**In this cluster:** ${note}`]),
  ];
  const reading = answerForField(kind, path);
  return {
    markdown: paragraphs.join('\n\n'),
    ...(reading && { reading }),
    start: onKey.start + segment.start,
    end: onKey.end + segment.start,
  };
}

function versions(type: Typed, path: FieldPath): readonly string[] {
  const having = releasesWithField(type, path);
  return having.length === 0 || having.length === RELEASES.length
    ? []
    : [`This field exists ${during(having, KUBERNETES)}.`];
}

function ownDefault(type: Typed, object: JsonMap, path: FieldPath): readonly string[] {
  const name = String(path.at(-1));
  const value = defaultsIn(type, object, path.slice(0, -1), name).get(name);
  // The default of `spec` would be a whole object.
  return value === undefined || (path.length === 1 && isMap(value)) ? [] : [`**Default:** ${code(defaultText(value))}`];
}

/** For a list, the defaults of its first item. */
function defaultsBelow(type: Typed, object: JsonMap, path: FieldPath): readonly string[] {
  const defaults = [...defaultsIn(type, object, Array.isArray(valueAt(object, path)) ? [...path, 0] : path)];
  if (defaults.length === 0) return [];
  return [
    `**The API server adds:** ${defaults.map(([key, value]) => code(`${key}: ${defaultText(value)}`)).join(', ')}`,
  ];
}

/** A default may repeat the user's text, which must not end the code span. */
function code(text: string): string {
  return `\`${text.replace(/[`\r\n]/g, ' ')}\``;
}
