// Plays lessons with their own solutions, and makes contact sheets with the picture of each task at its size in a window of 1280 x 720.
// A lesson's task is shown when it is solved, a drill at its start. Names choose folders: lessons/06, drills.
// node webview/dev/shoot-lessons.mjs OUT [--theme light] [--wait MS] [NAME …]
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { servePage } from './serve-page.mjs';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { theme: { type: 'string', default: 'dark' }, wait: { type: 'string', default: '700' } },
});
const [out = 'out/lessons', ...wishes] = positionals;
const sizes = { withFile: { width: 496, height: 370 }, lesson: { width: 570, height: 370 }, drill: { width: 810, height: 305 } };
const sheet = { width: 1760, pictures: 12 };
const names = ['lessons', 'drills']
  .flatMap((list) => readdirSync(path.join('walkthroughs', list)).map((name) => `${list}/${name}`))
  .filter((name) => wishes.length === 0 || wishes.some((wish) => name.startsWith(wish)));
const site = await servePage(out);
const { page, errors } = await site.open(`state=lab&theme=${values.theme}&workers=1&do=wait~0`, sizes.lesson);
await page.emulateMedia({ reducedMotion: 'reduce' });
const shots = [];
let sheets = 0;
let problems = 0;

for (const name of names) {
  const folder = folderOf(path.join('walkthroughs', name));
  const isDrill = name.startsWith('drills');
  const size = isDrill ? sizes.drill : /^ +open: /m.test(folder['lesson.yaml']) ? sizes.withFile : sizes.lesson;
  await page.setViewportSize(size);
  const titles = await page.evaluate(async (files) => {
    globalThis.played = await globalThis.playLesson(files);
    return globalThis.played.lesson.tasks.map(({ title }) => title);
  }, folder);
  for (const [index, title] of titles.entries()) {
    await page.evaluate((task) => globalThis.played.show(task), index);
    if (!isDrill && !(await page.evaluate((task) => globalThis.played.solve(task), index))) errors.push(`task ${index + 1} stays open`);
    // The view replays a request. The learner sees its result afterwards.
    await page.waitForTimeout(200);
    await page.evaluate(() => globalThis.live.send({ type: 'showLive' }));
    // On a busy computer, the problems and the Application picture follow up to five seconds later.
    await page.waitForTimeout(Number(values.wait));
    shots.push({ caption: `${name}, ${index + 1}: ${title}`, png: await page.screenshot() });
    if (shots.length === sheet.pictures) await saveSheet();
  }
  console.log(`${name}: ${titles.length} tasks, ${errors.length} errors`);
  problems += errors.length;
  for (const error of errors.splice(0)) console.log(`   ${error}`);
}
if (shots.length > 0) await saveSheet();
await site.close();
process.exitCode = problems > 0 ? 1 : 0;

function folderOf(root) {
  const files = readdirSync(root, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const paths = files.map((entry) => path.join(entry.parentPath, entry.name));
  return Object.fromEntries(paths.map((file) => [path.relative(root, file).replaceAll(path.sep, '/'), readFileSync(file, 'utf8')]));
}

async function saveSheet() {
  const board = await page
    .context()
    .browser()
    .newPage({ viewport: { width: sheet.width, height: 400 } });
  const figures = shots
    .splice(0)
    .map(({ caption, png }) => `<div>${caption}<br><img src="data:image/png;base64,${png.toString('base64')}"></div>`);
  await board.setContent(`<body style="display:flex;flex-wrap:wrap;gap:8px;font:14px sans-serif">${figures.join('')}</body>`);
  await board.screenshot({ path: path.join(out, `sheet-${String(++sheets).padStart(2, '0')}.png`), fullPage: true });
  await board.close();
}
