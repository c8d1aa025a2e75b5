// Converts the owners of a workload's replicas to owners of its scale, and back.
// Models apimachinery/pkg/util/managedfields/scalehandler.go ScaleHandler, which also loses some times.
import { fieldsOfPath } from '../../../api/custom/scale.ts';
import { versionNamed } from '../../../api/custom/versions.ts';
import type { Kind } from '../../../api/kind.ts';
import type { ManagedFieldsEntry } from '../../../api/shared/object/object.ts';
import { difference, type FieldSet, isMember, LEAF } from './field-set.ts';
import { decodeEntries, entryOf, isSameOwner, listOf, type OwnerEntry } from './managed-entries.ts';

/** The fields that lead to the replicas. */
type Path = readonly string[];

const IN_SCALE: Path = ['spec', 'replicas'];
const SCALE_VERSION = 'autoscaling/v1';

type List = readonly ManagedFieldsEntry[] | undefined;

/** The owners of the scale of a workload. */
export function ownersOfScale(parent: List, kind: Kind): readonly OwnerEntry[] {
  const entries = decodeEntries(parent) ?? [];
  return entries
    .filter((entry) => owns(entry, pathIn(kind, entry.apiVersion) ?? []))
    .map((entry) => owningReplicas(entry, SCALE_VERSION, entry.time, IN_SCALE));
}

/**
 * The owners of a workload after a change of its scale. To upstream, a manager that updated the workload is another
 * owner than the same manager in the scale. So fields that it still owns in the scale get a separate entry.
 */
export function ownersOfScaled(parent: List, scale: List, kind: Kind): List {
  const path = pathIn(kind, kind.apiVersion) ?? [];
  const entries = (decodeEntries(parent) ?? []).filter((entry) => pathIn(kind, entry.apiVersion) !== undefined);
  const ofScale = (decodeEntries(scale) ?? []).filter((entry) => owns(entry, IN_SCALE));
  const known = (owner: OwnerEntry): OwnerEntry | undefined => entries.find((entry) => isSameOwner(entry, owner));
  const next: OwnerEntry[] = [];
  for (const entry of entries) {
    const own = pathIn(kind, entry.apiVersion) ?? [];
    const isKept = !owns(entry, own) || ofScale.some((owner) => isSameOwner(owner, entry));
    const rest = isKept ? entry.fieldsV1 : difference(entry.fieldsV1, setOf(own));
    if (rest !== undefined) next.push(rest === entry.fieldsV1 ? entry : entryOf(entry, entry.time, rest));
  }
  for (const owner of ofScale) {
    const before = known(owner);
    if (before === undefined || !owns(before, pathIn(kind, before.apiVersion) ?? []))
      next.push(owningReplicas(owner, kind.apiVersion, before?.time, path));
  }
  const list = listOf(next);
  // The next reader must decode the list again, because it merges two entries of the same owner.
  const isDoubled = next.some((one, place) => next.some((other, index) => index < place && isSameOwner(one, other)));
  return isDoubled && list !== undefined ? Array.from(list) : list;
}

/** Empty for a version without a scale. Undefined for a version whose entries are dropped, such as a removed one. */
function pathIn({ apiVersion: own, custom }: Kind, apiVersion: string): Path | undefined {
  if (custom === undefined) return apiVersion === own ? IN_SCALE : undefined;
  const version = versionNamed(custom.spec, apiVersion);
  const path = version?.subresources?.scale?.specReplicasPath;
  return version && (path === undefined ? [] : fieldsOfPath(path));
}

function owns({ fieldsV1 }: OwnerEntry, path: Path): boolean {
  const replicas = path.reduce<FieldSet | undefined>((set, field) => set?.[`f:${field}`], fieldsV1);
  return path.length > 0 && replicas !== undefined && isMember(replicas);
}

function owningReplicas(owner: OwnerEntry, apiVersion: string, time: string | undefined, path: Path): OwnerEntry {
  return entryOf({ ...owner, apiVersion }, time, setOf(path));
}

function setOf(path: Path): FieldSet {
  return path.reduceRight<FieldSet>((inner, field) => ({ [`f:${field}`]: inner }), LEAF);
}
