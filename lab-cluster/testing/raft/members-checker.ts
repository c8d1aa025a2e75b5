// Shows the etcd members on some machines to the safety checker. A restore makes a new Raft cluster, which gets a new
// checker.
import { dataOf, type EtcdData, type MemberNode, runningNode } from '../../components/etcd/data.ts';
import { hashStore } from '../../components/etcd/hash.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { SafetyChecker } from './safety.ts';

interface Seen {
  readonly node: MemberNode;
  readonly term: number;
  readonly role: string;
  readonly commit: number;
  readonly lastEntry: unknown;
  readonly applied: number;
}

export class MembersChecker {
  readonly #clusters = new Map<string, SafetyChecker>();
  readonly #seen = new Map<Machine, Seen>();

  get leadersElected(): number {
    return [...this.#clusters.values()].reduce((sum, { leadersElected }) => sum + leadersElected, 0);
  }

  /** Call it after each event. Throws an error if a property is violated. */
  check(machines: readonly Machine[]): void {
    for (const machine of machines) {
      const data = dataOf(machine);
      const node = data && runningNode(data);
      if (data === undefined || node === undefined) continue;
      const { term, role, commit } = node;
      const { applied, raftId, roster } = data;
      const lastEntry = node.entryAt(node.lastIndex);
      const seen = this.#seen.get(machine);
      const isSameLog = seen?.node === node && seen.lastEntry === lastEntry && seen.commit === commit;
      if (isSameLog && seen.term === term && seen.role === role && seen.applied === applied) continue;
      this.#seen.set(machine, { node, term, role, commit, lastEntry, applied });
      const safety = this.#clusters.get(roster.clusterId) ?? new SafetyChecker();
      this.#clusters.set(roster.clusterId, safety);
      safety.observe(raftId, node);
      if (applied > 0 && applied !== seen?.applied) safety.observeState(raftId, applied, summaryOf(data));
    }
  }

  /** Compares every stored version, which is too slow for each event. */
  checkStores(machines: readonly Machine[]): void {
    if (machines.length === 1) return;
    const hashes = new Map<string, string>();
    for (const data of machines.flatMap((machine) => dataOf(machine) ?? [])) {
      const place = `${data.roster.clusterId} ${data.applied}`;
      const hash = JSON.stringify(hashStore(data.state.store, 0));
      if ((hashes.get(place) ?? hash) !== hash)
        throw new Error(`state-machine safety: after entry ${data.applied}, ${data.name} has another store`);
      hashes.set(place, hash);
    }
  }
}

function summaryOf({ state: { store }, roster }: EtcdData): string {
  const newest = store.eventsFrom(store.revision);
  const keys = newest.ok ? newest.value.map(({ key, version }) => `${key} ${version}`) : [];
  return `revision ${store.revision} (${keys.join()}), compacted to ${store.compactRevision}, ${roster.members.length} members`;
}
