// One random run of the cluster's own etcd members, on the simulated network and disks, without Kubernetes.
import type { EtcdRequest } from '../../components/etcd/api.ts';
import { dataOf, newestData, runningNode } from '../../components/etcd/data.ts';
import { startEtcdMember } from '../../components/etcd/member.ts';
import { wipeMember } from '../../components/etcd/restore.ts';
import { type Member, nameOf } from '../../components/etcd/roster.ts';
import { journalOf } from '../../components/etcd/server-log.ts';
import { type DiskCondition, diskCondition, setDiskCondition } from '../../base/sim/disk.ts';
import { createKernel, type Kernel } from '../../base/sim/kernel.ts';
import type { LinkDefect } from '../../base/sim/links.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { createRng } from '../../base/sim/rng.ts';
import type { Rng, Sim } from '../../base/sim/sim.ts';
import { pick } from '../soak/chaos-faults.ts';
import { KEYS } from './history.ts';
import { MembersChecker } from './members-checker.ts';
import { Clients } from './members-clients.ts';
import type { Tally } from './tally.ts';

const FAULTS_END_MS = 20_000;
const RECOVERY_LIMIT_MS = 180_000;
const DURATIONS_MS = [30, 300, 2500, 2500, 6000];
const MAX_MACHINES = 8;
/** Enough for a leader to drop the entries that a follower lacks. */
const FLOOD_WRITES = 520;

const FAULTS = [
  'crashes',
  'crashes with a torn write',
  'crashes of all members',
  'machines switched off',
  'shutdowns',
  'pauses',
  'partitions',
  'one-way cuts',
  'slow links',
  'lossy links',
  'slow disks',
  'full disks',
  'corrupt disks',
  'leadership transfers',
] as const;
type Fault = (typeof FAULTS)[number];

/** Throws an error if a property is violated. */
export function runMembers(seed: number, tally: Tally, { log }: { readonly log?: (line: string) => void } = {}): void {
  new MembersRun(seed, tally, log).run();
}

class MembersRun {
  readonly #kernel: Kernel;
  readonly #rng: Rng;
  readonly #tally: Tally;
  readonly #log: ((line: string) => void) | undefined;
  readonly #clients: Clients;
  readonly #checker = new MembersChecker();
  readonly #machines: Machine[] = [];
  readonly #founders: readonly string[];

  constructor(seed: number, tally: Tally, log: ((line: string) => void) | undefined) {
    this.#kernel = createKernel({ seed, traceLimit: 1024 });
    this.#rng = createRng(seed, 'members');
    this.#tally = tally;
    this.#log = log && ((line) => log(`${Math.floor(this.#kernel.nowUs / 1000)} ms: ${line}`));
    this.#founders = Array.from({ length: pick(this.#rng, [1, 3, 3, 3, 5]) }, (_, index) => `etcd-${index}`);
    for (const name of this.#founders) this.#addMachine(name);
    const sims: Sim[] = [];
    this.#kernel.start(this.#kernel.machine('laptop', '10.0.0.2'), { name: 'client', run: (sim) => sims.push(sim) });
    this.#clients = new Clients(sims[0] as Sim, tally);
  }

  run(): void {
    const rng = this.#rng;
    const tally = this.#tally;
    const clients = this.#clients;
    const { history } = clients;
    // Each run has only some kinds of faults, because one kind can hide the effects of another.
    const faults: Fault[] = ['crashes', ...FAULTS.filter(() => rng.below(2) === 0)];
    this.#repeat(pick(rng, [300, 800]), () => {
      for (let burst = pick(rng, [1, 1, 1, 4]); burst > 0; burst--)
        clients.request(this.#target().name, history.randomRequest(rng));
    });
    this.#repeat(6000, () => clients.watch(this.#target().name));
    this.#repeat(pick(rng, [1500, 4000]), () => this.#inject(pick(rng, faults), this.#target()));
    if (rng.below(2) === 0) this.#repeat(pick(rng, [1000, 4000]), () => this.#changeMembers());
    if (rng.below(10) === 0) this.#after(rng.below(FAULTS_END_MS), () => this.#flood());
    this.#runFor(FAULTS_END_MS + Math.max(...DURATIONS_MS));
    this.#recover();
    this.#checker.checkStores(this.#machines);
    history.check();
    tally.steps += this.#kernel.eventCount;
    tally.operations += history.operations;
    tally.answered += history.answered;
    tally.reached('leaders elected', this.#checker.leadersElected);
    const lines = this.#machines.flatMap((machine) => journalOf(machine)?.lines ?? []);
    const count = (text: string): number => lines.filter((line) => line.includes(text)).length;
    tally.reached('snapshots installed', count('applied snapshot'));
    tally.reached('logs repaired', count('repaired WAL'));
    tally.reached('leaders that lost their quorum', count('quorum is not active'));
  }

  #addMachine(name: string): void {
    const machine = this.#kernel.machine(name, `10.0.0.${20 + this.#machines.length}`);
    this.#machines.push(machine);
    const log = this.#log;
    const options = {
      address: `${name}:2379`,
      stamp: () => {},
      ...(log && { print: (line: string) => log(`${name} ${line}`) }),
    };
    const joins = !this.#founders.includes(name);
    const run = (sim: Sim): void =>
      startEtcdMember(sim, { ...options, joins, initialCluster: joins ? this.#members().map(nameOf) : this.#founders });
    this.#kernel.start(machine, { name, run });
  }

  #members(): readonly Member[] {
    return newestData(this.#machines)?.roster.members ?? [];
  }

  /** Half of the targets are leaders, also deposed ones. */
  #target(): Machine {
    const leaders = this.#machines.filter((machine) => {
      const data = dataOf(machine);
      return data !== undefined && runningNode(data)?.role === 'leader';
    });
    return pick(this.#rng, leaders.length > 0 && this.#rng.below(2) === 0 ? leaders : this.#machines);
  }

