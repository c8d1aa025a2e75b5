// Rates a text by how much of it the schema accepts, so that the possible repairs of a document can be compared.
import { formAt, type Typed } from '../../../api/field-lookup.ts';
import type { ManifestProblem } from '../../../api/manifest-problem.ts';
import { isMap, valueAt } from '../../../clients/kubectl/values.ts';
import { type ReadDocument, readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { startOfLine } from '../../../clients/kubectl/yaml-text.ts';
import type { Checker } from '../explain/find-mistakes.ts';
import { isAboutShape } from '../explain/shapes.ts';
import type { FieldPath } from '../field-ranges.ts';

export interface Trial {
  readonly text: string;
  readonly read: ReadDocument;
  readonly errors: readonly ManifestProblem[];
  /** About the number of fields that stand in a right place. */
  readonly score: number;
}

const MAX_LINES_BACK = 3;

export function tryText(text: string, kind: Typed, { check, catalogFor }: Checker): Trial {
  const read = withoutIgnoredRest(text, readDocument(text));
  // A later syntax error must not hide that a repair has worked, so the lines above it are rated.
  let part = read;
  for (let back = 0; back < MAX_LINES_BACK && !read.ok && !part.ok; back++)
    part = readDocument(text.slice(0, startOfLine(text, Math.max(0, (read.line ?? 0) - back))));
  if (!part.ok || !isMap(part.value)) return { text, read, errors: [], score: -1 };
  const object = { ...part.value, apiVersion: kind.apiVersion, kind: kind.kind };
  const errors = check(object, catalogFor).filter(({ severity }) => severity === 'error');
  return {
    text,
    read,
    errors,
    score: scoreOf(kind, part.value, errors) - part.duplicates.length / 2 + (read.ok ? 1 : 0),
  };
}

/** After an indented first line, the parser ignores all that is indented less. That counts as a syntax error here. */
export function withoutIgnoredRest(text: string, read: ReadDocument): ReadDocument {
  if (!read.ok || read.restLine === undefined || /^ *(?=[^\s#])/m.exec(text)?.[0] === '') return read;
  if (!/^ *\w/.test(text.slice(startOfLine(text, read.restLine)))) return read;
  return { ok: false, problem: 'yaml: did not find expected <document start>', line: read.restLine };
}

/**
 * Whether a repair of valid YAML breaks what was right: it empties a key, repeats one, or leaves one in a wrong place.
 */
export function doesHarm(before: Trial, after: Trial): boolean {
  const [old, now] = [before.read, after.read];
  if (!old.ok || !now.ok || now.duplicates.length > old.duplicates.length) return true;
  if (now.duplicates.length < old.duplicates.length) return false;
  const emptyKeys = (value: unknown): number => JSON.stringify(value).split('":null').length;
  const faulty = JSON.stringify(
    before.errors.filter(isAboutShape).map(({ path }) => [path.at(-1), valueAt(old.value, path)]),
  );
  const isNew = ({ reason, path }: ManifestProblem): boolean =>
    (reason === 'UnknownField' || typeof valueAt(now.value, path) === 'object') &&
    !faulty.includes(JSON.stringify(path.at(-1)));
  return emptyKeys(now.value) > emptyKeys(old.value) || after.errors.filter(isAboutShape).some(isNew);
}

/** A text without errors is as good as any other, even one that has more fields. */
export function isAsGood({ read, errors, score }: Trial, rival: Trial): boolean {
  return score >= rival.score || (read.ok && errors.length + read.duplicates.length === 0);
}

function scoreOf(kind: Typed, object: unknown, errors: readonly ManifestProblem[]): number {
  const misshapen = errors.filter(isAboutShape);
  const isNested = ({ path }: ManifestProblem): boolean =>
    typeof valueAt(object, path) === 'object' || formAt(kind, path) !== 'scalar';
  // A wrong type hides the errors of other rules, so all of those together must weigh less than it.
  const others = errors.length - misshapen.length;
  const weight = misshapen.reduce(
    (sum, error) => sum + (error.reason !== 'UnknownField' && isNested(error) ? 1.2 : 0.5),
    0,
  );
  return acceptedFields(kind, [], object) - weight - Math.min(0.45, others * 0.05);
}

/**
 * A map with free keys accepts anything, so its entries count a little less. A key without a value is probably not
 * meant that way.
 */
function acceptedFields(kind: Typed, path: FieldPath, value: unknown): number {
  if (typeof value !== 'object' || value === null) return value === null ? -0.1 : 0;
  if (Array.isArray(value))
    return value.reduce((sum: number, item) => sum + (isMap(item) ? acceptedFields(kind, [...path, 0], item) : 0.5), 0);
  const form = formAt(kind, path);
  return Object.entries(value).reduce((sum, [key, inner]) => {
    if (form !== undefined && formAt(kind, [...path, key]) === undefined) return sum;
    return sum + (form === 'map' ? 0.95 : 1) + acceptedFields(kind, [...path, key], inner);
  }, 0);
}
