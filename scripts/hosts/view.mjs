// npm run tool -- view [WORD …]: tests the cluster view in Chromium, without VS Code. Each state must pass axe in two
// themes and sizes, with texts of at least 11 px and targets of at least 24 px. Then it uses the view with the
// keyboard. WORD selects the tests whose name contains it. With --keep, it saves a screenshot of each state in
// out/view.
// --slice checks each state in one theme.
import { createHash } from 'node:crypto';
import path from 'node:path';
import { axeFindings, overlapsOnPage, sizesOnPage } from '../../webview/dev/audit.mjs';
import { examUses } from '../../webview/dev/exam-cases.mjs';
import { servePage } from '../../webview/dev/serve-page.mjs';
import { cases } from '../../webview/dev/view-cases.mjs';
import { ensureChromium } from '../lib/chromium.mjs';
import { mustRun } from '../lib/exec.mjs';
import { out } from '../lib/paths.mjs';
import { createReport } from '../lib/report.mjs';
import { reach, setLook } from '../../webview/dev/cluster-stories.mjs';
import { describeSeed, sampleSeed } from '../lib/sample-seed.mjs';

const words = process.argv.slice(2).filter((word) => !word.startsWith('--'));
const isChosen = (name) => words.length === 0 || words.some((word) => name.includes(word));
const themes = ['dark', 'light', 'hc', 'hclight'];
/** One panel for each layout: a zoomed window, low, usual, low and wide, and large. */
const panels = [
  { width: 304, height: 500 },
  { width: 530, height: 400 },
  { width: 510, height: 660 },
  { width: 940, height: 440 },
  { width: 1240, height: 900 },
];
const isSlice = process.argv.includes('--slice');
const folder = path.join(out, 'view');
const report = createReport();

await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
const site = await servePage(folder, await ensureChromium(console.log));
const seed = sampleSeed();
console.log(describeSeed(seed));
// The seed chooses which state gets which theme and size.
let turn = createHash('sha256').update(String(seed)).digest().readUInt16BE();
try {
  for (const { hash, states } of cases) await testStory(hash, states);
  for (const { hash, ...state } of examUses) await testStory(hash, [state]);
} finally {
  await site.close();
}
report.end();

/** One page serves all states. A state with `use` is used, and the others are audited. */
async function testStory(hash, states) {
  const needed = states.slice(0, states.findLastIndex(({ name }) => isChosen(name)) + 1);
  const firstTurn = turn;
  turn += states.length;
  if (needed.length === 0) return;
  const { page, errors } = await site.open(hash, panels.at(-1));
  page.setDefaultTimeout(30_000);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const [index, { name, use, prepare, ...wish }] of needed.entries()) {
    if (!isChosen(name) && wish.do === undefined) continue;
    try {
      if (hash.startsWith('state=lab')) await reach(page, wish);
      if (!isChosen(name)) continue;
      if (use === undefined) await audit(page, name, firstTurn + index, prepare);
      else await page.setViewportSize(panels.at(-1)).then(() => use(page));
    } catch (error) {
      errors.push(error.message);
    }
    const title = use === undefined ? `the state "${name}" is accessible` : name;
    if (errors.length === 0) report.pass(title);
    else report.fail(title, errors.splice(0).join('\n'));
  }
  await page.close();
}

/** Each state pairs the themes with other sizes. */
async function audit(page, name, first, prepare) {
  const faults = [];
  for (const index of isSlice ? [first] : [first, first + 3]) {
    const [theme, panel] = [themes[index % themes.length], panels[index % panels.length]];
    await setLook(page, theme, panel);
    await prepare?.(page);
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
    const { texts, targets } = await page.evaluate(sizesOnPage);
    const found = [
      ...texts.filter(({ size }) => size < 11).map((text) => `text of ${text.size} px: ${text.name}`),
      ...targets
        .filter(({ width, height }) => Math.min(width, height) < 24)
        .map((it) => `target of ${it.width} × ${it.height}: ${it.name}`),
      ...(await axeFindings(page)),
      ...(await page.evaluate(overlapsOnPage)),
    ];
    faults.push(...found.map((line) => `${theme} ${panel.width}: ${line}`));
    if (process.argv.includes('--keep'))
      await page.screenshot({ path: path.join(folder, `${name}-${panel.width}.png`) });
    if (prepare !== undefined) await page.keyboard.press('Escape');
  }
  if (faults.length > 0) throw new Error(faults.join('\n'));
}
