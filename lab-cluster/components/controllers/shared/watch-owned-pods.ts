// Watches pods for a controller that creates them: reconciles the owner of a changed pod, or all objects that could
// adopt an orphan.
// Models addPod, updatePod and deletePod, which upstream repeats for each workload.
import type { Kind } from '../../../api/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerIn, controllerOf, keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import type { Context } from '../../../base/sim/sim.ts';
import { type Tools, type Watch, watchWith } from '../define-controller.ts';

interface Workload extends KubeObject {
  readonly spec: { readonly selector: LabelSelector };
}

/** Informed before the owner is reconciled, for controllers with expectations. */
interface Observer<Memory> {
  created?(tools: Tools<Memory>, owner: string): void;
  /** Called when a pod starts to terminate, and again when it is gone. */
  deleted?(tools: Tools<Memory>, owner: string, pod: Pod): void;
}

export function watchOwnedPods<T extends Workload, Memory>(
  kind: Kind<T>,
  observer: Observer<Memory> = {},
): Watch<Memory> {
  return watchWith(pods, (tools: Tools<Memory>) => {
    const ownerKey = (pod: Pod): string | undefined => {
      const owner = controllerIn(tools.informer(kind), kind, pod);
      return owner && keyOf(owner);
    };

    function gone(pod: Pod, ctx: Context): void {
      const key = ownerKey(pod);
      if (key === undefined) return;
      observer.deleted?.(tools, key, pod);
      tools.queue.add(key, ctx);
    }

    return {
      add(pod, ctx) {
        // After a restart, the first list can contain pods that are already being deleted.
        if (pod.metadata.deletionTimestamp !== undefined) return gone(pod, ctx);
        if (controllerOf(pod) === undefined) return enqueueAdopters(tools, kind, pod, ctx);
        const key = ownerKey(pod);
        if (key === undefined) return;
        observer.created?.(tools, key);
        tools.queue.add(key, ctx);
      },
      update(pod, previous, ctx) {
        if (pod.metadata.deletionTimestamp !== undefined) return gone(pod, ctx);
        const key = ownerKey(pod);
        const keyBefore = pod.metadata.ownerReferences === previous.metadata.ownerReferences ? key : ownerKey(previous);
        if (keyBefore !== undefined && keyBefore !== key) tools.queue.add(keyBefore, ctx);
        if (key !== undefined) return tools.queue.add(key, ctx);
        if (controllerOf(pod) !== undefined) return;
        const moved = controllerOf(previous) !== undefined || pod.metadata.labels !== previous.metadata.labels;
        if (moved) enqueueAdopters(tools, kind, pod, ctx);
      },
      delete: gone,
    };
  });
}

/** Reconciles all objects of `kind` whose selector matches an object without an owner. */
export function enqueueAdopters<T extends Workload, Memory>(
  tools: Tools<Memory>,
  kind: Kind<T>,
  orphan: KubeObject,
  ctx: Context,
): void {
  for (const owner of tools.informer(kind).list()) {
    if (owner.metadata.namespace !== orphan.metadata.namespace) continue;
    if (matchesSelector(owner.spec.selector, orphan.metadata.labels)) tools.queue.add(keyOf(owner), ctx);
  }
}
