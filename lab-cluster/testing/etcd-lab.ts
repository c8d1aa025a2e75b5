// Members of etcd on machines of their own, with one client and nothing of Kubernetes.
import type { EtcdReply, EtcdRequest, RangeResult, TxnRequest } from '../components/etcd/api.ts';
import { startEtcdMember } from '../components/etcd/member.ts';
import { type EtcdView, viewMembers } from '../components/etcd/members-view.ts';
import { journalOf } from '../components/etcd/server-log.ts';
import { createKernel } from '../base/sim/kernel.ts';
import type { Machine } from '../base/sim/machine.ts';
import type { Context, Sim } from '../base/sim/sim.ts';

export class EtcdLab {
  readonly kernel;
  readonly machines: Machine[] = [];
  readonly client: Sim;
  readonly #founders: readonly string[];

  /** Returns when the members have elected a leader. */
  constructor(members: number, seed = 1) {
    this.kernel = createKernel({ seed });
    this.#founders = Array.from({ length: members }, (_, index) => `etcd-${index}`);
    for (const name of this.#founders) this.start(name);
    const sims: Sim[] = [];
    this.kernel.start(this.kernel.machine('laptop', '10.0.0.2'), { name: 'client', run: (sim) => sims.push(sim) });
    this.client = sims[0] as Sim;
    this.settle();
  }

  get view(): EtcdView {
    const { kernel, machines } = this;
    const isPaused = (process: string): boolean => kernel.processes().some((each) => each.name === process && each.isPaused);
    return viewMembers({ machines, nameOn: ({ name }) => name, connects: (a, b) => kernel.connects(a, b), isPaused });
  }

  /** Adds a machine with a member. A member that is no founder joins the others. */
  start(name: string): void {
    const machine = this.kernel.machine(name, `10.0.0.${20 + this.machines.length}`);
    this.machines.push(machine);
    const joins = !this.#founders.includes(name);
    const initialCluster = joins ? this.machines.map((each) => each.name) : this.#founders;
    const options = { address: `${name}:2379`, stamp: () => {}, initialCluster, joins, replacesData: true };
    this.kernel.start(machine, { name, run: (sim) => startEtcdMember(sim, options) });
  }

  machine(name: string): Machine {
    return this.machines.find((machine) => machine.name === name) as Machine;
  }

  idOf(name: string): string {
    return this.view.members.find((member) => member.name === name)?.id ?? '';
  }

  logOf(name: string): string {
    return journalOf(this.machine(name))?.lines.join('\n') ?? '';
  }

  /** Runs an input, and then all foreground work. */
  act(action: (ctx: Context) => unknown): Context {
    const ctx = this.kernel.input('act', '', (input) => {
      action(input);
      return input;
    });
    this.settle();
    return ctx;
  }

  settle(): void {
    const limitUs = this.kernel.nowUs + 60_000_000;
    while (!this.kernel.idle) {
      if (this.kernel.nowUs > limitUs) throw new Error('the members do not become idle');
      this.kernel.step();
    }
  }

  wait(seconds: number): void {
    this.kernel.runUntil(this.kernel.nowUs + seconds * 1_000_000);
  }

  /** `answered` gets the value, the error's message, or the fault of the network. */
  send<T>(member: string, request: EtcdRequest, ctx: Context, answered: (answer: T | string) => void): void {
    const { client } = this;
    client.spawn(
      (function* () {
        const result = yield* client.net.call<EtcdReply<T>>(`${member}:2379`, request, ctx);
        answered(!result.ok ? result.fault : result.value.ok ? result.value.value : result.value.error.message);
      })(),
    );
  }

  ask<T = object>(member: string, request: EtcdRequest): T | string {
    let answer: T | string = 'no answer before the members were idle';
    this.act((ctx) => this.send<T>(member, request, ctx, (value) => (answer = value)));
    return answer;
  }

  /** The value of a key, or the error. */
  get(member: string, key: string, options: { readonly serializable?: boolean } = {}): unknown {
    const answer = this.ask<RangeResult>(member, { op: 'range', key, ...options });
    return typeof answer === 'string' ? answer : answer.items[0]?.value;
  }
}

export function put(key: string, value: unknown, lease: number | string = 0): TxnRequest {
  return { op: 'txn', compare: [], success: [{ type: 'put', key, value, lease }] };
}
