// The program of `npm run tool -- updates`: `record FILE [--slice]` saves work, and `open FILE` prints what this
// simulator loses of it.
import { readFileSync, writeFileSync } from 'node:fs';
import { sampleRng } from '../slice.ts';
import { factsOf, lostFromLink, lostFromSession } from './kept-work.ts';
import { type RecordedWork, recordWork } from './recorded-work.ts';
import { workScripts } from './work-scripts.ts';

type Recorded = Record<string, RecordedWork<readonly string[]>>;

const [action, file = '', slice] = process.argv.slice(2);

async function record(): Promise<void> {
  const withBookmarks = workScripts.filter(({ steps }) => steps.length > 1);
  const scripts =
    slice === undefined ? workScripts : withBookmarks.splice(sampleRng('updates').below(withBookmarks.length), 1);
  const recorded: Recorded = {};
  for (const script of scripts) recorded[script.name] = await recordWork(script, factsOf);
  writeFileSync(file, JSON.stringify(recorded));
  const lengths = Object.values(recorded)
    .map(({ link }) => link.length)
    .sort((a, b) => a - b);
  console.log(
    `characters in a link: least ${lengths[0]}, median ${lengths[lengths.length >> 1]}, most ${lengths.at(-1)}`,
  );
}

async function open(): Promise<void> {
  for (const [name, work] of Object.entries(JSON.parse(readFileSync(file, 'utf8')) as Recorded)) {
    for (const [form, lostFrom] of Object.entries({
      link: lostFromLink,
      ...(work.facts.length > 1 && { session: lostFromSession }),
    })) {
      const lost = await lostFrom(work).catch((error: unknown) => [String(error)]);
      console.log([`${lost.length === 0 ? 'ok' : 'FAIL'} ${form} ${name}`, ...lost].join('\n  '));
    }
  }
}

void (action === 'record' ? record() : open());
