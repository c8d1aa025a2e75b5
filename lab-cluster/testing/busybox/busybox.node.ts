// `npm run tool -- busybox`: runs scripts in a simulated container and in the real busybox, and compares output, errors
// and exit codes. Flags: --only TEXT (topics or titles that contain it), --record (writes busybox's results for the
// tests), --generated N and --seed N (scripts from a small grammar; 400 and 1 without the flags), --show N (differences
// to print, 20 without the flag). testing/busybox/script-files.ts says how to add scripts.
import process from 'node:process';
import { type Comparison, hasSameOutput, isEqual, kindOf, printDifference } from './compare.ts';
import { generateScript } from './generate-script.ts';
import { runSimulated } from './our-busybox.ts';
import { RealBusybox } from './real-busybox.ts';
import { DIFFERENCES, listTopics, readScripts, type Script, settingOf, writeResults } from './script-files.ts';

const flag = (name: string): string | undefined => {
  const at = process.argv.indexOf(name);
  return at < 0 ? undefined : process.argv[at + 1];
};
const only = flag('--only') ?? '';
const shown = Number(flag('--show') ?? 20);
const seed = Number(flag('--seed') ?? 1);
const isWanted = ({ topic, title }: Script): boolean => topic.includes(only) || title.includes(only);

const real = new RealBusybox();
const comparisons: Comparison[] = [];
for (const topic of listTopics()) {
  const scripts = readScripts(topic);
  const results = await compareAll(
    process.argv.includes('--record') && topic.includes(only) ? scripts : scripts.filter(isWanted),
  );
  comparisons.push(...results);
  if (process.argv.includes('--record') && topic.includes(only)) {
    const isDifferent = topic === DIFFERENCES;
    writeResults(
      topic,
      new Map(results.map(({ script, expected, found }) => [script.title, isDifferent ? found : expected])),
    );
  }
}
const count = Number(flag('--generated') ?? (only === '' ? 400 : 0));
const generated = Array.from({ length: count }, (_, index) => ({
  topic: 'generated',
  title: `seed ${seed + index}`,
  text: generateScript(seed + index),
}));
comparisons.push(...(await compareAll(generated)));
real.close();

const allDifferent = comparisons.filter((comparison) => !isEqual(comparison));
const different = allDifferent.filter(({ script }) => script.topic !== DIFFERENCES);
for (const comparison of different.slice(0, shown)) console.log(`${printDifference(comparison)}\n`);
const topics = [...new Set(comparisons.map(({ script }) => script.topic))];
for (const topic of topics)
  console.log(
    tally(
      topic,
      comparisons.filter(({ script }) => script.topic === topic),
    ),
  );
for (const [kind, times] of countBy(different.map(kindOf))) console.log(`differs in ${kind}: ${times}`);
console.log(
  `differs for a known reason, see unix/testdata/scripts/differences.sh: ${allDifferent.length - different.length}`,
);
console.log(tally('all', comparisons));
process.exit(different.length === 0 ? 0 : 1);

async function compareAll(scripts: readonly Script[]): Promise<readonly Comparison[]> {
  const results: Comparison[] = [];
  for (const script of scripts) {
    const setting = settingOf(script.topic);
    results.push({ script, expected: await real.run(script.text, setting), found: runSimulated(script.text, setting) });
  }
  return results;
}

function tally(name: string, of: readonly Comparison[]): string {
  const equal = of.filter(isEqual).length;
  const sameOutput = of.filter(hasSameOutput).length;
  return `${name}: ${equal} of ${of.length} equal${sameOutput === equal ? '' : `, ${sameOutput} with the same output and exit code`}`;
}

function countBy(kinds: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const kind of kinds) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  return counts;
}
