// The switches of processes and machines, which the faults in `cluster/faults/` use. The trace gets a step for each
// process.
import { decisionType, type Decision } from '../../base/sim/decision.ts';
import { podNetworkOf } from '../../components/network/cni.ts';
import { restoreKubeletFile } from '../../components/node/kubelet/startup/kubelet-machine.ts';
import { keepThroughReboot } from '../../components/node/runtime/reboot.ts';
import type { Kernel, ProcessState } from '../../base/sim/kernel.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Context } from '../../base/sim/sim.ts';
import { closeSockets } from '../../unix/sockets/machine-sockets.ts';
import type { PictureMaker } from '../observe/collect-picture.ts';
import { Lane } from '../../base/sim/lane.ts';
import { restoreKubeletUnit } from '../../components/node/systemd/restore-unit.ts';
import { notePower } from './power-log.ts';

/** `text`: the input in the trace. The first six are three pairs of opposites. */
export const machineChanges = {
  switchOff: 'switch off',
  switchOn: 'switch on',
  unplug: 'unplug',
  plugIn: 'plug in',
  fillDisk: 'fill the disk of',
  freeDisk: 'free the disk of',
  resetKubelet: 'restore the kubelet settings of',
} as const;

export type MachineChange = keyof typeof machineChanges;
type ProcessChange = 'SIGKILL' | 'SIGTERM' | 'SIGSTOP' | 'SIGCONT' | 'restart' | 'stop' | 'start';

const PROCESS_TEXTS: Readonly<Record<ProcessChange, string>> = {
  SIGKILL: 'ended at once, as by SIGKILL',
  SIGTERM: 'was asked to end, as by SIGTERM',
  SIGSTOP: 'was paused, as by SIGSTOP',
  SIGCONT: 'continued, as by SIGCONT',
  stop: 'was stopped by systemd',
  start: 'was started by systemd',
  restart: "started again with nothing but its machine's disk",
};

const processChanged = decisionType<{ process: string; change: ProcessChange }>(
  'switch.process',
  'acted',
  ({ process, change }) => ({
    wrote: `${process} ${PROCESS_TEXTS[change]}`,
  }),
);

const machineSwitched = decisionType<{ process: string; machine: string; isOn: boolean }>(
  'switch.machine',
  'acted',
  ({ process, machine, isOn }) => ({
    wrote: `${process} ${isOn ? 'started' : 'ended'}, because ${machine} was switched ${isOn ? 'on' : 'off'}`,
  }),
);

export class Switches {
  /** Grows when a process or a fault begins or ends. */
  lifeCount = 0;
  readonly #kernel: Kernel;
  readonly #pictures: PictureMaker;

  constructor(kernel: Kernel, pictures: PictureMaker) {
    this.#kernel = kernel;
    this.#pictures = pictures;
  }

  /** Returns false if the process is already in the wanted state. */
  changeProcess(change: ProcessChange, process: string, ctx: Context): boolean {
    const kernel = this.#kernel;
    const found = kernel.processes().find(({ name }) => name === process);
    const isStart = change === 'restart' || change === 'start';
    if (found === undefined || process === 'kubectl' || found.up === isStart || !kernel.isOn(found.machine))
      return false;
    if (change === 'SIGSTOP' || change === 'SIGCONT') {
      this.#note(change === 'SIGSTOP' ? 'pause' : 'continue', process, processChanged({ process, change }), ctx, true);
      return change === 'SIGSTOP' ? kernel.pause(process) : kernel.resume(process);
    }
    const span = this.#note(
      isStart ? 'restart' : 'kill',
      process,
      processChanged({ process, change }),
      ctx,
      found.isSupervised,
    );
    if (change === 'SIGKILL' || change === 'stop') kernel.kill(process, span);
    else if (change === 'SIGTERM') kernel.terminate(process, span);
    else kernel.restart(process, span);
    return true;
  }

  /** Returns false if there is no such node, or if it is already in the wanted state. */
  changeMachine(change: Exclude<MachineChange, 'fillDisk' | 'freeDisk'>, name: string, ctx: Context): boolean {
    const kernel = this.#kernel;
    const machine = kernel.machines.find((each) => each.name === name);
    if (machine === undefined || !isNode(machine)) return false;
    switch (change) {
      case 'switchOff':
        return kernel.isOn(machine) && this.#switchOff(machine, ctx);
      case 'switchOn':
        notePower(machine, { atUs: kernel.nowUs, isOn: true });
        return kernel.switchOn(machine, (process) =>
          this.#note('restart', process, machineSwitched({ process, machine: name, isOn: true }), ctx),
        );
      case 'unplug':
      case 'plugIn': {
        const isPlugged = change === 'plugIn';
        if (kernel.isPlugged(machine) === isPlugged) return false;
        kernel.setPlugged(machine, isPlugged);
        return true;
      }
      case 'resetKubelet': {
        const isChanged = [restoreKubeletFile(machine), restoreKubeletUnit(machine)].includes(true);
        if (isChanged) this.changeProcess('SIGKILL', `kubelet/${name}`, ctx);
        return this.changeProcess('restart', `kubelet/${name}`, ctx) || isChanged;
      }
    }
  }

  #switchOff(machine: Machine, ctx: Context): boolean {
    notePower(machine, { atUs: this.#kernel.nowUs, isOn: false });
    keepThroughReboot(machine);
    closeConnections(machine);
    return this.#kernel.switchOff(machine, (process) =>
      this.#note('kill', process, machineSwitched({ process, machine: machine.name, isOn: false }), ctx),
    );
  }

  /** The step is the cause of what a started process does, and of what is missing after the end of one. */
  #note(verb: string, process: string, decision: Decision, ctx: Context, isAlwaysShown = false): Context {
    const { trace, nowUs } = this.#kernel;
    const lane = new Lane(process, this.#pictures.hostOf(process));
    const span = trace.start(nowUs, lane, 'life', ctx, { verb, object: process });
    trace.end(nowUs, span, decision);
    this.lifeCount++;
    // Simplified: pictures of the past show that a process in a container ran, also while its container waited for its
    // restart.
    if (!isAlwaysShown) this.#pictures.noteLife(process, verb === 'restart', nowUs);
    return span;
  }
}

/** Simplified: the other ends notice at once that a machine is off. In a real network they wait for a timeout. */
export function closeConnections(machine: Machine): void {
  for (const address of [...podNetworkOf(machine).keys(), machine.address]) closeSockets(machine, address);
}

/** These processes simulate the world around the cluster. */
const NO_COMPONENTS: readonly string[] = ['kubectl', 'internet'];

export function componentsOf(kernel: Kernel): readonly ProcessState[] {
  return kernel.processes().filter(({ name }) => !NO_COMPONENTS.includes(name));
}

/** The user's computer, the cloud provider, the router and the internet are no nodes. */
export function isNode({ name }: Machine): boolean {
  return !['laptop', 'cloud', 'router', 'internet'].includes(name);
}
