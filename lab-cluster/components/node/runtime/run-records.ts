// Records each run of a container for observers: its settings, memory, CPU time and listening sockets.
import type { Micros, Sim } from '../../../base/sim/sim.ts';
import type { Listener } from '../../../unix/network.ts';
import { reservedPid } from '../kernel/pids.ts';
import { findInPod, recordInPod } from '../pod-records.ts';
import { addSample } from '../samples.ts';
import type { ContainerRecord } from './container-table.ts';
import type { CriSandbox } from './cri.ts';
import type { Daemon } from './daemon.ts';
import type { RunRecord } from './run-types.ts';
import { serverMemoryBytes } from './server-memory.ts';

const MAX_MEMORY_SAMPLES = 48;
const MAX_SOCKETS = 16;
/** Smaller changes leave no sample. */
const MIN_CHANGE_BYTES = 256 * 1024;

/** The containers of a machine's users have no pod, and no record. */
export function recordRun(
  { sim, product }: Daemon,
  container: ContainerRecord,
  sandbox: CriSandbox,
): RunRecord | undefined {
  if (sandbox.config.namespace === '') return undefined;
  const atUs = sim.clock.nowUs;
  return recordInPod<RunRecord>(sim, container.podUid, {
    kind: 'run',
    name: container.name,
    atUs,
    container,
    sandbox,
    product,
    nodePid: reservedPid(sim.machine, container.id),
    pausePid: reservedPid(sim.machine, sandbox.id),
    memory: [{ atUs, value: serverMemoryBytes(container) }],
    sockets: undefined,
    cpu: undefined,
    throttled: undefined,
    pid: undefined,
    unsimulated: undefined,
  });
}

export function runOf(place: Pick<Sim, 'surroundings'>, { id, podUid }: ContainerRecord): RunRecord | undefined {
  return findInPod(place, podUid, 'run', ({ container }) => container.id === id);
}

export function recordMemory(run: RunRecord | undefined, atUs: Micros, bytes: number): void {
  if (run !== undefined && Math.abs(bytes - (run.memory.at(-1)?.value ?? 0)) >= MIN_CHANGE_BYTES)
    addSample(run.memory, atUs, bytes, MAX_MEMORY_SAMPLES);
}

export function recordSocket(run: RunRecord, { clock }: Sim, listener: Listener, protocol: 'TCP' | 'UDP'): void {
  const { ports, loopbackPorts } = listener;
  const sockets = (run.sockets ??= []);
  const socket: (typeof sockets)[number] = { ports, loopbackPorts, protocol, fromUs: clock.nowUs, untilUs: undefined };
  listener.onClosed = () => void (socket.untilUs = clock.nowUs);
  if (sockets.push(socket) <= MAX_SOCKETS) return;
  const [dropped] = sockets.splice(
    sockets.findIndex(({ untilUs }) => untilUs !== undefined),
    1,
  );
  run.socketsSinceUs = dropped?.untilUs;
}
