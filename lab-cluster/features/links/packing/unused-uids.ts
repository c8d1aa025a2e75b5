// Leaves the uids of Events and of the default roles and API settings out of a link, unless something refers to them. They are random,
// so they would double its length. The reader gives these objects new ones.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { createRng } from '../../../base/sim/rng.ts';
import type { SavedState } from '../../../cluster/saved/saved-state.ts';
import { taggedJson } from '../../../cluster/time/session-json.ts';

const MARKS = ['kubernetes.io/bootstrapping', 'kube-aggregator.kubernetes.io/automanaged', 'apf.kubernetes.io/autoupdate-spec'];

export function withoutUnusedUids(state: SavedState): SavedState {
  const counts = new Map<string, number>();
  for (const [uid] of taggedJson(state).matchAll(/\b[\da-f]{8}-[\da-f-]{27}/g)) counts.set(uid, (counts.get(uid) ?? 0) + 1);
  return withUids(state, ({ kind, metadata: { uid, labels = {}, annotations = {} } }) =>
    counts.get(uid) === 1 && (kind === 'Event' || MARKS.some((mark) => mark in labels || mark in annotations)) ? '' : uid,
  );
}

export function withAllUids(state: SavedState): SavedState {
  const rng = createRng(state.etcd.revision, 'uids of a link');
  return withUids(state, ({ metadata }) => (metadata.uid === '' ? rng.uuid() : metadata.uid));
}

function withUids(state: SavedState, uidOf: (object: KubeObject) => string): SavedState {
  const keys = state.etcd.keys.map((entry) => {
    const object = entry.value as KubeObject;
    // Users can put any value into etcd, and an encrypted one must stay as it is.
    if (typeof object.metadata?.uid !== 'string' || entry.seal !== undefined) return entry;
    return { ...entry, value: { ...object, metadata: { ...object.metadata, uid: uidOf(object) } } };
  });
  return { ...state, etcd: { ...state.etcd, keys } };
}
