// Measures `kubelab try --from` beside `kubelab try`, and in repositories of two sizes.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { mustRun } from '../lib/exec.mjs';
import { root, samples } from '../lib/paths.mjs';
import { median } from './median.mjs';

/** Linux also tells the CPU time of the git processes, in hundredths of a second. */
const PRINT_CPU = `data:text/javascript,${encodeURIComponent(`import fs from 'node:fs';
process.on('exit', () => {
  const children = process.platform === 'linux' ? fs.readFileSync('/proc/self/stat', 'utf8').split(' ').slice(15, 17) : [];
  const { user, system } = process.cpuUsage();
  console.log('cpu', children.reduce((sum, ticks) => sum + ticks / 100, (user + system) / 1e6));
});`)}`;
const FROM = ['--from', 'main'];
const seconds = (value) => `${value.toFixed(2)} s`;
const withNewImage = (text) => text.replace('echoserver:1.4', 'echoserver:1.10');

export async function measureChange({ quick, before }) {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-change-'));
  try {
    const one = await repository(folder, 1, withNewImage);
    const calls = {
      plain: [one, [], /It runs|The wiring holds/],
      ...(before && { earlier: [one, [], /It runs|The wiring holds/, before] }),
      one: [one, FROM, /\b1 rollout/],
      five: [await repository(folder, 5, withNewImage), FROM, /\b1 rollout/],
      fifty: [await repository(folder, 50, withNewImage), FROM, /\b1 rollout/],
      comment: [await repository(folder, 1, (text) => `# A comment.\n${text}`), FROM, /Compared with/],
    };
    const runs = Object.fromEntries(Object.keys(calls).map((name) => [name, []]));
    // The first calls save compiled code.
    for (const call of [calls.plain, calls.one, calls.earlier].filter(Boolean)) await tried(...call);
    for (let round = 0; round < (quick ? 3 : 7); round++)
      for (const [name, call] of Object.entries(calls)) runs[name].push(await tried(...call));
    const cpu = (name) => median(runs[name].map(({ cpuS }) => cpuS));
    const row = (what, ours, other, theirs) => ({
      what: `kubelab try --from, ${what}, CPU`,
      measured: seconds(cpu(ours)),
      against: `${other}: ${seconds(cpu(theirs))}`,
      ratio: (cpu(ours) / cpu(theirs)).toFixed(2),
    });
    const startsNone = runs.comment.every(({ output }) => output.includes('No cluster was started'));
    const ofEarlier = () => ({ ...row('', 'plain', 'the other version', 'earlier'), what: 'kubelab try, CPU' });
    return [
      ...(before ? [{ ...ofEarlier(), aim: '≤ 1.05', met: cpu('plain') <= 1.05 * cpu('earlier') }] : []),
      {
        ...row('a new image in the sample', 'one', 'kubelab try', 'plain'),
        aim: '≤ 1.8',
        met: cpu('one') <= 1.8 * cpu('plain'),
      },
      { ...row('no object changes', 'comment', 'kubelab try', 'plain'), aim: 'no cluster', met: startsNone },
      {
        ...row('one changed application among 50', 'fifty', 'among 5', 'five'),
        aim: '≤ 3',
        met: cpu('fifty') <= 3 * cpu('five'),
      },
    ];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Each application is the sample, as an overlay with its own namespace. `change` edits the first one after the commit.
 */
async function repository(parent, count, change) {
  const cwd = mkdtempSync(path.join(parent, 'repository-'));
  const sample = readFileSync(path.join(samples, 'my-app.yaml'), 'utf8');
  for (let index = 0; index < count; index++) {
    const folder = path.join(cwd, `apps/app-${index}`);
    mkdirSync(folder, { recursive: true });
    writeFileSync(path.join(folder, 'app.yaml'), sample);
    writeFileSync(path.join(folder, 'kustomization.yaml'), `namespace: app-${index}\nresources: [app.yaml]\n`);
  }
  const settings = ['user.name=bench', 'user.email=bench@example.com', 'commit.gpgSign=false'].flatMap((each) => [
    '-c',
    each,
  ]);
  for (const line of ['init --initial-branch=main', 'add --all', 'commit --message old'])
    await mustRun('git', [...settings, ...line.split(' ')], { cwd });
  writeFileSync(path.join(cwd, 'apps/app-0/app.yaml'), change(sample));
  return cwd;
}

async function tried(cwd, flags, expected, program = path.join(root, 'dist/serve/kubelab.cjs')) {
  const { output } = await mustRun(process.execPath, ['--import', PRINT_CPU, program, 'try', ...flags], {
    cwd,
  });
  if (!expected.test(output)) throw new Error(`kubelab try ${flags.join(' ')} has not printed ${expected}:\n${output}`);
  return { output, cpuS: Number(/^cpu (.*)$/m.exec(output)[1]) };
}
