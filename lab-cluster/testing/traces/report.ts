// `npm run tool -- oracle --only traces`: types all recorded sessions again, and prints where they differ.
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compactText } from './compact.ts';
import { readTrace } from './recording.ts';
import { replayTrace } from './replay-trace.ts';

export interface TraceReportOptions {
  /** The folder with the recordings. */
  readonly folder: string;
  /** Only sessions whose name contains it. */
  readonly only: string;
  /** How many differences to print for each session. */
  readonly shown: number;
  readonly print: (line: string) => void;
  /** The folder to which compact copies of the recordings are written. */
  readonly keepIn?: string;
}

const MAX_LINE = 400;

export async function reportTraces({ folder, only, shown, print, keepIn }: TraceReportOptions): Promise<void> {
  const names = readdirSync(folder)
    .filter((file) => file.endsWith('.json') && file.includes(only))
    .map((file) => file.replace(/\.json$/, ''));
  // An exact name chooses one session, also if others contain it.
  const chosen = names.includes(only) ? [only] : names;
  let matched = 0;
  let total = 0;
  const failed: string[] = [];
  for (const name of chosen) {
    try {
      const recording = readTrace(join(folder, `${name}.json`));
      if (keepIn !== undefined) writeFileSync(join(keepIn, `${name}.json`), compactText(recording));
      const { comparison, notRepeated } = await replayTrace(recording);
      matched += comparison.matched;
      total += comparison.total;
      print(`${name}: ${comparison.matched}/${comparison.total} ${percent(comparison.matched, comparison.total)}`);
      for (const text of notRepeated) print(short(`  NOT REPEATED ${text}`));
      for (const text of comparison.differences.slice(0, shown)) print(short(`  ${text}`));
    } catch (error) {
      failed.push(name);
      print(`${name}: FAILED ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
    }
  }
  const failures = failed.length === 0 ? '' : `, without ${failed.join(', ')}`;
  print(
    `traces: ${matched}/${total} ${percent(matched, total)} in ${chosen.length - failed.length} sessions${failures}`,
  );
}

function short(line: string): string {
  return line.length > MAX_LINE ? `${line.slice(0, MAX_LINE)} …` : line;
}

function percent(part: number, whole: number): string {
  return `${((100 * part) / Math.max(whole, 1)).toFixed(1)} %`;
}
