// Prints the tables of docker and podman.
import type { Task } from '../../base/sim/sim.ts';
import { decimalSize, humanAge } from '../../components/node/commands/table.ts';
import { type Call, say } from './command.ts';
import { nowMs } from './engine.ts';

const STYLES = { docker: { width: 10, gap: 3 }, podman: { width: 12, gap: 2 } } as const;

export function printTable(call: Call, rows: readonly (readonly string[])[]): Task<number> {
  const { width, gap } = STYLES[call.tool];
  const widths = (rows[0] ?? []).map((_, column) =>
    Math.max(width, ...rows.map((row) => (row[column] ?? '').length + gap)),
  );
  return say(
    call,
    ...rows.map((row) => row.map((cell, at) => (at === row.length - 1 ? cell : cell.padEnd(widths[at] ?? 0))).join('')),
  );
}

/** `3 minutes` */
export function ageOf(call: Call, sinceMs: number): string {
  const days = Math.floor((nowMs(call) - sinceMs) / 86_400_000);
  if (days < 14) return humanAge((nowMs(call) - sinceMs) * 1000);
  return days < 60
    ? `${Math.floor(days / 7)} weeks`
    : days < 730
      ? `${Math.floor(days / 30)} months`
      : `${Math.floor(days / 365)} years`;
}

export function sizeOf({ tool }: Call, bytes: number): string {
  return tool === 'docker' ? decimalSize(bytes) : decimalSize(bytes).replace(/[a-zA-Z]+$/, ' $&');
}

export function shortened({ tool }: Call, text: string, length: number): string {
  const mark = tool === 'docker' ? '…' : '...';
  const line = text.replace(/\s+/g, ' ');
  return line.length <= length ? line : line.slice(0, length - mark.length) + mark;
}
