// Measures the longest waits of the CLI and the course beside another version, as CPU time. Some rows also compare a
// command with a cheaper one of this version.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';
import { root, samples } from '../lib/paths.mjs';
import { median } from './median.mjs';
import { commandUsages, compared, jsonSideBySide, nodeUsages } from './side-by-side.mjs';

const LAST_BUILD_LESSON = 'walkthroughs/lessons/89-build-high-availability';
const seconds = (value) => `${value.toFixed(2)} s`;

export async function measureWork({ quick, say, other }) {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-work-'));
  const bench = { checkouts: [root, other ?? []].flat(), folder, say, rounds: quick ? 1 : 3 };
  try {
    await writeInputs(folder);
    return [
      ...(await commandRows(bench)),
      await lessonRow(bench),
      ...(await whatIfRows(bench)),
      ...(await ownRows(bench)),
    ];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function writeInputs(folder) {
  const { manifestFiles } = await import(pathToFileURL(await bundleForNode('extension/test/bench/warnings.ts')).href);
  const sample = readFileSync(path.join(samples, 'first-app.yaml'), 'utf8');
  const applied = 'kubectl apply -f app.yaml; kubectl rollout status deployment/web';
  const files = {
    'one/app.yaml': sample,
    'one/edit.yaml': sample.replace('1.27', '1.28'),
    'one/typo.yaml': sample.replace('replicas', 'replcas'),
    ...Object.fromEntries(manifestFiles(10).map((text, index) => [`hundred/${index}.yaml`, text])),
    'nothing.sh': 'true',
    'apply.sh': applied,
    'what-if.sh': `${applied}; kubelab what-if edit.yaml`,
    'yes.sh': `kubectl run yes --image=busybox --restart=Never -- sh -c 'yes | head -c 8000000'
      kubectl wait --for=jsonpath={.status.phase}=Succeeded pod/yes --timeout=600s`,
  };
  files['logs.sh'] = `${files['yes.sh']}; kubectl logs yes > /dev/null`;
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
}

function row(what, [ours, theirs], limit) {
  const goal = theirs !== undefined && { aim: `≤ ${limit}`, met: ours / theirs <= limit };
  return { what, ...compared(ours, theirs, seconds), ...goal };
}

async function commandRows({ checkouts, folder, say, rounds }) {
  const at = (name) => path.join(folder, name);
  const pages = checkouts.map((_, index) => ['--output', at(`page-${index}`)]);
  const commands = [
    { what: 'check of one file', words: ['check', at('one/app.yaml')], limit: 0.5, isShort: true },
    {
      what: 'check of a file with a mistake',
      words: ['check', at('one/typo.yaml')],
      limit: 0.5,
      isShort: true,
      code: 1,
    },
    { what: 'check of 100 objects', words: ['check', at('hundred')], limit: 0.6, isShort: true },
    { what: 'help with a question', words: ['help', 'why is my pod pending'], limit: 0.6, isShort: true },
    { what: 'page', words: ['page'], flags: pages, limit: 0.35 },
    {
      what: 'lesson check of the last build lesson',
      words: ['lesson', 'check', 'build-high-availability'],
      limit: 0.5,
    },
  ];
  const rows = [];
  for (const { what, words, flags, limit, isShort, code } of commands) {
    say(`kubelab ${what} …`);
    // The first run saves the code cache.
    if (isShort) await commandUsages(checkouts, words, 1, flags, code);
    const usages = await commandUsages(checkouts, words, isShort ? 2 * rounds + 3 : 1, flags, code);
    const times = usages.map(({ cpuS }) => cpuS);
    rows.push(row(`kubelab ${what}`, times, limit));
  }
  return rows;
}

/** For each checkout, the median of one field of the JSON that a benchmark prints. */
async function medians({ checkouts, rounds }, entry, argumentIn, field) {
  const argLists = [];
  for (const checkout of checkouts) argLists.push([await bundleForNode(entry, checkout), argumentIn(checkout)]);
  const results = [];
  for (let round = 0; round < rounds; round++) results.push(await jsonSideBySide(argLists));
  return checkouts.map((_, index) => median(results.map((result) => result[index][field])));
}

async function lessonRow(bench) {
  bench.say('the start of the last build lesson …');
  const folderIn = (checkout) => path.join(checkout, LAST_BUILD_LESSON);
  const times = await medians(bench, 'lab-cluster/testing/bench/lesson-start.ts', folderIn, 'cpuS');
  return row('the start of the last build lesson, in a new worker', times, 0.35);
}

async function whatIfRows(bench) {
  bench.say('What if …');
  const entry = 'lab-cluster/testing/bench/what-if-edit.ts';
  const small = await medians(bench, entry, () => '10', 'verdictS');
  const [large] = await medians({ ...bench, checkouts: [root] }, entry, () => '100', 'verdictS');
  return [
    row('What if of one image among 10 applications, until its first verdict', small, 0.6),
    { ...row('the same among 100 applications', [large, small[0]], 2), against: `10: ${seconds(small[0])}` },
  ];
}

async function ownRows({ folder, say }) {
  say('commands beside cheaper ones …');
  const kubelab = (...words) => [path.join(root, 'dist/serve/kubelab.cjs'), ...words];
  const shell = (name) => kubelab('shell', path.join(folder, name), '--files', path.join(folder, 'one'));
  const pairs = [
    ['check of one file', kubelab('check', path.join(folder, 'one/app.yaml')), 'an empty Node', ['-e', '0'], 5.5],
    ['help with a question', kubelab('help', 'why is my pod pending'), '--version', kubelab('--version'), 2.5],
    ['page', kubelab('page', '--output', path.join(folder, 'page')), 'a new cluster', shell('nothing.sh'), 5],
    ['a script with a whole What if', shell('what-if.sh'), 'without it', shell('apply.sh'), 3.5],
  ];
  const rows = [];
  for (const [what, ours, name, cheaper, limit] of pairs) {
    const times = (await nodeUsages([ours, cheaper])).map(({ cpuS }) => cpuS);
    rows.push({ ...row(what, times, limit), against: `${name}: ${seconds(times[1])}` });
  }
  const [reading, running] = await nodeUsages([shell('logs.sh'), shell('yes.sh')]);
  const moreMiB = reading.peakMiB - running.peakMiB;
  const what = 'peak memory that kubectl logs adds for 8 MB in 4 million lines';
  return [...rows, { what, measured: `${moreMiB.toFixed(0)} MiB`, aim: '≤ 80 MiB', met: moreMiB <= 80 }];
}
