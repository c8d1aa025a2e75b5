// Prints the results of `npm run tool -- mutate`, by folder or by file.
// @ts-check
import { printTable } from '../lib/table.mjs';

/** @import { Fault } from './faults.mjs' */
/** @import { Result } from './run-faults.mjs' */

const MAX_CODE_LENGTH = 100;

/** @type {(file: string) => string} The folder whose tests must notice a fault in `file`. */
export const ownFolder = (file) =>
  /^(lab-cluster\/((components|clients|manifests|features)\/[^/]+|api\/cel|[^/]+)|[^/]+)(?=\/)/.exec(file)?.[0] ?? '';

/** @type {(fault: Fault) => string} Long code is cut to the part around the change. */
export function describeFault({ file, line, before, after }) {
  const difference = before.split('').findIndex((letter, index) => letter !== after[index]);
  const from = before.length > MAX_CODE_LENGTH ? Math.max(0, difference - MAX_CODE_LENGTH / 2) : 0;
  /** @type {(code: string) => string} */
  const cut = (code) =>
    `${from > 0 ? '…' : ''}${code.slice(from, from + MAX_CODE_LENGTH)}${code.length > from + MAX_CODE_LENGTH ? '…' : ''}`;
  return `${file}:${line}  ${cut(before)} → ${cut(after)}`;
}

/** @type {(results: Result[]) => object[]} Prints the survivors and a table, and returns the rows of the table. */
export function printResults(results) {
  for (const verdict of ['not reached', 'survived']) {
    const lines = results.filter((result) => result.verdict === verdict).map(describeFault);
    if (lines.length > 0) console.log(`\n${verdict}:\n${lines.join('\n')}`);
  }
  const rows = [...new Set(results.map(({ file }) => ownFolder(file))), 'total'].map((folder) => {
    const own = results.filter(({ file }) => folder === 'total' || ownFolder(file) === folder);
    /** @type {(verdict: string) => number} */
    const count = (verdict) => own.filter((result) => result.verdict === verdict).length;
    return {
      folder,
      drawn: own.length,
      caught: count('caught'),
      survived: count('survived'),
      notReached: count('not reached'),
    };
  });
  console.log();
  const cells = rows.map((row) => [...Object.values(row), percent(row.caught, row.drawn)]);
  printTable(['folder', 'drawn', 'caught', 'reached but survived', 'not reached', 'share caught'], cells);
  return rows;
}

/** @type {(results: Result[]) => void} A range of lines ends at the next place that a test reaches. */
export function printReach(results) {
  const files = [...new Set(results.map(({ file }) => file))].map((file) => {
    const own = results.filter((result) => result.file === file);
    /** @type {number[][]} */
    const ranges = [];
    own.forEach(({ verdict, line }, index) => {
      if (verdict === 'reached') return;
      if (own[index - 1]?.verdict === verdict || ranges.at(-1)?.at(-1) === line) ranges.at(-1)?.push(line);
      else ranges.push([line]);
    });
    const lines = ranges.map((range) => [...new Set([range[0], range.at(-1)])].join('-')).join(' ');
    return { file, places: own.length, missed: ranges.flat().length, lines };
  });
  for (const { file, places, missed, lines } of files.sort((a, b) => b.missed - a.missed))
    if (missed > 0) console.log(`${file}  ${missed} of ${places} (${percent(missed, places)})  lines ${lines}`);
  const total = files.reduce((sum, { missed }) => sum + missed, 0);
  console.log(`\nno test reaches ${total} of ${results.length} places (${percent(total, results.length)})`);
}

/** @type {(part: number, whole: number) => string} */
const percent = (part, whole) => `${Math.round((100 * part) / Math.max(whole, 1))} %`;
