// What a leader knows of one follower, and how much it may send to it. Models tracker.Progress of etcd-io/raft.
import type { FlowState, MemberId } from './types.ts';

export class Progress {
  readonly id: MemberId;
  state: FlowState = 'probe';
  /** The follower has the leader's entries up to here on its disk. */
  match = 0;
  next: number;
  /** The last index of each unanswered append. */
  inflight: number[] = [];
  sentCommit = 0;
  /** The leader's ticks at the last append or snapshot to the follower, and at the last message from it. */
  sentAt = 0;
  heardAt = -Infinity;
  /** Round and tick of the newest heartbeat that the follower has answered. */
  round = 0;
  leaseFrom = -Infinity;

  constructor(id: MemberId, next: number) {
    this.id = id;
    this.next = next;
  }

  canSend(maxInflight: number): boolean {
    return this.inflight.length < (this.state === 'replicate' ? maxInflight : 1);
  }

  sent(lastIndex: number, now: number): void {
    this.inflight.push(lastIndex);
    this.sentAt = now;
    if (this.state === 'replicate') this.next = lastIndex + 1;
  }

  sentSnapshot(index: number, now: number): void {
    this.state = 'snapshot';
    this.inflight = [index];
    this.next = index + 1;
    this.sentAt = now;
  }

  acknowledged(index: number): void {
    if (index < this.match) return;
    this.match = index;
    if (this.state === 'replicate') {
      while (this.inflight.length > 0 && (this.inflight[0] as number) <= index) this.inflight.shift();
      this.next = Math.max(this.next, index + 1);
    } else if (index + 1 >= this.next) {
      this.state = 'replicate';
      this.inflight = [];
      this.next = index + 1;
    }
  }

  /** Ignores a rejection that answers an older append. */
  rejected(index: number, hint: number): void {
    if (this.state === 'replicate') {
      if (index > this.match) this.probe(this.match + 1);
    } else if (this.state === 'probe' && index === this.next - 1)
      this.probe(Math.max(Math.min(index, hint + 1), this.match + 1));
  }

  probe(next: number): void {
    this.state = 'probe';
    this.inflight = [];
    this.next = next;
  }
}
