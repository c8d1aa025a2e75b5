// Converts the owners of a workload's replicas to owners of its scale, and back.
// Models apimachinery/pkg/util/managedfields/scalehandler.go ScaleHandler, which also loses some times.
import type { Kind } from '../../api/kind.ts';
import type { ManagedFieldsEntry } from '../../api/shared/object/object.ts';
import { difference, type FieldSet, isMember, LEAF } from './field-set.ts';
import { decodeEntries, entryOf, isSameOwner, listOf, type OwnerEntry } from './managed-entries.ts';

/** The fields that lead to the replicas. */
type Path = readonly string[];

const IN_SCALE: Path = ['spec', 'replicas'];
const SCALE_VERSION = 'autoscaling/v1';

type List = readonly ManagedFieldsEntry[] | undefined;

/** The owners of the scale of a workload. Entries in other versions of a built-in workload are ignored. */
export function ownersOfScale(parent: List, { apiVersion, custom }: Kind, path: Path): readonly OwnerEntry[] {
  const entries = decodeEntries(parent) ?? [];
  return entries
    .filter((entry) => (custom !== undefined || entry.apiVersion === apiVersion) && owns(entry, path))
    .map((entry) => owningReplicas(entry, SCALE_VERSION, entry.time, IN_SCALE));
}

/**
 * The owners of a workload after a change of its scale. To upstream, a manager that updated the workload is another owner than
 * the same manager in the scale. So fields that it still owns in the scale get a separate entry.
 */
export function ownersOfScaled(parent: List, scale: List, { apiVersion: parentVersion, custom }: Kind, path: Path): List {
  // The owners of a custom object may have used any of its versions.
  const keepsOthers = custom !== undefined;
  const entries = (decodeEntries(parent) ?? []).filter((entry) => keepsOthers || entry.apiVersion === parentVersion);
  const ofScale = (decodeEntries(scale) ?? []).filter((entry) => owns(entry, IN_SCALE));
  const known = (owner: OwnerEntry): OwnerEntry | undefined => entries.find((entry) => isSameOwner(entry, owner));
  const next: OwnerEntry[] = [];
  for (const entry of entries) {
    const isKept = !owns(entry, path) || ofScale.some((owner) => isSameOwner(owner, entry));
    const rest = isKept ? entry.fieldsV1 : difference(entry.fieldsV1, setOf(path));
    if (rest !== undefined) next.push(rest === entry.fieldsV1 ? entry : entryOf(entry, entry.time, rest));
  }
  for (const owner of ofScale) {
    const before = known(owner);
    if (before === undefined || !owns(before, path)) next.push(owningReplicas(owner, parentVersion, before?.time, path));
  }
  const list = listOf(next);
  // The next reader must decode the list again, because it merges two entries of the same owner.
  const isDoubled = next.some((one, place) => next.some((other, index) => index < place && isSameOwner(one, other)));
  return isDoubled && list !== undefined ? Array.from(list) : list;
}

function owns({ fieldsV1 }: OwnerEntry, path: Path): boolean {
  const replicas = path.reduce<FieldSet | undefined>((set, field) => set?.[`f:${field}`], fieldsV1);
  return replicas !== undefined && isMember(replicas);
}

function owningReplicas(owner: OwnerEntry, apiVersion: string, time: string | undefined, path: Path): OwnerEntry {
  return entryOf({ ...owner, apiVersion }, time, setOf(path));
}

function setOf(path: Path): FieldSet {
  return path.reduceRight<FieldSet>((inner, field) => ({ [`f:${field}`]: inner }), LEAF);
}
