// Leaves the uids of Events and of the default roles and API settings out of a link, unless something refers to them.
// They are random, so they would double its length. The reader gives these objects new ones.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { createRng } from '../../../base/sim/rng.ts';
import { isDefaultObject } from '../../../cluster/saved/default-objects.ts';
import type { SavedState } from '../../../cluster/saved/saved-state.ts';
import type { PackedState } from '../../../cluster/saved/volumes/packed-state.ts';
import { taggedJson } from '../../../cluster/time/session-json.ts';

export function withoutUnusedUids(state: PackedState): PackedState {
  const counts = new Map<string, number>();
  for (const [uid] of taggedJson(state).matchAll(/\b[\da-f]{8}-[\da-f-]{27}/g))
    counts.set(uid, (counts.get(uid) ?? 0) + 1);
  return withUids(state, (object) => {
    const { uid } = object.metadata;
    return counts.get(uid) === 1 && (object.kind === 'Event' || isDefaultObject(object)) ? '' : uid;
  });
}

export function withAllUids(state: SavedState): SavedState {
  const rng = createRng(state.etcd.revision, 'uids of a link');
  return withUids(state, ({ metadata }) => (metadata.uid === '' ? rng.uuid() : metadata.uid));
}

function withUids<State extends Pick<SavedState, 'etcd'>>(state: State, uidOf: (object: KubeObject) => string): State {
  const keys = state.etcd.keys.map((entry) => {
    const object = entry.value as KubeObject;
    // Users can put any value into etcd, and an encrypted one must stay as it is.
    if (typeof object.metadata?.uid !== 'string' || entry.seal !== undefined) return entry;
    return { ...entry, value: { ...object, metadata: { ...object.metadata, uid: uidOf(object) } } };
  });
  return { ...state, etcd: { ...state.etcd, keys } };
}
