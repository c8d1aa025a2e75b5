// Checks the four safety properties of Raft. The caller shows it a member after each of that member's steps.
import type { RaftNode } from '../../components/etcd/raft/node.ts';
import type { Entry, MemberId } from '../../components/etcd/raft/types.ts';

export type ObservedNode = Pick<
  RaftNode<unknown, unknown>,
  'term' | 'role' | 'canReadNow' | 'commit' | 'lastIndex' | 'membership' | 'entryAt'
>;

interface Term {
  leader: MemberId;
  /**
   * The only voter leads before its term is on disk. If it crashes then, the term has never existed for other members.
   */
  tentative: boolean;
  /** Each entry of the term that was ever in a log, by index, with the term of the entry before it. */
  readonly entries: Map<number, { readonly entry: Entry<unknown>; readonly previousTerm: number | undefined }>;
}

interface Seen {
  readonly node: ObservedNode;
  term: number;
  leads: boolean;
  commit: number;
  last: Entry<unknown> | undefined;
}

/** Each method throws an error that starts with the name of the violated property. */
export class SafetyChecker {
  steps = 0;
  /** The highest commit index that any member has had. */
  lastCommitted = 0;
  readonly #terms = new Map<number, Term>();
  readonly #members = new Map<MemberId, Seen>();
  /** By index: the entry, and the term of the first member that knew it as committed. */
  readonly #committed = new Map<number, { readonly entry: Entry<unknown>; readonly inTerm: number }>();
  #lastLedTerm = 0;
  readonly #states = new Map<number, string | number>();

  get leadersElected(): number {
    return this.#terms.size;
  }

  observe(id: MemberId, node: ObservedNode): void {
    this.steps++;
    let seen = this.#members.get(id);
    if (seen?.node !== node) {
      for (const [number, term] of this.#terms) if (term.tentative && term.leader === id) this.#terms.delete(number);
      seen = { node, term: 0, leads: false, commit: 0, last: undefined };
      this.#members.set(id, seen);
    }
    if (node.term < seen.term)
      throw new Error(`election safety: member ${id} went back from term ${seen.term} to ${node.term}`);
    if (node.role === 'leader') this.#checkLeader(id, node, seen);
    this.#checkLog(id, node, seen);
    this.#checkCommitted(id, node, seen);
    seen.term = node.term;
    seen.leads = node.role === 'leader';
  }

  /** `state` is a digest of the member's state machine after the entry at `index`. */
  observeState(id: MemberId, index: number, state: string | number): void {
    const known = this.#states.get(index);
    if (known === undefined) this.#states.set(index, state);
    else if (known !== state)
      throw new Error(`state-machine safety: after entry ${index}, member ${id} has the state ${state}, not ${known}`);
  }

  #termOf(number: number): Term {
    let term = this.#terms.get(number);
    if (term === undefined) this.#terms.set(number, (term = { leader: 0, tentative: false, entries: new Map() }));
    return term;
  }

  #checkLeader(id: MemberId, node: ObservedNode, seen: Seen): void {
    const term = this.#termOf(node.term);
    if (term.leader === 0) {
      term.leader = id;
      term.tentative = node.membership.voters.length === 1;
    }
    if (term.leader !== id)
      throw new Error(`election safety: members ${term.leader} and ${id} both lead term ${node.term}`);
    if (!term.tentative) this.#lastLedTerm = Math.max(this.#lastLedTerm, node.term);
    if (node.term < this.#lastLedTerm && node.canReadNow) {
      throw new Error(
        `election safety: member ${id} has a lease in term ${node.term}, but term ${this.#lastLedTerm} has a leader`,
      );
    }
    // A later leader could lack such an entry, even if a majority has it (figure 8 of the Raft paper).
    if (
      seen.leads &&
      seen.term === node.term &&
      node.commit > seen.commit &&
      (node.entryAt(node.commit)?.term ?? node.term) < node.term
    ) {
      throw new Error(
        `leader completeness: member ${id} commits entry ${node.commit} of an earlier term without one of its own`,
      );
    }
    // By log matching, the newest such entry stands for all before it.
    for (let index = this.lastCommitted; index > node.commit; index--) {
      const committed = this.#committed.get(index);
      if (committed === undefined || committed.inTerm >= node.term) continue;
      if (node.entryAt(index)?.term === committed.entry.term) return;
      throw new Error(
        `leader completeness: member ${id} leads term ${node.term} without entry ${index}, committed in term ${committed.inTerm}`,
      );
    }
  }

  /**
   * By induction, logs match if index and term always determine an entry's content and the term of the entry before it.
   */
  #checkLog(id: MemberId, node: ObservedNode, seen: Seen): void {
    if (
      node.role === 'leader' &&
      seen.term === node.term &&
      seen.last !== undefined &&
      node.lastIndex < seen.last.index
    ) {
      throw new Error(`log matching: leader ${id} removed entry ${seen.last.index}`);
    }
    seen.last = node.entryAt(node.lastIndex);
    let previousTerm = node.entryAt(seen.commit)?.term;
    for (let index = seen.commit + 1; index <= node.lastIndex; index++) {
      const entry = node.entryAt(index);
      if (entry === undefined) continue;
      previousTerm ??= this.#committed.get(index - 1)?.entry.term;
      const term = this.#termOf(entry.term);
      const known = term.entries.get(index);
      if (known === undefined) term.entries.set(index, { entry, previousTerm });
      else if (
        !isSame(known.entry, entry) ||
        (known.previousTerm ?? previousTerm) !== (previousTerm ?? known.previousTerm)
      ) {
        throw new Error(
          `log matching: member ${id} and another one have entry ${index} of term ${entry.term}, but differ up to it`,
        );
      }
      if (id !== term.leader || index <= node.commit) term.tentative = false;
      previousTerm = entry.term;
    }
  }

  #checkCommitted(id: MemberId, node: ObservedNode, seen: Seen): void {
    if (node.commit < seen.commit || node.commit > node.lastIndex) {
      throw new Error(
        `state-machine safety: member ${id} moved its commit index from ${seen.commit} to ${node.commit} of ${node.lastIndex}`,
      );
    }
    for (let index = seen.commit; index <= node.commit; index++) {
      const entry = node.entryAt(index);
      if (entry === undefined) continue;
      const known = this.#committed.get(index);
      if (known === undefined) this.#committed.set(index, { entry, inTerm: node.term });
      else if (!isSame(known.entry, entry)) {
        throw new Error(
          `state-machine safety: member ${id} commits entry ${index} of term ${entry.term}, another one of ${known.entry.term}`,
        );
      }
    }
    seen.commit = node.commit;
    this.lastCommitted = Math.max(this.lastCommitted, node.commit);
  }
}

function isSame(a: Entry<unknown>, b: Entry<unknown>): boolean {
  return (
    a === b ||
    (a.term === b.term && JSON.stringify([a.value, a.membership]) === JSON.stringify([b.value, b.membership]))
  );
}
