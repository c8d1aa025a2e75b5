// Supports the change from client-side to server-side apply. kubectl may take over the fields that its annotation
// lists, even if another manager owns them. The annotation is kept up to date.
// Models apimachinery/pkg/util/managedfields/internal (lastappliedmanager, lastappliedupdater).
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Conflict } from './apply.ts';
import { compareObjects } from './compare.ts';
import { difference, type FieldSet } from './field-set.ts';
import type { RootType } from './merge-type.ts';
import { toFieldSet } from './to-field-set.ts';
import { typedProblem } from './typed-problems.ts';

/** Users of kubectl who choose another manager name opt out of this. */
const KUBECTL = 'kubectl';
export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

type Json = Readonly<Record<string, unknown>>;

/** Returns the conflicts that client-side apply has not caused. */
export function conflictsBeyondLastApplied(
  type: RootType,
  live: KubeObject,
  manager: string,
  conflicts: readonly Conflict[],
): readonly Conflict[] {
  if (manager !== KUBECTL) return conflicts;
  const allowed = allowedSet(type, live);
  if (allowed === undefined) return conflicts;
  return conflicts.flatMap(({ owner, fields }) => {
    const rest = difference(fields, allowed);
    return rest === undefined ? [] : [{ owner, fields: rest }];
  });
}

/** The fields that client-side apply has set, and that have not changed since. */
function allowedSet(type: RootType, live: KubeObject): FieldSet | undefined {
  const text = live.metadata.annotations?.[LAST_APPLIED];
  const applied = text === undefined ? undefined : parsed(text);
  if (!isPlainObject(applied) || applied['apiVersion'] !== live.apiVersion || typedProblem(type, applied) !== undefined)
    return undefined;
  const { taken, removed } = compareObjects(type, applied, live);
  return difference(difference(toFieldSet(type, applied), taken), removed);
}

/** If the object has the annotation of client-side apply, writes the configuration into it that is applied now. */
export function withLastApplied(object: Json, config: Json, manager: string): Json {
  const metadata = object['metadata'];
  const annotations = isPlainObject(metadata) ? metadata['annotations'] : undefined;
  if (manager !== KUBECTL || !isPlainObject(metadata) || !isPlainObject(annotations) || !annotations[LAST_APPLIED])
    return object;
  const value = `${JSON.stringify(sortedKeys(withoutAnnotation(config)))}\n`;
  if (annotations[LAST_APPLIED] === value) return object;
  return { ...object, metadata: { ...metadata, annotations: { ...annotations, [LAST_APPLIED]: value } } };
}

function withoutAnnotation(config: Json): Json {
  const metadata = config['metadata'];
  if (!isPlainObject(metadata) || !isPlainObject(metadata['annotations'])) return config;
  const { [LAST_APPLIED]: _, ...annotations } = metadata['annotations'];
  return { ...config, metadata: { ...metadata, annotations } };
}

function sortedKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortedKeys);
  if (!isPlainObject(value)) return value;
  return Object.fromEntries(
    Object.keys(value)
      .sort()
      .map((key) => [key, sortedKeys(value[key])]),
  );
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    // The annotation was edited by hand, so nothing counts as applied.
    return undefined;
  }
}
