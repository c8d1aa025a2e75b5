// runc and crun, which start the processes of containers: how they weigh CPU shares, and what they say when a command
// does not start.
import type { Errno } from '../../../../unix/open-file.ts';

export function runcError(command: string, error: Errno): string {
  const why = {
    ENOENT: command.includes('/') ? `stat ${command}: no such file or directory` : 'executable file not found in $PATH',
    EACCES: 'permission denied',
    ENOEXEC: 'exec format error',
  }[error as string];
  return `exec: ${JSON.stringify(command)}: ${why ?? error}`;
}

export function crunError(command: string, error: Errno): string {
  const why = {
    ENOENT: `executable file \`${command}\` not found in $PATH: No such file or directory`,
    EACCES: 'open executable: Permission denied',
    ENOEXEC: `exec ${command}: Exec format error`,
  }[error as string];
  return why ?? `exec ${command}: ${error}`;
}

/** The message of Go for a file that does not exist. */
export function notFound(path: string): string {
  return `open ${path}: no such file or directory`;
}

/** The message of Go for a registry at `localhost`, where nothing listens. */
export function refusedAt(registry: string, usualPort = 443): string {
  return `dial tcp 127.0.0.1:${registry.split(':')[1] ?? usualPort}: connect: connection refused`;
}

/** `cpu.weight` has 1 to 10,000, where shares have 2 to 262,144. Models ConvertCPUSharesToCgroupV2Value of runc 1.3. */
export function runcWeight(shares: number): number {
  return 1 + Math.floor(((shares - 2) * 9_999) / 262_142);
}

/** The same since crun 1.23, with 100 for 1024 shares: both are the usual value. */
export function crunWeight(shares: number): number {
  const log = Math.log2(shares);
  return Math.ceil(10 ** ((log * log + 125 * log) / 612 - 7 / 34));
}
