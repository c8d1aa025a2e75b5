// npm run tool -- page-course [NAME …]: solves the lessons and drills in the built page, each in a new profile, with
// their own solutions. NAME is a part of a folder, such as lessons/06 or drills. --resume leaves out those that have
// passed in earlier runs.
// --firefox uses Firefox. --single-file opens kubelab.html from the disk. --slice solves first-pod and a sample, which
// --seed N draws.
// --tabs N solves N at a time. A failure leaves a screenshot in out/page-course.
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { bundleForNode } from '../lib/bundle.mjs';
import { launchChromium } from '../lib/chromium.mjs';
import { courseIndex } from '../lib/course-index.mjs';
import { duration } from '../lib/exec.mjs';
import { launchFirefox } from '../lib/firefox.mjs';
import { pageFolder } from '../lib/page-build.mjs';
import { out, root } from '../lib/paths.mjs';
import { createReport } from '../lib/report.mjs';
import { describeSeed, sampleSeed } from '../lib/sample-seed.mjs';

const { values: flags, positionals: names } = parseArgs({
  allowPositionals: true,
  options: {
    resume: { type: 'boolean' },
    firefox: { type: 'boolean' },
    'single-file': { type: 'boolean' },
    slice: { type: 'boolean' },
    seed: { type: 'string', default: String(sampleSeed()) },
    tabs: { type: 'string', default: '2' },
  },
});
const all = courseIndex();
const unknown = names.find((name) => !all.some(({ folder }) => folder.includes(name)));
if (unknown !== undefined) throw new Error(`No lesson or drill has ${unknown} in its folder.`);
if (!/^[1-8]$/.test(flags.tabs)) throw new Error('--tabs takes 1 to 8.');
if (!existsSync(pageFolder)) throw new Error('Run `npm run tool -- page` first.');

const results = path.join(
  out,
  'page-course',
  `${flags.firefox ? 'firefox' : 'chromium'}${flags['single-file'] ? '-file' : ''}`,
);
const passedFile = path.join(results, 'passed.json');
mkdirSync(results, { recursive: true });
const passed = existsSync(passedFile) ? JSON.parse(readFileSync(passedFile, 'utf8')) : {};
const chosen = flags.slice
  ? sample()
  : all.filter(({ folder }) => names.length === 0 || names.some((name) => folder.includes(name)));
if (flags.slice) console.log(describeSeed(Number(flags.seed)));
if (!flags.resume) for (const { id } of chosen) delete passed[id];

const drive = await import(pathToFileURL(await bundleForNode('extension/test/web-app/solve-lesson.ts')).href);
// A build during the run must not change the page.
const copy = mkdtempSync(path.join(tmpdir(), 'kubelab-page-'));
cpSync(pageFolder, copy, { recursive: true });
const site = await drive.serveSite(copy);
const browser = await (flags.firefox ? launchFirefox() : launchChromium());
const report = createReport();
const queue = chosen.values();
try {
  const lane = async () => {
    for (const entry of queue) await solve(entry);
  };
  await Promise.all(Array.from({ length: Number(flags.tabs) }, lane));
} finally {
  await browser.close();
  site.close();
  rmSync(copy, { recursive: true });
}
report.end();

/** The lesson first-pod uses the buttons, the editor and the terminal. */
function sample() {
  const lot = ({ id }) => createHash('sha256').update(`${flags.seed} ${id}`).digest().readUInt32BE();
  const drawn = all.slice(2).toSorted((a, b) => lot(a) - lot(b));
  return [drawn.find(({ kind }) => kind === 'lesson'), all[1], drawn.find(({ kind }) => kind === 'drill')];
}

async function solve({ id, folder }) {
  if (id in passed) return report.skip(folder, 'passed in an earlier run');
  const started = performance.now();
  const profile = await drive.newProfile(browser, flags.firefox ? { reducedMotion: undefined } : {});
  const tab = new drive.PageTab(await profile.newPage());
  try {
    await tab.page.goto(
      `${flags['single-file'] ? site.singleFileUrl : site.url}#/${id.replace(/^(lesson|drill)s/, '$1')}`,
    );
    const counts = await drive.solveLesson(tab, path.join(root, folder));
    if (tab.errors.length > 0) throw new Error('It passed, but with errors on the console.');
    passed[id] = counts;
    report.pass(`${folder} (${duration(performance.now() - started)})`);
  } catch (error) {
    await tab.page.screenshot({ path: path.join(results, `${path.basename(folder)}.png`) }).catch(() => undefined);
    report.fail(folder, [error.message, ...new Set(tab.errors)].join('\n').slice(0, 2000));
  }
  writeFileSync(passedFile, JSON.stringify(passed));
  await profile.close();
}
