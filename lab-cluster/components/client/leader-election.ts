// Elects one of several instances of a component with a Lease. The others stand by until the leader no longer renews
// it.
// Models staging/src/k8s.io/client-go/tools/leaderelection.
import { decisionType } from '../../base/sim/decision.ts';
import { slot } from '../../base/sim/machine.ts';
import { alongWith } from '../../base/sim/further-causes.ts';
import { noteDeadline } from '../../base/sim/deadlines.ts';
import { type Lease, leases } from '../../api/coordination/lease/kind.ts';
import type { Context, Micros, Sim, Task } from '../../base/sim/sim.ts';
import { Promised, sleep } from '../../base/sim/task.ts';
import type { Client } from './client.ts';
import type { EventRecorder } from './event-recorder.ts';

export interface Election {
  /** The name of the component and of its Lease. */
  readonly name: string;
  readonly client: Client;
  readonly recorder: EventRecorder;
  /** Gives the Lease back when the process is asked to end, so that the next leader need not wait for its expiry. */
  readonly releases: boolean;
  readonly contest: Contest;
}

/**
 * `none`: the cluster has one instance and one member of etcd. `outages`: one instance, whose etcd can lose its quorum.
 * `rivals`: other instances stand by.
 */
export type Contest = 'none' | 'outages' | 'rivals';

const NAMESPACE = 'kube-system';
const LEASE_SECONDS = 15;
const RETRY_MS = 2_000;
/**
 * Simplified: a leader without rivals renews the Lease less often, though before it expires. Its history is then
 * shorter.
 */
const LONE_RENEWAL_MS = 10_000;
/** Candidates wait up to this many times longer, so that they do not try together. */
const RETRY_JITTER = 1.2;
/** How often a process tries to reach an API server that is just starting. */
const UNREACHABLE_MS = 250;
/** After so many attempts, an instance with rivals waits like one that stands by. */
const URGENT_ATTEMPTS = 40;
/**
 * A leader that could not renew its Lease for so long ends, before another one may begin
 * (--leader-elect-renew-deadline).
 */
const RENEW_DEADLINE_US = 10_000_000;
/** The timeout of the client that renews. It leaves time for a second attempt. */
const ATTEMPT_US = RENEW_DEADLINE_US / 2;

const leadershipLost = decisionType('election.lost', 'acted', () => ({
  saw: 'its Lease could not be renewed for 10 s',
  decided: 'end with "leaderelection lost"',
}));

/** Waits until this process leads. From then on, it renews the Lease in the background. */
export function* waitForLeadership(sim: Sim, election: Election): Task<void> {
  const candidate = new Candidate(sim, election);
  yield* candidate.acquire(sim.startedBy);
  const ctx = { span: sim.startedBy.span, background: true };
  sim.spawn(election.contest === 'none' ? candidate.renew(ctx) : candidate.renewInTime(ctx));
}

/** `unreachable`: the API server does not answer. */
type Attempt = 'leads' | 'waits' | 'unreachable';

class Candidate {
  readonly #sim: Sim;
  readonly #election: Election;
  readonly #identity: string;
  /**
   * The Lease as last seen, and since when it is unchanged. The clocks of two machines may differ, so its own times do
   * not count.
   */
  #seen: Lease | undefined;
  #seenSinceUs: Micros = 0;

  constructor(sim: Sim, election: Election) {
    this.#sim = sim;
    this.#election = election;
    this.#identity = `${sim.machine.name}_${sim.child('leader-election').rng.uuid()}`;
  }

