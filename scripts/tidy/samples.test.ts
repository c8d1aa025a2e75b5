// Checks that each sample of saved data is opened by a test that `.ci/run` always runs.
import path from 'node:path';
import { expect, test } from 'vitest';
import { listFiles, typescriptSources } from './sources.ts';

const SAMPLES = 'lab-cluster/migrations/testdata/';
/** The helpers of `earlier-release.node.ts` that read a sample without being told its name. */
const READERS: Readonly<Record<string, string>> = {
  'browser-storage': 'browserStorage(',
  'long-histories': 'longHistories(',
};
/** Those helpers take this release unless they get another. */
const DEFAULT_RELEASE = '0.1.0';

const tests = typescriptSources()
  .filter(({ file }) => /(?<!\.browser|\.sweep)\.test\.ts$/.test(file) && !file.startsWith('scripts/tidy/'))
  .map(({ text }) => text);

/** A test opens a sample if it names both the sample and its release, or if it runs for all releases that have one. */
function isOpened(sample: string): boolean {
  const [, release, name = ''] = /^(?:saved-by-([\d.]+)\/)?(.+)$/.exec(sample) ?? [];
  const stem = path.posix.basename(name).replace(/\..*/, '');
  if (name.startsWith('hand-ins/')) return tests.some((text) => text.includes(`['${stem}', '${release}',`));
  const mentions = [`${name}'`, `unpack('${stem}'`, READERS[stem]].filter((each) => each !== undefined);
  const hasRelease = (text: string): boolean =>
    release === undefined ||
    release === DEFAULT_RELEASE ||
    text.includes(`'${release}'`) ||
    text.includes(`saved-by-${release}/${name}`);
  return tests.some(
    (text) =>
      text.includes(`releasesWith('${name}')`) || (mentions.some((each) => text.includes(each)) && hasRelease(text)),
  );
}

test('each sample of saved data is opened by a test', () => {
  const samples = listFiles().flatMap((file) => (file.startsWith(SAMPLES) ? [file.slice(SAMPLES.length)] : []));
  expect(samples.filter((sample) => !isOpened(sample))).toEqual([]);
  expect(samples.length).toBeGreaterThan(50);
});

test.each([
  'saved-by-9.9.9/links-and-sessions.json.br',
  'saved-by-0.39.0/hand-ins/task.kubelab-hand-in',
  'saved-by-0.1.0/unknown.json',
])('a new sample %s would need a test', (sample) => expect(isOpened(sample)).toBe(false));
