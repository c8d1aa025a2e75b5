// Tests the built files in Chromium: their policy, their messages when they cannot load, and a teacher's own course.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from '@playwright/test';
import { PAGE_FOLDER, serveSite } from '../../test/web-app/driver.ts';
import { ready } from '../../test/web-app/file-steps.ts';
import { onTestFinished, test } from '../../test/web-app/page-tests.ts';
import { solveLesson } from '../../test/web-app/solve-lesson.ts';
import { LESSON_1 } from '../../test/web-app/window.ts';
import { smallCourse } from '../../test/small-course.ts';

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab page '));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  return folder;
}

test('neither the page nor its frames and workers can ask a second server over plain HTTP', async ({ openPage }) => {
  const other = await serveSite();
  onTestFinished(() => other.close());
  const { page } = await ready(openPage('#/playground'));
  const request = `fetch('${other.url}', { mode: 'no-cors' }).then(() => 'sent', () => 'refused')`;
  const places: { evaluate(code: string): Promise<unknown> }[] = [...page.frames(), ...page.workers()];
  expect(places.length).toBeGreaterThan(2);
  for (const place of places) expect(await place.evaluate(request)).toBe('refused');
  await page.evaluate((src) => Object.assign(new Image(), { src }).decode().catch(String), other.url);
  expect(other.sent).toEqual([]);
});

test('carries the licences of the product, the editor and the terminal', async () => {
  expect(readFileSync(path.join(PAGE_FOLDER, 'licences.txt'), 'utf8')).toMatch(
    /Apache License[^]*### @codemirror\/view[^]*### @xterm\/xterm/,
  );
});

test('says why a cut or changed file, or an index.html without its packs, does not start', async ({ openPage }) => {
  const [index = '', single = ''] = ['index.html', 'kubelab.html'].map((name) =>
    readFileSync(path.join(PAGE_FOLDER, name), 'utf8'),
  );
  const folder = folderWith({
    'index.html': index,
    'cut.html': single.slice(0, 1e6),
    'changed.html': `${single.slice(0, 1e6)}changed${single.slice(1e6 + 7)}`,
  });
  const site = await serveSite(folder);
  onTestFinished(() => site.close());
  const alertAt = async (url: string) => (await openPage(url)).page.getByRole('alert').innerText();
  for (const name of ['cut.html', 'changed.html'])
    expect(await alertAt(site.url + name)).toContain('incomplete or damaged');
  expect(await alertAt(site.url)).toContain('A part of the page could not be loaded');
  expect(await alertAt(pathToFileURL(path.join(folder, 'index.html')).href)).toContain('Open kubelab.html instead');
});

test("kubelab page makes a file in which a teacher's lesson can be solved, also after a visit to another course", async ({
  openPage,
}) => {
  const title = '</script><b>Paint';
  const folder = folderWith({
    ...smallCourse,
    'lessons/paint/lesson.yaml': smallCourse['lessons/paint/lesson.yaml']
      .replace('Paint', title)
      .replace('again.', 'again.\n    explanation: Done.'),
  });
  execFileSync(process.execPath, [path.resolve('dist/serve/kubelab.cjs'), 'page', '--lessons', 'lessons/paint'], {
    cwd: folder,
  });
  const tab = await openPage(pathToFileURL(path.join(PAGE_FOLDER, 'kubelab.html')).href + LESSON_1);
  await tab.untilTerminalShows('$');
  await tab.page.goto(pathToFileURL(path.join(folder, 'kubelab-page/kubelab.html')).href);
  await tab.home.getByRole('link', { name: 'Start lesson 1' }).click();
  await solveLesson(tab, path.join(folder, 'lessons/paint'));
  expect(await tab.page.locator('header').innerText()).toContain(title);
  expect(tab.errors).toEqual([]);
});
