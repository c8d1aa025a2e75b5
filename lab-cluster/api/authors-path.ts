// Converts the field of a server's error to a position in the document that the author wrote.
import { kindOf } from './registry.ts';
import type { FieldError } from './shared/errors/field-errors.ts';
import { isPlainObject } from './shared/object/plain-object.ts';
import { type Path, parsePath, printPath, valueAt } from './shared/schema/field-path.ts';

export interface Position {
  readonly path: Path;
  /** The field to show: the server's, unless the document has no such field. */
  readonly field: string;
}

export function positionOf(
  { field, value, detail }: Pick<FieldError, 'field' | 'value' | 'detail'>,
  object: unknown,
): Position {
  const [apiVersion, kind] = [valueAt(object, ['apiVersion']), valueAt(object, ['kind'])];
  const isCustom = typeof apiVersion === 'string' && typeof kind === 'string' && kindOf(apiVersion, kind) === undefined;
  if (field.startsWith('metadata.') || (!isCustom && kind !== 'CustomResourceDefinition'))
    return { path: builtInPath(field, value, object), field };
  if (isCustom && field !== '<nil>') return { path: pathIn(object, field), field };
  // The errors of `anyOf` and its kin have no field, but their text begins with it.
  const path = pathIn(
    object,
    isCustom ? (/"([^"]*)" must (?:not )?validate /.exec(detail)?.[1] ?? '') : definitionField(field),
  );
  return { path, field: printPath(path) };
}

const CPU_TARGET = ['spec', 'targetCPUUtilizationPercentage'];

function builtInPath(field: string, value: unknown, object: unknown): Path {
  const path = [...parsePath(field)];
  const last = path.length - 1;
  // The server's path of a template's labels lacks `metadata`.
  if (path[last - 1] === 'template' && (path[last] === 'labels' || path[last] === 'annotations'))
    path.splice(last, 0, 'metadata');
  // The server copies `clusterIP` into the list `clusterIPs`.
  if (path[1] === 'clusterIPs' && valueAt(object, ['spec', 'clusterIPs']) === undefined) return ['spec', 'clusterIP'];
  // The server validates an autoscaler of v1 as one of v2.
  if (path.at(-1) === 'averageUtilization' && valueAt(object, CPU_TARGET) !== undefined) return CPU_TARGET;
  // A path with names in braces is about several fields of one item. Point to the item.
  const braces = path.findIndex((step) => typeof step === 'string' && step.includes('{'));
  if (braces !== -1) return path.slice(0, braces);
  const map = valueAt(object, path);
  if (typeof value !== 'string' || !isPlainObject(map)) return path;
  // The error is about one key or value of a map. Point to that entry.
  const key = Object.hasOwn(map, value) ? value : Object.keys(map).find((one) => map[one] === value);
  return key === undefined ? path : [...path, key];
}

/** The errors of a definition name the fields of upstream's internal type. */
const INTERNAL_FIELDS: readonly (readonly [RegExp, string])[] = [
  [/^spec\.validation\b/, 'spec.versions[0].schema'],
  [/^spec\.(?=schema|subresources|additionalPrinterColumns|selectableFields)/, 'spec.versions[0].'],
  [/^spec\.version$/, 'spec.versions[0].name'],
  [/^status\.storedVersions.*/, 'spec.versions'],
  [/\]\.JSONPath$/, '].jsonPath'],
  [/^spec\.conversion\.webhookClientConfig/, 'spec.conversion.webhook.clientConfig'],
  [/^spec\.conversion\.(?=conversionReviewVersions)/, 'spec.conversion.webhook.'],
];

function definitionField(field: string): string {
  // Upstream swaps these two.
  const swapped = field.replace(/(?<=ClientConfig\.service\.)name(space)?$/, (_, space) =>
    space === undefined ? 'namespace' : 'name',
  );
  return INTERNAL_FIELDS.reduce((text, [internal, written]) => text.replace(internal, written), swapped);
}

/** Keys may contain dots and brackets, so the keys of the object decide where a step ends. */
function pathIn(object: unknown, field: string): Path {
  const path: (string | number)[] = [];
  let rest = field === '' || field.startsWith('[') ? field : `.${field}`;
  while (rest !== '') {
    const value = valueAt(object, path);
    const ends = [...rest.slice(1, MAX_KEY_LENGTH).matchAll(/[.[\]]|$/g)].map(({ index }) => index + 1).reverse();
    const keys = Array.isArray(value) ? [Number(/^\[(\d+)\]/.exec(rest)?.[1])] : ends.map((end) => rest.slice(1, end));
    const key = keys.find((one) => typeof value === 'object' && value !== null && Object.hasOwn(value, one));
    if (key === undefined) return [...path, ...parsePath(rest)];
    path.push(key);
    rest = rest.slice(String(key).length + (rest.startsWith('[') ? 2 : 1));
  }
  return path;
}

const MAX_KEY_LENGTH = 400;
