// Records what a stock kubectl answers to the groups of this folder, and prints where our kubectl differs.
import { spawnSync } from 'node:child_process';
import { findAnyKubectl, findKubectl } from '../clients/kubectl.ts';
import { listGroups, type RecordedAnswer, readGroup, writeRecording } from './groups.ts';
import { runOurKubectl } from './our-kubectl.ts';
import { StockKubectl } from './stock-kubectl.ts';
import { differentLines, masked, neededMasks } from './transcript.ts';

const MAX_SHOWN_LINES = 12;

/** `only` names groups, with commas between them. Without a name it records all. Returns the exit code. */
export async function recordStock(only: string): Promise<number> {
  let differences = 0;
  for (const name of only === '' ? listGroups() : only.split(',')) differences += await recordGroup(name);
  return differences === 0 ? 0 : 1;
}

/** Returns the number of differences that have no known reason. */
async function recordGroup(name: string): Promise<number> {
  const group = readGroup(name);
  const minor = group.kubernetes;
  const binary = [findKubectl(minor), findAnyKubectl()].find(
    (file) =>
      file !== undefined &&
      spawnSync(file, ['version', '--client'], { encoding: 'utf8' }).stdout.includes(`v${minor}.`),
  );
  if (binary === undefined) {
    console.error(`There is no kubectl ${minor} in PATH, and no kubectl.${minor} in KUBECTL_DIR.`);
    return 1;
  }
  const dateMs = Date.now();
  const stock = new StockKubectl(binary, group);
  const answers: RecordedAnswer[] = [];
  const counts = { equal: 0, known: 0, other: 0 };
  try {
    const ourAnswers = runOurKubectl(group, dateMs);
    await stock.start();
    for (const [index, ours] of ourAnswers.entries()) {
      const { text = '', reason } = group.commands[index] ?? {};
      const printed = await stock.run(text, ours);
      const masks = neededMasks(printed, ours.transcript);
      const [own, transcript] = [masked(ours.transcript, masks), masked(printed, masks)];
      answers.push({ command: text, masks, transcript });
      counts[own === transcript ? 'equal' : reason === undefined ? 'other' : 'known']++;
      if (own !== transcript && reason === undefined)
        console.log(
          [`DIFFERS ${text}`, ...shown('ours ', own, transcript), ...shown('stock', transcript, own)].join('\n'),
        );
    }
  } finally {
    await stock.stop();
  }
  writeRecording(name, { dateMs, answers });
  console.log(
    `${name}: ${counts.equal} of ${answers.length} equal, ${counts.known} known differences, ${counts.other} others`,
  );
  return counts.other;
}

function shown(title: string, transcript: string, other: string): readonly string[] {
  return differentLines(transcript, other)
    .slice(0, MAX_SHOWN_LINES)
    .map((line) => `  ${title} ${line.slice(0, 300)}`);
}
