// Checks whether a cluster has reached a stored state: the same objects, files and faults. It ignores what the
// simulator only computes, such as exact times, versions, Events and heartbeats.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { SavedData } from '../../../components/etcd/saved-data.ts';
import type { SavedFiles } from '../../../unix/files/saved-entries.ts';
import type { Cluster } from '../../cluster-types.ts';
import { type SavedFault, savedFaults } from '../../faults/saved-faults.ts';
import { isDefaultObject } from '../../saved/default-objects.ts';
import type { SavedState } from '../../saved/saved-state.ts';
import { EMPTY_DIR } from '../../saved/saved-volumes.ts';
import type { Snapshot } from '../snapshots/snapshot.ts';
import { isSameContent, isSameValue } from './same-bytes.ts';

const COMPUTED_KEY = /^(?:\/registry\/(?:events|leases|masterleases)\/|compact_rev_key$)/;
const COMPUTED_FIELDS: ReadonlySet<string> = new Set(['resourceVersion', 'managedFields']);
/** A container in a crash loop can be at another point of its cycle. */
const CONTAINER_RUN_FIELDS: ReadonlySet<string> = new Set([
  'containerID',
  'state',
  'lastState',
  'started',
  'restartCount',
]);
const TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;

/**
 * `atUs` is the instant that the snapshot stands for. A bookmark that was set in the past has later files, so these
 * don't count.
 */
export function hasStoredState(
  cluster: Cluster,
  { state, faults }: Pick<Snapshot, 'state' | 'faults'>,
  atUs?: Micros,
): boolean {
  const reached = cluster.save();
  if (reached === undefined) return false;
  const hasLaterFiles = atUs !== undefined && state.timeUs > atUs;
  return (
    hasSameObjects(state.etcd, reached.etcd) &&
    (hasLaterFiles || hasSameFiles(state, reached)) &&
    (faults === undefined || faultsText(faults) === faultsText(savedFaults(cluster)))
  );
}

function hasSameObjects(stored: SavedData, reached: SavedData): boolean {
  const valuesOf = ({ keys }: SavedData) =>
    new Map(keys.filter(({ key }) => !COMPUTED_KEY.test(key)).map(({ key, value }) => [key, value]));
  const [wanted, found] = [valuesOf(stored), valuesOf(reached)];
  // A start from the stored state would also add the defaults that an earlier release lacked.
  const hasOthers = [...found].some(
    ([key, value]) => !wanted.has(key) && !isDefaultObject(value as Partial<KubeObject>),
  );
  return !hasOthers && [...wanted].every(([key, value]) => isSame(value, found.get(key), ''));
}

/** `field` is the name under which the values stand. */
function isSame(stored: unknown, reached: unknown, field: string): boolean {
  if (stored === reached) return true;
  if (field === 'data' || field === 'binaryData') return isSameData(stored, reached);
  // A link leaves out the uids that nothing refers to.
  if (field === 'uid' && stored === '') return true;
  if (typeof stored === 'string' && typeof reached === 'string')
    return TIMESTAMP.test(stored) && TIMESTAMP.test(reached);
  if (Array.isArray(stored) && Array.isArray(reached))
    return stored.length === reached.length && stored.every((item, at) => isSame(item, reached[at], field));
  if (!isPlainObject(stored) || !isPlainObject(reached)) return false;
  const isComputed = (name: string): boolean =>
    COMPUTED_FIELDS.has(name) || (/^(?:initC|c)ontainerStatuses$/.test(field) && CONTAINER_RUN_FIELDS.has(name));
  return Object.keys({ ...stored, ...reached }).every(
    (name) => isComputed(name) || isSame(stored[name], reached[name], name),
  );
}

/** The user's own values, in which even a timestamp counts. */
function isSameData(stored: unknown, reached: unknown): boolean {
  if (typeof stored === 'string' && typeof reached === 'string') return isSameValue(stored, reached);
  if (!isPlainObject(stored) || !isPlainObject(reached)) return JSON.stringify(stored) === JSON.stringify(reached);
  return Object.keys({ ...stored, ...reached }).every((name) => isSameData(stored[name], reached[name]));
}

/** The cluster may also have the files that an earlier release did not save. */
function hasSameFiles({ volumes, lostFiles = [] }: SavedState, reached: SavedState): boolean {
  const wasLost = (name: string): boolean =>
    lostFiles === 'unknown' || name.startsWith(EMPTY_DIR) || lostFiles.some((lost) => name.endsWith(`/${lost}`));
  return Object.keys({ ...volumes, ...reached.volumes }).every((name) => {
    const [wanted = [], found = []] = [volumes[name], reached.volumes[name]];
    return (wanted.length === found.length || wasLost(name)) && isAmong(wanted, found);
  });
}

function isAmong(wanted: SavedFiles, found: SavedFiles): boolean {
  const byPath = new Map(found.map((entry) => [entry[0], entry]));
  return wanted.every(([path, mode, uid, gid, , type, content]) => {
    const [, ownMode, ownUid, ownGid, , ownType, ownContent = ''] = byPath.get(path) ?? [];
    return (
      mode === ownMode && uid === ownUid && gid === ownGid && type === ownType && isSameContent(content, ownContent)
    );
  });
}

function faultsText(faults: readonly SavedFault[]): string {
  return JSON.stringify(faults.map(({ fault, target = '' }) => `${fault} ${target}`).sort());
}
