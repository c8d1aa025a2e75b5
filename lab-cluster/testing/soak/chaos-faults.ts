// The faults of a random history, each with the input that ends it.
import { faultKinds } from '../../cluster/faults/registry.ts';
import type { Cluster, Input } from '../../index.ts';
import { changeableMachines } from '../../cluster/faults/components.ts';
import { INSTALLER } from '../../cluster/wiring/control-plane-programs.ts';
import { controlPlaneName } from '../../cluster/wiring/machines.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Rng } from '../../base/sim/sim.ts';

export const FAULT_KINDS = [
  'killed processes',
  'machines switched off',
  'machines unplugged',
  'full disks',
  'cut links',
  'slow links',
  'faults of the registry',
] as const;
export type FaultKind = (typeof FAULT_KINDS)[number];

export interface Fault {
  readonly kind: FaultKind;
  readonly begin: Input;
  readonly end: Input;
}

const WORKERS = ['node-1', 'node-2', 'node-3'];
const CONTROL_PLANE = 'control-plane';
const DELAYS_US = [50_000, 500_000, 3_000_000];

export function randomFault(cluster: Cluster, rng: Rng): Fault {
  const kind = pick(rng, ['killed processes', 'killed processes', ...FAULT_KINDS.slice(0, -1)] as const);
  const [machine, other] = pickMachines(cluster, rng);
  const link = (verb: string, change: (kernel: Kernel) => void): Input => ({
    type: 'action',
    title: `${verb} a link`,
    verb,
    object: `${machine} – ${other}`,
    run: ({ kernel }, _, answer) => answer(change(kernel)),
  });
  switch (kind) {
    case 'faults of the registry':
      return registeredFault(cluster, rng);
    case 'killed processes': {
      const running = cluster
        .picture()
        .components.filter(({ up, name }) => up && name !== 'kubectl' && name !== INSTALLER);
      const { name } = pick(rng, running);
      return { kind, begin: { type: 'kill', process: name }, end: { type: 'restart', process: name } };
    }
    case 'machines switched off':
      return {
        kind,
        begin: { type: 'machine', machine, change: 'switchOff' },
        end: { type: 'machine', machine, change: 'switchOn' },
      };
    case 'machines unplugged':
      return {
        kind,
        begin: { type: 'machine', machine, change: 'unplug' },
        end: { type: 'machine', machine, change: 'plugIn' },
      };
    case 'full disks':
      return {
        kind,
        begin: { type: 'machine', machine, change: 'fillDisk' },
        end: { type: 'machine', machine, change: 'freeDisk' },
      };
    case 'cut links':
      return {
        kind,
        begin: link('cut', (kernel) => kernel.setLink(machine, other, false)),
        end: link('restore', (kernel) => kernel.setLink(machine, other, true)),
      };
    case 'slow links': {
      const delayUs = pick(rng, DELAYS_US);
      return {
        kind,
        begin: link('slow down', (kernel) => kernel.setLinkDelay(machine, other, delayUs)),
        end: link('restore', (kernel) => kernel.setLinkDelay(machine, other, 0)),
      };
    }
  }
}

/** A machine, and another one with which it exchanges messages. */
function pickMachines({ parts: { machines } }: Cluster, rng: Rng): readonly [string, string] {
  if (machines.loadBalancer !== undefined) {
    const all = changeableMachines(machines);
    const machine = pick(rng, all);
    const others = all.filter((name) => name !== machine && !WORKERS.includes(name));
    return [machine, pick(rng, others)];
  }
  const members = machines.etcd.map(({ name }) => name).filter((name) => name !== CONTROL_PLANE);
  const machine = pick(rng, [...WORKERS, CONTROL_PLANE, ...members]);
  const peers = members.includes(machine) ? members.filter((name) => name !== machine) : [];
  return [
    machine,
    pick(rng, machine === CONTROL_PLANE ? [...WORKERS, 'cloud', ...members] : [CONTROL_PLANE, ...peers]),
  ];
}

/** The cluster refuses many of these. */
export function randomNodeChange(rng: Rng): Input {
  return {
    type: 'controlPlane',
    change: pick(rng, ['add', 'remove'] as const),
    node: controlPlaneName(1 + rng.below(5)),
  };
}

/**
 * Any fault, with any target and any of the offered values. No history has a backup, because a restore rightly breaks
 * invariants.
 */
export function registeredFault({ faults: { world, records } }: Cluster, rng: Rng): Fault {
  const possible = faultKinds.filter(({ targets }) => targets(world).length > 0);
  const { name, targets, parameters = [] } = pick(rng, possible);
  const target = pick(rng, targets(world));
  const values = Object.fromEntries(parameters.map((each) => [each.name, pick(rng, each.choices(world, target))]));
  const begin: Input = { type: 'fault', order: { fault: name, target, parameters: values } };
  const end: Input = { type: 'repair', id: (records.at(-1)?.id ?? 0) + 1 };
  return { kind: name === 'fill-disk' ? 'full disks' : 'faults of the registry', begin, end };
}

export function pick<T>(rng: Rng, from: readonly T[]): T {
  return from[rng.below(from.length)] as T;
}
