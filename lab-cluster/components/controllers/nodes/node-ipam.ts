// Assigns every node its own range of pod addresses, so that an address shows on which node the pod runs.
// Models pkg/controller/nodeipam/ipam/range_allocator.go.
import { nodes } from '../../../api/core/node/kind.ts';
import { formatAddress, parseRange } from '../../../base/sim/address.ts';
import { done, retry } from '../../client/reconcile-loop.ts';
import { defineController, watch, type Tools } from '../define-controller.ts';
import { attempted } from '../../client/pass-decisions.ts';
import { nothingToDo } from '../../client/routine-decisions.ts';
import { podRangeAssigned, podRangeLacking, podRangeReleased } from './decisions.ts';

interface Memory {
  /** Node names by range number, for ranges that this process assigned and the informer may not show yet. */
  readonly assigned: Map<number, string>;
  /** The informer shows a node for each range below this number. */
  takenBelow: number;
}

/**
 * `count` ranges from the address `first` on. Number 0 is the range at `offset`, and the first range follows the last.
 */
interface Ranges {
  readonly first: number;
  readonly count: number;
  readonly offset: number;
  readonly nodeBits: number;
}

/**
 * Simplified: with the installer's flags, the ranges start at 10.244.0.0 and go on beyond its /16, so that large
 * clusters fit. After 10.255.255.0 they continue at 10.224.0.0, and so remain private addresses.
 */
export const USUAL: Ranges = { first: 0x0ae00000, count: 32 * 256, offset: 20 * 256, nodeBits: 24 };
const BY_RANGE = 'podCIDR';

export const nodeIpamController = defineController<Memory>({
  name: 'node-ipam-controller',
  serviceAccount: 'node-controller',
  eventSource: 'cidrAllocator',
  watches: [watch(nodes)],
  // One worker, so that no range is assigned twice.
  workers: 1,
  memory: createMemory,
  *reconcile(tools, ctx, name) {
    const node = tools.informer(nodes).get(name);
    if (node === undefined) {
      for (const [number, owner] of tools.memory.assigned) if (owner === name) tools.memory.assigned.delete(number);
      return done(podRangeReleased(name));
    }
    if (node.spec.podCIDR !== undefined && node.spec.podCIDR !== '') {
      return done(nothingToDo);
    }
    const number = firstFree(tools, name);
    if (number === undefined) {
      tools.recorder.event(ctx, node, 'Normal', 'CIDRNotAvailable', `Node ${name} status is now: CIDRNotAvailable`);
      return retry('there are no remaining CIDRs left to allocate in the accepted range', podRangeLacking(name));
    }
    const cidr = rangeText(rangesOf(tools), number);
    tools.memory.assigned.set(number, name);
    const patched = yield* tools.client.patch(
      ctx,
      nodes,
      undefined,
      name,
      { spec: { podCIDR: cidr, podCIDRs: [cidr] } },
      'strategic',
    );
    const report = podRangeAssigned({ node: name, cidr });
    if (patched.ok) return done(report);
    tools.memory.assigned.delete(number);
    return retry(patched.status, attempted(report));
  },
});

function createMemory(tools: Tools): Memory {
  const memory: Memory = { assigned: new Map(), takenBelow: 0 };
  const informer = tools.informer(nodes);
  informer.addIndex(BY_RANGE, ({ spec }) => (spec.podCIDR === undefined ? [] : [spec.podCIDR]));
  informer.handle({
    update(node, previous) {
      // After a new list, a node that was deleted and created again arrives as an update.
      if (previous.spec.podCIDR !== undefined && previous.spec.podCIDR !== node.spec.podCIDR) memory.takenBelow = 0;
    },
    delete() {
      memory.takenBelow = 0;
    },
  });
  return memory;
}

function firstFree(tools: Tools<Memory>, name: string): number | undefined {
  const { memory } = tools;
  const ranges = rangesOf(tools);
  const isTaken = (number: number): boolean =>
    tools.informer(nodes).byIndex(BY_RANGE, rangeText(ranges, number)).length > 0;
  while (memory.takenBelow < ranges.count && isTaken(memory.takenBelow)) memory.takenBelow++;
  for (let number = memory.takenBelow; number < ranges.count; number++) {
    const owner = memory.assigned.get(number);
    if ((owner === undefined || owner === name) && !isTaken(number)) return number;
  }
  return undefined;
}

function rangesOf({ podRanges }: Tools<Memory>): Ranges {
  const range = podRanges && parseRange(podRanges.cidr);
  if (podRanges === undefined || range === undefined) return USUAL;
  return {
    first: range.first,
    count: range.size / 2 ** (32 - podRanges.nodeBits),
    offset: 0,
    nodeBits: podRanges.nodeBits,
  };
}

export function rangeText({ first, count, offset, nodeBits }: Ranges, number: number): string {
  return `${formatAddress(first + ((offset + number) % count) * 2 ** (32 - nodeBits))}/${nodeBits}`;
}
