// The newest lines that containers had logged when their cluster was saved. Only `kubectl logs` and the next save read
// them, so a state with logs and the same state without them have the same future.
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { LogChunk } from './log-chunks.ts';

/**
 * By the container's id. That follows from its pod, name and restart count, so a container that continues its run has
 * the same one.
 */
function logsOf(machine: Machine): Map<string, readonly LogChunk[]> {
  return slot(machine.kernel, 'restored-logs', () => new Map());
}

export function restoreLog(machine: Machine, id: string, lines: readonly LogChunk[]): void {
  logsOf(machine).set(id, lines);
}

export function restoredLog(machine: Machine, id: string): readonly LogChunk[] | undefined {
  return logsOf(machine).get(id);
}

/** Without the name of the runtime, as in `containerd://`. */
export function bareId(containerID: string): string {
  return containerID.replace(/^[\w-]+:\/\//, '');
}
