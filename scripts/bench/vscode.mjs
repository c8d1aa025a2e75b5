// Measures the extension in VS Code: its activation time, compared with an empty extension. During a rollout of 1,000
// pods it measures how long the extension host is blocked.
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForHost, bundleForNode } from '../lib/bundle.mjs';
import { ensureChromium } from '../lib/chromium.mjs';
import { installCodeServer } from '../lib/code-server-install.mjs';
import { mustRun } from '../lib/exec.mjs';
import { runInCodeServer } from '../lib/host-suite.mjs';
import { vsixFile } from '../lib/paths.mjs';
import { packageProgram } from '../lib/programs.mjs';
import { withVscode } from '../lib/session.mjs';
import { launchBrowser, openWorkbench } from '../lib/workbench.mjs';
import { median } from './median.mjs';

/** Enough nodes for 1,000 pods, because a node runs at most 110. */
const roomy = { 'kubelab.workers': 20 };

export async function measureVscode({ quick, say }) {
  await installCodeServer(say);
  await mustRun(process.execPath, ['scripts/release/package.mjs', '--built']);
  const browser = await launchBrowser(await ensureChromium(say));
  const drive = await import(pathToFileURL(await bundleForNode('extension/test/drive/measure.ts')).href);
  try {
    return [
      ...(await measureBlocking({ browser, say })),
      ...(await measureActivation({ browser, drive, say, rounds: quick ? 3 : 7 })),
    ];
  } finally {
    await browser.close();
  }
}

async function measureActivation({ browser, drive, rounds, say }) {
  const empty = await packSmallExtension();
  const ours = [];
  const theirs = [];
  for (let round = 1; round <= rounds; round += 1) {
    say(`activation, round ${round} of ${rounds} …`);
    await withVscode({ vsixFiles: [vsixFile, empty] }, async ({ folder, server }) => {
      const { page, context } = await openWorkbench(browser, server, { folder });
      const times = await drive.activationTimes(page, ['Learning Lab for Kubernetes', 'Empty Extension']);
      ours.push(times[0]);
      theirs.push(times[1]);
      await context.close();
    });
  }
  await rm(path.dirname(empty), { recursive: true, force: true });
  const [mine, other] = [median(ours), median(theirs)];
  const difference = mine - other;
  return [
    {
      what: `activation, median of ${rounds}, compared with an empty extension`,
      measured: `${mine} ms`,
      against: `${other} ms`,
      ratio: `+${difference.toFixed(0)} ms`,
      aim: '≤ +15 ms',
      met: difference <= 15,
    },
  ];
}

/** Packages an extension, by default an empty one with the same activation event as ours. */
export async function packSmallExtension(code = 'exports.activate = () => {};\n', event = 'onLanguage:yaml') {
  const folder = await mkdtemp(path.join(tmpdir(), 'kubelab-empty-'));
  const manifest = {
    name: 'empty',
    displayName: 'Empty Extension',
    publisher: 'kubelab',
    version: '0.0.1',
    license: 'Apache-2.0',
    engines: { vscode: '^1.100.0' },
    main: './main.cjs',
    activationEvents: [event],
  };
  await mkdir(folder, { recursive: true });
  await writeFile(path.join(folder, 'package.json'), JSON.stringify(manifest));
  await writeFile(path.join(folder, 'main.cjs'), code);
  const file = path.join(folder, 'empty.vsix');
  const vsce = packageProgram('@vscode/vsce', 'vsce');
  await mustRun(vsce, ['package', '--no-dependencies', '--skip-license', '--allow-missing-repository', '--out', file], {
    cwd: folder,
  });
  return file;
}

async function measureBlocking({ browser, say }) {
  say('extension host during a rollout of 1,000 pods …');
  const tests = await bundleForHost('extension/test/bench/rollout.ts');
  const { code, lines } = await runInCodeServer(browser, { tests, settings: roomy, timeoutMs: 300_000 });
  const found = lines.map((line) => /^blocked (\{.*\})$/.exec(line)?.[1]).find((text) => text !== undefined);
  if (code !== 0 || !found) throw new Error(`the rollout was not measured (${code}):\n${lines.slice(-20).join('\n')}`);
  const { maxMs, p99Ms, seconds, ready } = JSON.parse(found);
  return [
    {
      what: `longest block of the extension host, rollout of ${ready} pods in ${seconds.toFixed(0)} s`,
      measured: `${maxMs.toFixed(0)} ms`,
      against: `99 %: ${p99Ms.toFixed(1)} ms`,
      aim: '≤ 50 ms',
      met: maxMs <= 50,
    },
  ];
}
