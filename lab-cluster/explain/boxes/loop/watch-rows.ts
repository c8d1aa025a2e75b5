// Words a watch event for the station Watch: its object, and the field that changed.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { upperFirst } from '../../../base/text/phrases.ts';
import type { StationRow } from '../../../pictures/inside/loop/loop-types.ts';
import { nameOf, titleOf } from '../../request-flow/wording.ts';
import type { Story } from './story.ts';

type Fields = Readonly<Record<string, unknown>>;

export function watchRows({ source, event, shown }: Story): readonly StationRow[] {
  if (event === undefined) return [{ words: shown ? 'no event led to this pass' : 'no change', tone: 'idle' }];
  if (event.verb === 'list') return [{ words: `listed all ${event.object}` }];
  const title = {
    words: [upperFirst(titleOf(event.object, source.catalog)), nameOf(event.object)],
    value: { words: '' },
  };
  if (event.verb !== 'modified')
    return [title, { words: event.verb === 'added' ? 'was created' : 'was deleted', isStrong: true }];
  const { before, after } = source.versions(event.object, event.end.revision ?? 0);
  return [title, (before && after && changeRow(before, after)) ?? { words: 'has changed', isStrong: true }];
}

/** It shows only the values of numbers, so never those of a Secret. */
function changeRow(before: KubeObject, after: KubeObject): StationRow | undefined {
  if (after.metadata.deletionTimestamp !== before.metadata.deletionTimestamp)
    return { words: 'is being deleted', isStrong: true };
  for (const part of ['spec', 'status', 'metadata']) {
    const [old = {}, next = {}] = [before, after].map(
      (object) => ((object as unknown as Fields)[part] ?? {}) as Fields,
    );
    const changed = Object.keys({ ...old, ...next }).filter(
      (name) =>
        !['resourceVersion', 'generation', 'managedFields'].includes(name) &&
        !deepEqual(old[name] ?? 0, next[name] ?? 0),
    );
    const field = changed.find((name) => name === 'replicas' || name === 'readyReplicas') ?? changed[0];
    if (field === undefined) continue;
    const [from = 0, to = 0] = [old[field], next[field]];
    const isCount = /replicas$/i.test(field) && typeof from === 'number' && typeof to === 'number';
    if (isCount)
      return {
        words: [`${part}.${field}`, field, field.replace(/Replicas$/, '')],
        value: { words: `${from} → ${to}` },
      };
    return { words: part === 'status' ? part : [field, part], value: { words: 'changed' } };
  }
  return undefined;
}
