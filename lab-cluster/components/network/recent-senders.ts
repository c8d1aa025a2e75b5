// The lists of senders that the kernel keeps for `-m recent`. kube-proxy uses them for session affinity.
import { type Machine, slot } from '../../base/sim/machine.ts';
import type { RecentLists } from '../../base/sim/netfilter-walk.ts';

const RECENT_SLOT = 'recent-senders';
/** The kernel's default limit for one list (`ip_list_tot`). The oldest entry is dropped first. */
const MAX_SENDERS = 100;

/** List → sender → the time of its last packet, in microseconds. */
type Lists = Map<string, Map<string, number>>;

export function recentSenders(machine: Machine, nowUs: number): RecentLists {
  const lists = (): Lists => slot(machine.kernel, RECENT_SLOT, () => new Map());
  return {
    has(list, address, seconds) {
      const seenUs = lists().get(list)?.get(address);
      return seenUs !== undefined && nowUs - seenUs < seconds * 1_000_000;
    },
    add(list, address) {
      const senders = lists().get(list) ?? new Map<string, number>();
      lists().set(list, senders);
      senders.delete(address);
      senders.set(address, nowUs);
      const [oldest] = senders.keys();
      if (senders.size > MAX_SENDERS && oldest !== undefined) senders.delete(oldest);
    },
  };
}
