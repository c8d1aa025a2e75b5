// Finds the object and the field that a line of a manifest sets, for breakpoints. Pure.
import { fieldText, readFieldPattern, valuesAt } from '../../../api/shared/object/field-pattern.ts';
import { refOfManifest, refText } from '../../../clients/kubectl/resources.ts';
import { stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { parseYaml, readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { type FieldPath, pathAt, placeOf } from '../field-ranges.ts';
import { segmentAt } from './cursor.ts';

export interface LineField {
  /** `plural/namespace/name` */
  readonly object: string;
  /** Empty for the lines that name the object. They stand for all of its fields. */
  readonly field: string;
}

const NAMING: ReadonlySet<string> = new Set(['', 'apiVersion', 'kind', 'metadata.name', 'metadata.namespace']);

/**
 * `line` counts from 0. Returns a sentence if the line sets no field. `namespace` is that of objects that name none.
 */
export function fieldOfLine(text: string, line: number, namespace: string): LineField | string {
  const lines = text.split('\n');
  const [, lead = '', first = '#'] = /^(\s*(?:- +)*)(\S)?/.exec(lines[line] ?? '') ?? [];
  const offset = lines.slice(0, line).reduce((sum, each) => sum + each.length + 1, 0) + lead.length;
  const segment = first === '#' || lines[line]?.startsWith('---') === true ? undefined : segmentAt(text, offset);
  if (segment === undefined) return 'This line has no field.';
  const read = readDocument(segment.text);
  if (!read.ok) return 'This manifest has a syntax error.';
  // A key begins where the value before it ends, so the position is one character inside the key.
  const { path } = pathAt(parseYaml(segment.text), offset + 1 - segment.start);
  const root = path[0] === 'items' ? path.slice(0, 2) : [];
  const manifest = valueAt(read.value, root);
  const own = (...at: readonly string[]): string => stringAt(valueAt(manifest, at.slice(0, -1)), at.at(-1) ?? '') ?? '';
  const names = {
    apiVersion: own('apiVersion'),
    kind: own('kind'),
    name: own('metadata', 'name'),
    namespace: own('metadata', 'namespace'),
  };
  const ref = refOfManifest(names, namespace);
  if (ref === undefined) return 'This is no manifest with a known apiVersion and kind, and a name.';
  const field = fieldText(manifest, storedPath(names.kind, path.slice(root.length)));
  return { object: refText(ref), field: NAMING.has(field) ? '' : field };
}

/**
 * The line, from 0, of the first field of a path in the text of one object. If the field is absent, that of its nearest
 * parent.
 */
export function lineOfField(text: string, field: string): number {
  const read = readDocument(text);
  const path: (string | number)[] = [];
  for (const step of readFieldPattern(field).pattern) {
    const parent = read.ok ? valueAt(read.value, path) : undefined;
    const [item] = valuesAt(parent, [step]);
    path.push(typeof step !== 'object' ? step : Array.isArray(parent) ? parent.indexOf(item) : -1);
  }
  const { key, value } = placeOf(parseYaml(text), path);
  return text.slice(0, (key ?? value)?.start ?? 0).split('\n').length - 1;
}

/** The API server moves the `stringData` of a Secret into `data`. */
function storedPath(kind: string, path: FieldPath): FieldPath {
  return kind === 'Secret' && path[0] === 'stringData' ? ['data', ...path.slice(1)] : path;
}
