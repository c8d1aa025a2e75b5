// Creates a cluster in which one field has another value: wherever a client writes the present value, the new one is
// stored.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Cluster, ClusterOptions } from '../../../cluster/cluster-types.ts';
import { createVariant } from '../../../cluster/create-cluster.ts';
import { objectOfKey } from '../../../cluster/observe/observe-store.ts';
import type { SavedState } from '../../../cluster/saved/saved-state.ts';
import { setRewriter } from '../../../components/apiserver/write/rewrite.ts';
import { pathIn } from '../../../manifests/application/changed-field.ts';
import { POD_PATHS } from '../../../manifests/application/workload.ts';
import type { ChangedField } from '../../../pictures/inside/what-if/change-types.ts';
import { withValue } from '../fields/typed-change.ts';

export class ChangedCluster {
  readonly cluster: Cluster;
  /** Until then, it has the history of an unchanged cluster. */
  hasChanged = false;
  readonly #change: ChangedField | undefined;

  constructor(options: ClusterOptions, variant: number, change?: ChangedField) {
    this.#change = deepEqual(change?.before, change?.after) ? undefined : change;
    const resume = options.resume && this.#changedState(options.resume);
    this.cluster = createVariant({ ...options, ...(resume && { resume }) }, variant);
    if (change !== undefined)
      setRewriter(this.cluster.parts.kernel, (key, object) =>
        key === change.object ? this.#changed(object, change.path) : undefined,
      );
  }

  #changed(object: KubeObject, usualPath: Path | undefined): KubeObject | undefined {
    const change = this.#change;
    if (change === undefined || usualPath === undefined) return undefined;
    const path = pathIn(object, { ...change, path: usualPath });
    if (path === undefined || !deepEqual(valueAt(object, path), change.before)) return undefined;
    this.hasChanged = true;
    return withValue(object, path, change.after);
  }

  /**
   * A stored workload changes together with its revisions and pods. Otherwise the copy would begin with a rollout of
   * its own.
   */
  #changedState(state: SavedState): SavedState {
    const change = this.#change;
    const root = state.etcd.keys.find(({ key }) => objectOfKey(key)?.object === change?.object)?.value;
    if (change === undefined || !isObject(root)) return state;
    const objects = state.etcd.keys.map(({ value }) => value).filter(isObject);
    const children = objects.filter((each) => controllerOf(each)?.uid === root.metadata.uid);
    const owners = new Set<unknown>([root, ...children].map(({ metadata }) => metadata.uid));
    const changedEntry = <Entry extends { readonly value?: unknown }>(entry: Entry): Entry => {
      const { value } = entry;
      if (!isObject(value)) return entry;
      const ownedPath = owners.has(controllerOf(value)?.uid) ? pathInOwned(root, value, change.path) : undefined;
      return {
        ...entry,
        value: this.#changed(value, value.metadata.uid === root.metadata.uid ? change.path : ownedPath) ?? value,
      };
    };
    const { keys, history } = state.etcd;
    const older = history && { history: { ...history, versions: history.versions.map(changedEntry) } };
    return { ...state, etcd: { ...state.etcd, keys: keys.map(changedEntry), ...older } };
  }
}

function isObject(value: unknown): value is KubeObject {
  return isPlainObject(value) && isPlainObject(value['metadata']);
}

/** Undefined for a field outside the pod template. */
function pathInOwned(owner: KubeObject, owned: KubeObject, path: Path): Path | undefined {
  const template = POD_PATHS.get(owner.kind);
  if (template?.every((step, index) => step === path[index]) !== true) return undefined;
  const start = owned.kind === 'ControllerRevision' ? ['data', ...template] : POD_PATHS.get(owned.kind);
  return start && [...start, ...path.slice(template.length)];
}
