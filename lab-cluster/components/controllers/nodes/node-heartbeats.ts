// Tracks the last heartbeat of each node: a renewed Lease or an updated status.
// Models the nodeHealth map of pkg/controller/nodelifecycle/node_lifecycle_controller.go.
import { noteDeadline } from '../../../base/sim/deadlines.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import type { Lease } from '../../../api/coordination/lease/kind.ts';
import type { Context, Micros, Sim, Timer } from '../../../base/sim/sim.ts';
import { conditionOf } from '../shared/conditions.ts';

export interface Heartbeats {
  onLease(lease: Lease, previous: Lease | undefined, ctx: Context): void;
  onNode(node: KubeNode, previous: KubeNode | undefined, ctx: Context): void;
  forget(node: string): void;
  /** The time of the node's last heartbeat. Undefined if there was none. */
  lastUs(node: string): Micros | undefined;
}

interface NodeHeartbeat {
  lastUs: Micros;
  deadline: Timer;
}

/** The namespace of the Leases that kubelets renew. */
const leaseNamespace = 'kube-node-lease';

export interface HeartbeatOptions {
  /** The longest time without a heartbeat. */
  readonly graceUs: Micros;
  /** The time after which a heartbeat is late. From then on, waiting for it is foreground work. */
  readonly overdueUs: Micros;
  /** The cause of missing heartbeats, for the trace only. A real controller cannot know it. */
  silencedBy(node: string): Context | undefined;
  missed(node: string, ctx: Context): void;
}

/**
 * Calls `missed` after `graceUs` without a heartbeat. In the trace, the cause is the step that stopped the heartbeats.
 */
export function createHeartbeats(sim: Sim, { graceUs, overdueUs, silencedBy, missed }: HeartbeatOptions): Heartbeats {
  const heartbeats = new Map<string, NodeHeartbeat>();

  function beat(node: string, ctx: Context): void {
    const heart = heartbeats.get(node);
    heart?.deadline.cancel();
    const now = sim.clock.nowUs;
    const entry: NodeHeartbeat = heart ?? { lastUs: now, deadline: { cancel: () => {} } };
    entry.lastUs = now;
    noteDeadline(sim, { kind: 'not-ready', object: `nodes/${node}`, sinceUs: now, atUs: now + graceUs });
    // Uses two timers, so that waiting for the next heartbeat counts as background work while heartbeats are on time.
    entry.deadline = sim.clock.after(overdueUs, true, () => {
      entry.deadline = sim.clock.after(graceUs - overdueUs, false, () => {
        missed(node, { span: (silencedBy(node) ?? ctx).span, background: false });
      });
    });
    heartbeats.set(node, entry);
  }

  return {
    onLease(lease, previous, ctx) {
      if (lease.metadata.namespace !== leaseNamespace) return;
      if (previous === undefined || lease.spec.renewTime !== previous.spec.renewTime) beat(lease.metadata.name, ctx);
    },
    onNode(node, previous, ctx) {
      const posted = (one: KubeNode | undefined): string | undefined => {
        const ready = one === undefined ? undefined : conditionOf(one.status.conditions, 'Ready');
        return (ready as { readonly lastHeartbeatTime?: string } | undefined)?.lastHeartbeatTime;
      };
      if (previous === undefined || posted(node) !== posted(previous)) beat(node.metadata.name, ctx);
    },
    forget(node) {
      heartbeats.get(node)?.deadline.cancel();
      heartbeats.delete(node);
    },
    lastUs: (node) => heartbeats.get(node)?.lastUs,
  };
}