  #after(delayMs: number, act: () => void): void {
    this.#kernel.after(delayMs * 1000 + this.#rng.below(1000), act);
  }

  #repeat(maxGapMs: number, act: () => void): void {
    this.#after(this.#rng.below(maxGapMs), () => {
      if (this.#kernel.nowUs >= (FAULTS_END_MS - 10) * 1000) return;
      act();
      this.#repeat(maxGapMs, act);
    });
  }

  #runFor(durationMs: number): void {
    const kernel = this.#kernel;
    const endUs = kernel.nowUs + durationMs * 1000;
    while ((kernel.nextUs() ?? Infinity) <= endUs) {
      kernel.step();
      this.#checker.check(this.#machines);
    }
    kernel.runUntil(endUs);
  }

  /**
   * A write starts just before each fault, because a write takes only milliseconds and the fault should often interrupt
   * one.
   */
  #inject(fault: Fault, machine: Machine): void {
    this.#clients.request(machine.name, this.#clients.history.randomRequest(this.#rng));
    this.#after(this.#rng.below(3), () => {
      const durationMs = this.#rng.below(pick(this.#rng, DURATIONS_MS));
      this.#log?.(`${fault}: ${machine.name}, for ${durationMs} ms`);
      this.#tally.fault(fault);
      this.#after(durationMs, this.#begin(fault, machine));
    });
  }

  /** Returns the action that ends the fault. */
  #begin(fault: Fault, machine: Machine): () => void {
    const kernel = this.#kernel;
    const rng = this.#rng;
    const { name } = machine;
    const restart = (): void => void kernel.restart(name);
    const link = (defect: Partial<LinkDefect>): (() => void) =>
      kernel.damageLinks({
        machine: name,
        peer: rng.below(2) === 0 ? undefined : pick(rng, this.#machines).name,
        ...defect,
      });
    const disk = (change: Partial<DiskCondition>, reverse: Partial<DiskCondition>): (() => void) => {
      setDiskCondition(machine, change);
      return () => setDiskCondition(machine, reverse);
    };
    switch (fault) {
      case 'crashes':
      case 'crashes with a torn write':
        if (kernel.kill(name) && fault !== 'crashes') setDiskCondition(machine, { tearsAtCrash: true });
        return restart;
      case 'crashes of all members':
        for (const each of this.#machines) kernel.kill(each.name);
        return () => this.#machines.forEach((each) => kernel.restart(each.name));
      case 'machines switched off':
        kernel.switchOff(machine);
        return () => kernel.switchOn(machine);
      case 'shutdowns':
        kernel.terminate(name);
        return restart;
      case 'pauses':
        kernel.pause(name);
        return () => kernel.resume(name);
      case 'partitions': {
        // Clients still reach both sides.
        const side = this.#machines.filter((each) => each === machine || rng.below(4) === 0);
        const others = this.#machines.filter((each) => !side.includes(each));
        const repairs = side.flatMap((a) =>
          others.map((b) => kernel.damageLinks({ machine: a.name, peer: b.name, cuts: 'both' })),
        );
        return () => repairs.forEach((repair) => repair());
      }
      case 'one-way cuts':
        return link({ cuts: pick(rng, ['in', 'out'] as const) });
      case 'slow links':
        return link({ delayUs: pick(rng, [20_000, 300_000, 1_500_000]) });
      case 'lossy links':
        return link({ loss: pick(rng, [0.05, 0.3]) });
      case 'slow disks':
        return disk({ syncDelayUs: pick(rng, [20_000, 300_000, 2_000_000]) }, { syncDelayUs: 0 });
      case 'full disks':
        return disk({ isFull: true }, { isFull: false });
      case 'corrupt disks': {
        const repair = disk({ isCorrupt: true }, { isCorrupt: false });
        kernel.kill(name);
        restart();
        return () => (rng.below(2) === 0 ? repair() : this.#replace(machine, repair));
      }
      case 'leadership transfers':
        this.#clients.send(name, { op: 'moveLeader', id: pick(rng, this.#members()).id }, () => {});
        return () => {};
    }
  }

  /** As an administrator would: remove the member, delete its data, and add it again. */
  #replace(machine: Machine, repair: () => void): void {
    const { name } = machine;
    const id = this.#members().find((member) => nameOf(member) === name)?.id ?? '0';
    this.#after(1000, repair);
    this.#administer({ op: 'memberRemove', id }, () => {
      if (!diskCondition(machine).isCorrupt || this.#members().some((member) => nameOf(member) === name)) return;
      this.#kernel.kill(name);
      wipeMember(machine);
      this.#administer({ op: 'memberAdd', peerUrls: [`https://${name}:2380`] }, () =>
        this.#tally.reached('members replaced'),
      );
    });
  }

  #changeMembers(): void {
    const rng = this.#rng;
    const { id, isLearner } = pick(rng, this.#members());
    if (isLearner && rng.below(4) > 0) return this.#administer({ op: 'memberPromote', id });
    if (rng.below(2) === 0) return this.#administer({ op: 'memberRemove', id });
    if (this.#machines.length >= MAX_MACHINES) return;
    this.#administer({
      op: 'memberAdd',
      peerUrls: [`https://etcd-${this.#machines.length}:2380`],
      isLearner: rng.below(2) === 0,
    });
  }

  #administer(request: EtcdRequest, done?: () => void): void {
    this.#log?.(JSON.stringify(request));
    this.#clients.send(this.#target().name, request, (answer) => {
      this.#log?.(`${request.op}: ${typeof answer === 'string' ? answer : 'done'}`);
      if (typeof answer === 'string') return this.#tally.reached('membership changes rejected or timed out');
      this.#tally.fault(`membership changes (${request.op})`);
      done?.();
      this.#after(this.#rng.below(500), () => this.#startMembers());
    });
  }

  #startMembers(): void {
    for (const name of this.#members().map(nameOf)) {
      if (this.#machines.some((machine) => machine.name === name)) this.#kernel.restart(name);
      else this.#addMachine(name);
    }
  }

  /** One member misses so many writes that it needs a snapshot. */
  #flood(): void {
    const absent = pick(this.#rng, this.#machines);
    const { name } = this.#target();
    this.#after(1000, this.#begin('crashes', absent));
    const request: EtcdRequest = { op: 'txn', compare: [], success: [{ type: 'put', key: 'flood', value: '' }] };
    for (let count = 0; count < FLOOD_WRITES; count++) this.#clients.send(name, request, () => {});
  }

  /** Each voter must answer a read of each key and a write, and all members must apply the same log. */
  #recover(): void {
    while (this.#kernel.nowUs < RECOVERY_LIMIT_MS * 1000) {
      this.#startMembers();
      const members = this.#members();
      const requests = [
        ...KEYS.map((key) => ({ type: 'get', key }) as const),
        { type: 'put', key: 'last', value: 'x' } as const,
      ];
      const voters = members.filter(({ isLearner }) => !isLearner);
      const calls = voters.flatMap((member) =>
        requests.map((request) => this.#clients.request(nameOf(member), request)),
      );
      this.#runFor(200);
      const applied = members.map(
        ({ raftId }) => this.#machines.map(dataOf).find((data) => data?.raftId === raftId)?.applied,
      );
      if (calls.every(({ reply }) => reply !== undefined) && applied.every((index) => index === applied[0])) return;
      this.#runFor(2000);
    }
    const states = this.#machines.map((machine) => {
      const data = dataOf(machine);
      return `${machine.name}: ${journalOf(machine)?.failure ?? JSON.stringify(data && runningNode(data)?.status())}`;
    });
    throw new Error(`liveness: the members did not converge after the last fault:\n${states.join('\n')}`);
  }
}
