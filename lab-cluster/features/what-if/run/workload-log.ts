// Records what happens to one workload in a run: its counts after each write, and the incidents of its pods.
import { isPodActive, isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { restartCountOf } from '../../../explain/boxes/workload/job-tries.ts';
import type { Member, MemberChange } from './census.ts';
import { isSettled } from '../../../explain/judge/settled/workload-state.ts';

export interface Counts {
  readonly atUs: Micros;
  readonly pods: number;
  readonly ready: number;
  readonly isSettled: boolean;
}

export interface Incident {
  readonly atUs: Micros;
  /**
   * `kill`: SIGKILL at the end of the grace period. `stop`: a deleted pod has gone.
   * `force`: it has gone before its containers, so no status says how they ended. `job`: a CronJob has created a Job.
   */
  readonly kind: 'rollout' | 'deletion' | 'restart' | 'kill' | 'failure' | 'stop' | 'force' | 'job';
  readonly member: Member;
  /** Of a stop. */
  readonly tookUs?: Micros;
}

const TEMPLATE = ['spec', 'template'];
const KILLED = 137;
const RULES_US = 1_000_000;

export class WorkloadLog {
  readonly counts: Counts[] = [];
  readonly incidents: Incident[] = [];
  /** The terminating pods, with the time of their deletion. */
  readonly stopping = new Map<Member, Micros>();
  readonly #key: string;
  readonly #pods = new Set<Member>();
  #isSettled = false;
  #hasRun = false;

  constructor(key: string) {
    this.#key = key;
  }

  get isSettled(): boolean {
    return this.#isSettled;
  }

  /** A container of the workload has started. */
  get hasRun(): boolean {
    return this.#hasRun;
  }

  /** A pod is still stopping, or the Service rules have not yet followed the last change. */
  isChanging(nowUs: Micros): boolean {
    return this.stopping.size > 0 || nowUs - (this.counts.at(-1)?.atUs ?? 0) < RULES_US;
  }

  note({ member, before }: MemberChange, atUs: Micros): void {
    if (member.root !== this.#key && member.key !== this.#key) return;
    if (member.key === this.#key) this.#noteWorkload(member, before, atUs);
    else if (member.object.kind === 'Job' && before === undefined) this.incidents.push({ atUs, kind: 'job', member });
    if (member.object.kind === 'Pod') this.#notePod(member, before as Pod | undefined, atUs);
    const active = [...this.#pods].map(({ object }) => object as Pod).filter(isPodActive);
    this.counts.push({
      atUs,
      pods: active.length,
      ready: active.filter(isPodReady).length,
      isSettled: this.#isSettled,
    });
  }

  #noteWorkload(member: Member, before: KubeObject | undefined, atUs: Micros): void {
    this.#isSettled = member.life !== 'active' || isSettled(member.object);
    if (before !== undefined && !deepEqual(valueAt(before, TEMPLATE), valueAt(member.object, TEMPLATE)))
      this.incidents.push({ atUs, kind: 'rollout', member });
  }

  #notePod(member: Member, before: Pod | undefined, atUs: Micros): void {
    const pod = member.object as Pod;
    const add = (kind: Incident['kind']): void => void this.incidents.push({ atUs, kind, member });
    const { containerStatuses = [] } = pod.status;
    this.#hasRun ||= containerStatuses.some(({ containerID }) => containerID !== undefined);
    if (member.life !== 'active' && this.#pods.delete(member)) {
      this.stopping.set(member, atUs);
      add('deletion');
    }
    if (member.life === 'active') this.#pods.add(member);
    if (member.life === 'gone') {
      this.incidents.push({ atUs, kind: 'stop', member, tookUs: atUs - (this.stopping.get(member) ?? atUs) });
      this.stopping.delete(member);
      if (containerStatuses.some(({ state }) => state?.running)) add('force');
    }
    if (before === undefined) return;
    for (let count = restartCountOf(before); count < restartCountOf(pod); count++) add('restart');
    if (member.life === 'terminating' && wasKilled(pod) && !wasKilled(before)) add('kill');
    if (member.life === 'active' && pod.status.phase === 'Failed' && before.status.phase !== 'Failed') add('failure');
  }
}

function wasKilled({ status: { containerStatuses = [] } }: Pod): boolean {
  return containerStatuses.some(
    ({ state }) => state?.terminated?.exitCode === KILLED && state.terminated.reason === 'Error',
  );
}
