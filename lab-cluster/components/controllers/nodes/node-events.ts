// Records events when nodes are added or removed. Like upstream, it checks the nodes every few seconds.
// Models the use of knownNodeSet in monitorNodeHealth of pkg/controller/nodelifecycle.
import { nodes } from '../../../api/core/node/kind.ts';
import type { Context, Micros } from '../../../base/sim/sim.ts';
import type { Tools } from '../define-controller.ts';
import { nodeReference } from './node-reference.ts';

export interface NodeEvents {
  /**
   * Must be called when a node is added or deleted. A node that was added and deleted between two checks gets no event.
   */
  changed(node: string, ctx: Context): void;
}

export function createNodeEvents({ sim, recorder, informer }: Tools, periodUs: Micros): NodeEvents {
  /** The uids of the nodes at the last check, by name. */
  const known = new Map<string, string>();
  const toCheck = new Map<string, Context>();

  function checkNodes(): void {
    for (const [name, ctx] of toCheck) {
      const uid = informer(nodes).get(name)?.metadata.uid;
      const knownUid = known.get(name);
      if (uid !== undefined && knownUid === undefined) {
        known.set(name, uid);
        recorder.event(
          ctx,
          nodeReference(name, uid),
          'Normal',
          'RegisteredNode',
          `Node ${name} event: Registered Node ${name} in Controller`,
        );
      } else if (uid === undefined && knownUid !== undefined) {
        known.delete(name);
        recorder.event(
          ctx,
          nodeReference(name, knownUid),
          'Normal',
          'RemovingNode',
          `Node ${name} event: Removing Node ${name} from Controller`,
        );
      }
    }
    toCheck.clear();
  }

  return {
    changed(node, ctx) {
      if (toCheck.size === 0) sim.clock.after(periodUs - (sim.clock.nowUs % periodUs), true, checkNodes);
      toCheck.set(node, ctx);
    },
  };
}
