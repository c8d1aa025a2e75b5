// Keeps customers coming during a disturbance. Chance decides which pod gets a request, so the verdict also looks at
// the pods themselves.
import { isPodReady } from '../../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { PacketOrder } from '../../../../components/network/packet-walk-types.ts';
import type { Loss } from '../../../rehearsal/run/symptom.ts';
import { servicesOf } from '../../../rehearsal/run/traffic.ts';
import { nextStep, send } from '../../../runner/requests.ts';
import type { Visit } from '../requirement.ts';
import { type Answered, countCustomer, isServed, orderFor, whyLost, withMoment } from './customers.ts';
import { type Member, type MilestoneRun, TICKS_PER_SECOND } from './milestone-run.ts';
import { FOLLOW_SECONDS, listens } from './ports.ts';
import { Unmet } from './unmet.ts';

/** Each request runs the programs of all tiers, so there are few unless the result counts them. */
const SECONDS_APART = { counted: 4, other: 12 } as const;
/** So many customers come with each tick while a pod would lose requests. */
const GROUP = 4;
/** Where losses are only counted, a short outage at the beginning must not fall between two customers. */
const FIRST_SECONDS = 5;

export class Crowd {
  readonly #run: MilestoneRun;
  readonly #order: PacketOrder;
  readonly #watched: readonly Member[];
  /** The pods that have got requests, by their uids, with the last time at which they were ready. */
  readonly #serving = new Map<
    string | undefined,
    { readonly member: Member; readonly pod: Pod; readonly readyUs: number }
  >();
  readonly #lost: Answered[] = [];
  readonly #redirected: (readonly [PacketOrder, Answered])[] = [];
  #sent = 0;
  #waiting = 0;
  #ticks = 0;
  #weakness: Unmet | undefined;
  #groupsLeft = 0;

  /** `watched`: the workloads that must not lose a request. */
  constructor(run: MilestoneRun, customer: Visit, watched: readonly Member[]) {
    this.#run = run;
    this.#order = orderFor(run, customer);
    this.#watched = watched;
  }

  tick(): void {
    this.#followRedirects();
    const isCounted = this.#run.tally !== undefined;
    const expectsOutage = this.#watched.length === 0 && this.#ticks < FIRST_SECONDS * TICKS_PER_SECOND;
    const seconds = expectsOutage ? 1 : SECONDS_APART[isCounted ? 'counted' : 'other'];
    if (this.#ticks++ % (seconds * TICKS_PER_SECOND) === 0) this.send(1);
    const loss = this.#weakness === undefined ? this.#possibleLoss() : undefined;
    if (loss !== undefined) this.expose(new Unmet(this.#run.explain(loss), { moment: this.#run.boxOf(loss.object) }));
    if (this.#lost.length === 0 && this.#groupsLeft-- > 0) this.send(GROUP);
  }

  /** Notes that a request could fail now, and tries to show it. */
  expose(weakness: Unmet): void {
    this.#weakness ??= weakness;
    this.#groupsLeft = FOLLOW_SECONDS * TICKS_PER_SECOND;
  }

  send(count: number): void {
    this.#sent += count;
    this.#waiting += count;
    for (let left = count; left > 0; left--) this.#ask(this.#order, undefined);
    this.#followRedirects();
  }

  /** Waits for the last answers. Returns why requests were lost, or could have been. */
  finish(): Unmet | undefined {
    for (; this.#waiting > 0; this.#run.wait(1)) this.#followRedirects();
    const [first] = this.#lost;
    if (first === undefined) return this.#weakness;
    const cause = this.#weakness?.message ?? whyLost(this.#run, first);
    return new Unmet(`${this.#lost.length} of ${this.#sent} requests failed. ${cause}`, { moment: first.moment });
  }

  /**
   * A customer follows the redirects of proxies, such as that to HTTPS, and leaves after the application's first
   * answer.
   */
  #ask(order: PacketOrder, earlier: Answered | undefined): void {
    const { cluster } = this.#run;
    send(cluster, order, (last) => {
      const answered = withMoment(this.#run, { last, sent: earlier === undefined ? [last] : [...earlier.sent, last] });
      const { choice, calls } = last.record.first.request;
      const next = choice !== undefined && calls === undefined ? nextStep(cluster, order, answered) : undefined;
      if (next !== undefined && !('reason' in next)) return void this.#redirected.push([next, answered]);
      const ended = { ...answered, ...(next && { unfollowed: next }) };
      this.#waiting--;
      countCustomer(this.#run, ended);
      if (!isServed(ended)) this.#lost.push(ended);
    });
  }

  #followRedirects(): void {
    for (const [order, earlier] of this.#redirected.splice(0)) this.#ask(order, earlier);
  }

  #possibleLoss(): Loss | undefined {
    const run = this.#run;
    const { nowUs } = run.cluster;
    const readyPods = (members: readonly Member[]): readonly Pod[] => run.stayingPods(members).filter(isPodReady);
    for (const member of this.#watched) {
      if (readyPods(this.#watched.filter(({ tier }) => tier === member.tier)).length === 0)
        return this.#loss(member, 'no-pods', undefined);
      for (const pod of readyPods([member])) this.#serving.set(pod.metadata.uid, { member, pod, readyUs: nowUs });
    }
    for (const { member, pod, readyUs } of this.#serving.values()) {
      if (nowUs - readyUs > FOLLOW_SECONDS * 1_000_000 || listens(run, pod, member.tier.port)) continue;
      return this.#loss(member, readyUs === nowUs ? 'closed' : 'ending', pod);
    }
    return undefined;
  }

  #loss(workload: Member, fate: Loss['fate'], pod: Pod | undefined): Loss | undefined {
    const [service] = servicesOf(this.#run, workload);
    const [{ object, tier }, atUs] = [workload, this.#run.cluster.nowUs];
    return (
      service && {
        type: 'loss',
        object,
        workload,
        service,
        atUs,
        endUs: atUs,
        fate,
        pod,
        port: tier.port,
        failure: 'refused',
      }
    );
  }
}
