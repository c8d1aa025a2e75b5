// Writes a stored state as its differences from another one, and applies them again.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { SavedState } from '../../saved/saved-state.ts';

/**
 * Its keys and files are only the new and the changed ones. Its volumes are complete: `packState` finds their changes.
 */
export interface StateChanges extends SavedState {
  readonly absentKeys: readonly string[];
  readonly absentFiles: readonly string[];
}

export function changesFrom(base: SavedState, state: SavedState): StateChanges {
  const [before, after] = [byKey(base), byKey(state)];
  return {
    ...state,
    etcd: { ...state.etcd, keys: state.etcd.keys.filter((entry) => !deepEqual(entry, before.get(entry.key))) },
    files: Object.fromEntries(Object.entries(state.files).filter(([name, text]) => base.files[name] !== text)),
    absentKeys: [...before.keys()].filter((key) => !after.has(key)),
    absentFiles: Object.keys(base.files).filter((name) => !Object.hasOwn(state.files, name)),
  };
}

export function withChanges(base: SavedState, { absentKeys, absentFiles, ...changed }: StateChanges): SavedState {
  const keys = new Map([...byKey(base), ...byKey(changed)]);
  const files = new Map(Object.entries({ ...base.files, ...changed.files }));
  for (const key of absentKeys) keys.delete(key);
  for (const name of absentFiles) files.delete(name);
  return { ...changed, etcd: { ...changed.etcd, keys: [...keys.values()] }, files: Object.fromEntries(files) };
}

function byKey({ etcd }: SavedState): ReadonlyMap<string, SavedState['etcd']['keys'][number]> {
  return new Map(etcd.keys.map((entry) => [entry.key, entry]));
}
