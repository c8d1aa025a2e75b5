// Plays lessons with their own solutions, and makes contact sheets with the picture of each task. Sheets take the
// themes and sizes in turn. A lesson's task is shown when it is solved, a drill at its start. Names choose folders:
// lessons/06, drills.
//   node webview/dev/shoot-lessons.mjs OUT [--tab cluster] [--themes dark,light] [--sizes 510x660,940x440]
//     [--wait MS] [NAME …]
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { parse } from 'yaml';
import { ensureChromium } from '../../scripts/lib/chromium.mjs';
import { setLook } from './cluster-stories.mjs';
import { servePage } from './serve-page.mjs';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    tab: { type: 'string' },
    themes: { type: 'string', default: 'dark' },
    sizes: { type: 'string' },
    wait: { type: 'string', default: '1200' },
  },
});
const [out = 'out/lessons', ...wishes] = positionals;
/** In a window of 1280 x 720. */
const usualSizes = { withFile: '496x370', lesson: '570x370', drill: '810x305' };
const picturesPerSheet = 6;
const names = ['lessons', 'drills']
  .flatMap((list) => readdirSync(path.join('walkthroughs', list)).map((name) => `${list}/${name}`))
  .filter((name) => wishes.length === 0 || wishes.some((wish) => name.startsWith(wish)));
const site = await servePage(out, await ensureChromium(console.log));
const { page, errors } = await site.open('state=lab&workers=1&do=', { width: 510, height: 660 });
await page.emulateMedia({ reducedMotion: 'reduce' });
const shots = [];
let sheets = 0;

try {
  for (const name of names) {
    await shootLesson(name).catch((error) => errors.push(error.message));
    if (errors.length > 0) process.exitCode = 1;
    for (const error of errors.splice(0)) console.log(`${name}: ${error}`);
  }
  if (shots.length > 0) await saveSheet();
} finally {
  await site.close();
}

async function shootLesson(name) {
  const folder = folderOf(path.join('walkthroughs', name));
  const { tasks, picture } = parse(folder['lesson.yaml']);
  const isWanted = (task) => values.tab === undefined || (task.picture ?? picture) === values.tab;
  const played = tasks.slice(0, tasks.findLastIndex(isWanted) + 1);
  if (played.length === 0) return;
  const isDrill = name.startsWith('drills');
  const usualSize = isDrill
    ? usualSizes.drill
    : tasks.some(({ open }) => open)
      ? usualSizes.withFile
      : usualSizes.lesson;
  await page.evaluate(async (files) => void (globalThis.played = await globalThis.playLesson(files)), folder);
  for (const [index, task] of played.entries()) {
    await page.evaluate((number) => globalThis.played.show(number), index);
    const isDone = isDrill || (await page.evaluate((number) => globalThis.played.solve(number), index));
    if (!isDone) errors.push(`task ${index + 1} stays open`);
    if (isWanted(task)) await shoot(`${name}, ${index + 1}: ${task.title}`, values.sizes ?? usualSize);
  }
  console.log(`${name}: ${played.filter(isWanted).length} of ${tasks.length}`);
}

async function shoot(caption, sizes) {
  const inTurn = (list) => list[sheets % list.length];
  const [width, height] = inTurn(sizes.split(',')).split('x').map(Number);
  if (shots.at(-1)?.width !== width) await setLook(page, inTurn(values.themes.split(',')), { width, height });
  // On a busy computer, the problems and the Application picture follow up to five seconds later.
  await page.waitForTimeout(Number(values.wait));
  shots.push({ caption, width, png: await page.screenshot() });
  if (shots.length === picturesPerSheet) await saveSheet();
}

function folderOf(root) {
  const files = readdirSync(root, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const paths = files.map((entry) => path.join(entry.parentPath, entry.name));
  const own = Object.fromEntries(
    paths.map((file) => [path.relative(root, file).replaceAll(path.sep, '/'), readFileSync(file, 'utf8')]),
  );
  const { continues } = parse(own['lesson.yaml']);
  const before = continues === undefined ? {} : folderOf(path.join(root, '..', continues));
  return { ...own, ...Object.fromEntries(Object.entries(before).map(([file, text]) => [`before/${file}`, text])) };
}

async function saveSheet() {
  const widest = Math.max(...shots.map(({ width }) => width));
  const board = await page
    .context()
    .browser()
    .newPage({ viewport: { width: (widest + 8) * (widest > 600 ? 2 : 3) + 8, height: 400 } });
  const figures = shots
    .splice(0)
    .map(
      ({ caption, width, png }) =>
        `<div style="width:${width}px">${caption}<br><img src="data:image/png;base64,${png.toString('base64')}"></div>`,
    );
  await board.setContent(
    `<body style="display:flex;flex-wrap:wrap;gap:8px;font:12px sans-serif">${figures.join('')}</body>`,
  );
  await board.screenshot({ path: path.join(out, `sheet-${String(++sheets).padStart(2, '0')}.png`), fullPage: true });
  await board.close();
}
