// Two containers of a pod that run the same program with the same settings want the same ports, whatever the image is.
import type { ContainerRecord } from './container-table.ts';
import type { ContainerConfig } from './cri.ts';
import type { EntryPoint } from './entry-point.ts';

/**
 * The entry point, or one that fails because a running twin has its port. Simulated servers find that out themselves.
 */
export function besideTwins(
  entry: EntryPoint,
  config: ContainerConfig,
  siblings: readonly ContainerRecord[],
): EntryPoint {
  const [port] = entry.program?.ports ?? [];
  if (port === undefined) return entry;
  const isTwin = (other: ContainerRecord): boolean =>
    other.state === 'running' &&
    other.name !== config.name &&
    other.program.ports.includes(port) &&
    settingsOf(other.config) === settingsOf(config);
  if (!siblings.some(isTwin)) return entry;
  const exitMessage = `listen tcp :${port}: bind: address already in use`;
  return {
    argv: entry.argv,
    program: { stages: [{ doing: 'working', ms: 200 }], exitCode: 1, ports: [], exitMessage },
  };
}

function settingsOf({ image, command, args, env, mounts, workingDir }: ContainerConfig): string {
  return JSON.stringify([image, command, args, env, mounts, workingDir]);
}
