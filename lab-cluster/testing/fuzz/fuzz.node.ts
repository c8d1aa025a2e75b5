// `npm run tool -- fuzz`: sends 100,000 damaged requests, then damaged bytes over TLS connections.
// Flags: --seed N (default 1), --requests N (default 100,000), --connections N (default 2,000).
import process from 'node:process';
import { fuzzText, runFuzz } from './fuzz.ts';
import { fuzzConnections, connectionsText } from './fuzz-connections.ts';

const numberOf = (name: string, otherwise: number): number => {
  const at = process.argv.indexOf(name);
  return at < 0 ? otherwise : Number(process.argv[at + 1]);
};
const shown = (counts: ReadonlyMap<string | number, number>): string =>
  [...counts]
    .sort(([left], [right]) => (String(left) < String(right) ? -1 : 1))
    .map(([what, count]) => `${what}: ${count}`)
    .join(', ');

const seed = numberOf('--seed', 1);
const report = runFuzz(seed, numberOf('--requests', 100_000));
console.log(`responses by status: ${shown(report.codes)}`);
console.log(fuzzText(report));
const connections = await fuzzConnections(seed, numberOf('--connections', 2_000));
console.log(`connections by result: ${shown(connections.ends)}`);
console.log(connectionsText(connections));
process.exit(
  report.crashes.length + report.unexpected.length + report.broken.length + connections.problems.length === 0 ? 0 : 1,
);