  *acquire(ctx: Context): Task<void> {
    const { recorder, releases, contest } = this.#election;
    let cause = ctx;
    let failures = 0;
    for (let attempt = yield* this.#try(cause); attempt !== 'leads'; attempt = yield* this.#try(cause)) {
      const isUrgent = attempt === 'unreachable' && (contest === 'none' || ++failures < URGENT_ATTEMPTS);
      const waitMs = isUrgent ? UNREACHABLE_MS : RETRY_MS * (1 + RETRY_JITTER * this.#sim.rng.unit());
      // An instance that stands by does not keep the cluster from being idle.
      cause = { span: ctx.span, background: true };
      yield* sleep(this.#sim, waitMs, !isUrgent);
    }
    const metadata = { namespace: NAMESPACE, name: this.#election.name, uid: this.#seen?.metadata.uid ?? '' };
    const lease = { apiVersion: leases.apiVersion, kind: leases.kind, metadata };
    recorder.event(cause, lease, 'Normal', 'LeaderElection', `${this.#identity} became leader`);
    if (releases) this.#sim.onTerminate((end) => this.#sim.spawn(this.#release(end)));
  }

  /**
   * Simplified: upstream's process also ends when it could not renew the Lease for 10 s. This one ends only when
   * another instance leads.
   */
  *renew(ctx: Context): Task<void> {
    do {
      yield* this.#try(ctx);
      yield* sleep(this.#sim, LONE_RENEWAL_MS, true);
    } while (this.#seen === undefined || !this.#isTaken(this.#seen));
    this.#sim.exit(ctx, 'restart');
  }

  /** Ends the process when it misses the deadline. Its supervisor starts it again, and it then stands by. */
  *renewInTime(ctx: Context): Task<void> {
    const sim = this.#sim;
    const waitMs = this.#election.contest === 'rivals' ? RETRY_MS : LONE_RENEWAL_MS;
    while (yield* this.#renewBefore(sim.clock.nowUs + RENEW_DEADLINE_US, ctx)) yield* sleep(sim, waitMs, true);
    const lost = sim.trace.start('life', { span: ctx.span, background: false }, { verb: 'end', object: sim.name });
    sim.trace.end(lost, leadershipLost());
    sim.exit(lost, 'restart');
  }

  *#renewBefore(deadlineUs: Micros, ctx: Context): Task<boolean> {
    const { clock } = this.#sim;
    while (clock.nowUs < deadlineUs) {
      const outcome = new Promised<Attempt>();
      const timer = clock.after(Math.min(ATTEMPT_US, deadlineUs - clock.nowUs), true, () =>
        outcome.settle('unreachable'),
      );
      this.#sim.spawn(this.#tryFor(outcome, ctx));
      const attempt = yield* outcome.wait();
      timer.cancel();
      if (attempt === 'leads') return true;
      if (this.#seen !== undefined && this.#isTaken(this.#seen)) return false;
      yield* sleep(this.#sim, Math.min(RETRY_MS, Math.max(0, deadlineUs - clock.nowUs) / 1000), true);
    }
    return false;
  }

  *#tryFor(outcome: Promised<Attempt>, ctx: Context): Task<void> {
    outcome.settle(yield* this.#try(ctx));
  }

  *#try(ctx: Context): Task<Attempt> {
    const { client, name } = this.#election;
    if (this.#leads()) {
      const renewed = yield* client.update(ctx, leases, this.#next(this.#seen as Lease));
      if (renewed.ok) {
        this.#see(renewed.value);
        return 'leads';
      }
    }
    const got = yield* client.get(ctx, leases, NAMESPACE, name);
    if (!got.ok && got.status.reason !== 'NotFound') return 'unreachable';
    if (got.ok && got.value.metadata.resourceVersion !== this.#seen?.metadata.resourceVersion) this.#see(got.value);
    if (got.ok && this.#isTaken(got.value)) return 'waits';
    const written = got.ok
      ? yield* client.update(alongWith(ctx, this.#lossOfLeader()?.span), leases, this.#next(got.value))
      : yield* client.create(ctx, leases, {
          apiVersion: 'coordination.k8s.io/v1',
          kind: 'Lease',
          metadata: { name, namespace: NAMESPACE },
          spec: this.#spec(undefined),
        });
    if (!written.ok) return written.status.code === 0 ? 'unreachable' : 'waits';
    this.#see(written.value);
    this.#leaders.set(name, this.#sim.name);
    return 'leads';
  }

  /** The process that last took each Lease, for the trace only. */
  get #leaders(): Map<string, string> {
    return slot(this.#sim.surroundings, 'leaders', () => new Map());
  }

  #lossOfLeader(): Context | undefined {
    const { trace, name } = this.#sim;
    const leader = this.#leaders.get(this.#election.name) ?? name;
    return leader === name ? undefined : (trace.cutOf(leader) ?? trace.endOf(leader));
  }

  #see(lease: Lease): void {
    this.#seen = lease;
    const sinceUs = (this.#seenSinceUs = this.#sim.clock.nowUs);
    const atUs = sinceUs + (this.#isTaken(lease) ? (lease.spec.leaseDurationSeconds ?? 0) * 1_000_000 : 0);
    noteDeadline(this.#sim, { kind: 'election', object: `leases/${NAMESPACE}/${this.#election.name}`, sinceUs, atUs });
  }

  #leads(): boolean {
    return this.#seen?.spec.holderIdentity === this.#identity;
  }

  /**
   * True if another instance may still lead. Simplified: a process that was started again takes back the Lease of its
   * machine at once, while a real one waits until it has expired.
   */
  #isTaken({ spec: { holderIdentity = '', leaseDurationSeconds = 0 } }: Lease): boolean {
    if (holderIdentity === '' || holderIdentity.startsWith(`${this.#sim.machine.name}_`)) return false;
    return this.#sim.clock.nowUs < this.#seenSinceUs + leaseDurationSeconds * 1_000_000;
  }

  #next(lease: Lease): Lease {
    return { ...lease, spec: { ...lease.spec, ...this.#spec(lease) } };
  }

  #spec(before: Lease | undefined): Lease['spec'] {
    const now = this.#sim.clock.calendar.microTimestamp(this.#sim.clock.nowUs);
    const isRenewal = before?.spec.holderIdentity === this.#identity;
    const transitions = before?.spec.leaseTransitions ?? 0;
    return {
      holderIdentity: this.#identity,
      leaseDurationSeconds: LEASE_SECONDS,
      acquireTime: isRenewal ? (before.spec.acquireTime ?? now) : now,
      renewTime: now,
      leaseTransitions: isRenewal || before === undefined ? transitions : transitions + 1,
    };
  }

  *#release(ctx: Context): Task<void> {
    const lease = this.#seen;
    if (lease !== undefined && this.#leads()) {
      const now = this.#sim.clock.calendar.microTimestamp(this.#sim.clock.nowUs);
      const spec = { ...lease.spec, holderIdentity: '', leaseDurationSeconds: 1, acquireTime: now, renewTime: now };
      yield* this.#election.client.update(ctx, leases, { ...lease, spec });
    }
    this.#sim.exit(ctx, 'end');
  }
}
