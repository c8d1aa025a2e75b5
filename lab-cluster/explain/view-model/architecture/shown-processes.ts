// Says for the diagram how each process is: up, down or not there yet, and which fault has hit it.
import type { Component, Process, Version } from '../../../pictures/architecture/architecture-types.ts';
import { machineNames } from '../../../pictures/architecture/machine-frame.ts';
import type { ComponentRow, FaultMark } from '../picture-types.ts';
import { etcdVerdict, memberText } from '../etcd-words.ts';
import { apiLoadBalancer, apiServer } from '../process-names.ts';
import type { DrawnRows } from './drawn-rows.ts';
import { jointVersion, versionsOf } from './shown-versions.ts';

export class Processes {
  readonly faults: readonly FaultMark[];
  readonly #picture: DrawnRows;
  readonly #rows: ReadonlyMap<string, ComponentRow>;
  readonly #versions: ReadonlyMap<string, Version>;

  constructor(picture: DrawnRows) {
    this.#picture = picture;
    this.#rows = new Map(picture.components.map((row) => [row.name, row]));
    this.#versions = versionsOf(picture.components);
    this.faults = picture.faults ?? [];
  }

  has(key: string): boolean {
    return this.#rows.has(key);
  }

  isOff(machine: string): boolean {
    return this.faults.some(({ fault, machines }) => fault === 'switch-off' && machines.includes(machine));
  }

  /** Before its machine has joined a cluster, a process that does not run is absent. After that it is down. */
  one(key: string, machine: string, { isExpected = this.#picture.nodes.length > 0 } = {}): Process {
    const row = this.#rows.get(key);
    const plain = { key, machine, trouble: '', detail: '', version: this.#versions.get(key) };
    if (this.isOff(machine)) return { ...plain, state: 'down', detail: 'its node is off' };
    const fault = this.faults.findLast(({ processes }) => processes.includes(key));
    const detail = fault?.title ?? row?.problem ?? '';
    if (row?.up)
      return {
        ...plain,
        state: 'up',
        trouble: fault?.badge ?? (row.problem ? 'failing' : ''),
        detail,
        standing: row.standing,
      };
    if (detail === '' && (row === undefined || !isExpected)) return { ...plain, state: 'absent' };
    return { ...plain, state: 'down', trouble: fault?.badge ?? 'down', detail };
  }

  /** A process whose machine has no frame in the diagram also shows the faults of that machine. */
  withMachine(key: string, machine = this.#rows.get(key)?.host ?? key): Process {
    const own = this.one(key, machine);
    // A member of etcd that is cut off carries the faults of its links alone, because the members at their other ends
    // still work.
    const cutOff = this.#picture.etcd.flatMap(({ host, absence }) =>
      absence === 'cut off' && host !== machine ? [host] : [],
    );
    const fault = this.faults.findLast(
      ({ machines }) => machines.includes(machine) && !machines.some((end) => cutOff.includes(end)),
    );
    return fault && own.trouble === '' ? { ...own, trouble: fault.badge, detail: fault.title } : own;
  }

  component(key: string): Component {
    const rows = this.#picture.components.filter(({ name }) => name === key || name.startsWith(`${key}/`));
    const instances =
      rows.length > 0 ? rows.map(({ name, host }) => this.one(name, host)) : [this.one(key, 'control-plane')];
    const all = together(key, instances);
    if (instances.length === 1 || all.state !== 'up') return all;
    const count = instances.filter(({ state, standing }) => state === 'up' && standing !== 'not ready').length;
    if (instances.some(({ standing }) => standing === 'leader'))
      return { ...all, summary: machineNames(all.machine).map((name) => `${name} leads`) };
    if (instances.some(({ standing }) => standing === 'standby')) return { ...all, trouble: 'no leader' };
    if (count === 0) return { ...all, trouble: 'not ready' };
    return { ...all, summary: [`${count} of ${instances.length} ${key === apiServer ? 'ready' : 'running'}`] };
  }

  api(): Component {
    const all = this.component(apiServer);
    const { trouble, state, detail } = this.withMachine(apiLoadBalancer);
    return trouble === '' ? all : { ...all, state, trouble: `load balancer: ${trouble}`, detail };
  }

  etcd(): Component {
    const picture = this.#picture;
    const instances = picture.etcd.map((member): Process => {
      const { name, host, role, absence } = member;
      const isAlone = picture.machines?.some((each) => each.name === host && each.role === 'etcd');
      const own = isAlone ? this.withMachine(name, host) : this.one(name, host);
      if (own.state === 'absent' && picture.nodes.length === 0) return own;
      const detail = picture.etcd.length > 1 ? memberText(member) : own.detail;
      if (role === 'down')
        return { ...own, state: 'down', trouble: own.trouble || (this.isOff(host) ? '' : 'down'), detail };
      return { ...own, state: 'up', trouble: own.trouble || (absence ?? ''), standing: role, detail };
    });
    const all = together(instances.length === 1 ? (instances[0]?.key ?? '') : 'etcd', instances);
    if (all.state === 'absent' || (instances.length === 1 && all.trouble !== '')) return all;
    const verdict = etcdVerdict(picture);
    if (verdict !== '') return { ...all, state: verdict === 'no leader' ? 'up' : 'down', trouble: verdict };
    const leader = instances.find(({ standing }) => standing === 'leader');
    return instances.length > 1 && leader
      ? { ...all, summary: [`${leader.key} leads`, `${instances.length} members`] }
      : all;
  }
}

/** The instance that does the work speaks for all. */
function together(key: string, instances: readonly Process[]): Component {
  const running = instances.filter(({ state }) => state === 'up');
  const best =
    running.find(({ standing }) => standing === 'leader') ??
    running.find(({ trouble }) => trouble === '') ??
    running[0] ??
    instances[0];
  const { machine = '', state = 'absent', trouble = '', detail = '' } = best ?? {};
  return {
    key,
    machine,
    state,
    trouble: trouble || (state === 'down' ? 'off' : ''),
    detail: instances.length > 1 ? '' : detail,
    version: jointVersion(instances.flatMap(({ version }) => version ?? [])),
    instances,
    summary: [],
  };
}
