// Keeps the look of each workload for as long as the cluster lives, and puts it on the rows of the picture.
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import { lookWishOf } from '../../manifests/application/diagram/look-wishes.ts';
import { POD_PATHS } from '../../manifests/application/workload.ts';
import type { Look } from '../../pictures/diagram-types.ts';
import { lookKey, type Looks, type LookWish, newLooks } from '../../pictures/legend/looks.ts';
import type { ClusterPicture, PodRow } from '../../explain/view-model/picture-types.ts';

/** Beyond this, the looks of deleted workloads are forgotten. */
const MAX_LOOKS = 10_000;

export class LookBook {
  readonly #looks = new Map<string, Look>();
  readonly #rows = new WeakMap<object, object>();

  get all(): Looks {
    return this.#looks;
  }

  /** Takes over looks, for example those of a preview. A workload that has a look keeps it. */
  keep(looks: Iterable<readonly [string, Look]>): void {
    for (const [key, look] of looks)
      if (!this.#looks.has(key) && this.#looks.size < MAX_LOOKS) this.#looks.set(key, look);
  }

  /** `pods` are the objects of the picture's rows, in their order. The same row gives the same row again. */
  painted(
    picture: ClusterPicture,
    pods: readonly Pod[],
    objectOf: (key: string) => KubeObject | undefined,
  ): ClusterPicture {
    const names = picture.pods.map((row, index) => (this.#rows.has(row) ? '' : workloadName(row, pods[index] as Pod)));
    const isNew = (row: { readonly namespace: string }, name: string): boolean =>
      name !== '' && !this.#looks.has(lookKey(row.namespace, name));
    if (
      picture.loops.some((row) => isNew(row, row.name)) ||
      picture.pods.some((row, index) => isNew(row, names[index] ?? ''))
    ) {
      const ofPods = picture.pods.map((row, index) => ({
        ...lookWishOf(pods[index] as Pod),
        name: workloadName(row, pods[index] as Pod),
      }));
      const ofLoops = picture.loops.flatMap(({ key }) => objectOf(key) ?? []).map((object) => lookWishOf(object));
      this.#add([...ofPods, ...ofLoops]);
    }
    return {
      ...picture,
      pods: picture.pods.map((row, index) => this.#withLook(row, names[index] ?? '')),
      loops: picture.loops.map((row) => this.#withLook(row, row.name)),
    };
  }

  #add(present: readonly LookWish[]): void {
    if (this.#looks.size >= MAX_LOOKS) {
      const keys = new Set(present.map(({ namespace, name }) => lookKey(namespace, name)));
      for (const key of this.#looks.keys()) if (!keys.has(key)) this.#looks.delete(key);
    }
    for (const [key, look] of newLooks(present, this.#looks)) this.#looks.set(key, look);
  }

  #withLook<Row extends { readonly namespace: string }>(row: Row, name: string): Row {
    let known = this.#rows.get(row) as Row | undefined;
    if (known === undefined)
      this.#rows.set(row, (known = { ...row, look: this.#looks.get(lookKey(row.namespace, name)) }));
    return known;
  }
}

/** The name of the card that has the pod. */
function workloadName({ workload, name }: PodRow, pod: Pod): string {
  const owner = controllerOf(pod);
  if (owner === undefined || !POD_PATHS.has(owner.kind) || owner.apiVersion.includes('.')) return name;
  if (/^(?:deployments|cronjobs)\//.test(workload)) return workload.slice(workload.lastIndexOf('/') + 1);
  // The pods of a deleted Deployment keep its look while they end.
  const hash = pod.metadata.labels?.['pod-template-hash'];
  return hash !== undefined && owner.name.endsWith(`-${hash}`) ? owner.name.slice(0, -hash.length - 1) : owner.name;
}
