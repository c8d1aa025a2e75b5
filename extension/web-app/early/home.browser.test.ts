// Tests Home in the built page in Chromium: its first bytes, its addresses, lasting storage, and reloads without a
// server.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from '@playwright/test';
import { PAGE_FOLDER, PageTab, serveSite } from '../../test/web-app/driver.ts';
import { button, downloaded } from '../../test/web-app/file-steps.ts';
import { onTestFinished, test } from '../../test/web-app/page-tests.ts';
import { solveLesson } from '../../test/web-app/solve-lesson.ts';
import { audit, goTo, LESSON_1, untilAddress } from '../../test/web-app/window.ts';

/** Only Home's pack loads, until the result is called. */
async function holdPacks({ page }: PageTab): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(/packs\/(?!home-)/, (route) => released.then(() => route.continue()));
  return release;
}

test('F1 lists the commands on Home, also if it is pressed while the page still loads', async ({ profile, site }) => {
  const tab = new PageTab(await (await profile({ serviceWorkers: 'block' })).newPage());
  const { page, home } = tab;
  const release = await holdPacks(tab);
  await page.goto(site.url);
  const commands = page.locator('dialog[open] input');
  await home.getByRole('link', { name: 'Start lesson 1' }).press('F1');
  release();
  await commands.fill('import progress');
  await page.getByRole('option', { name: 'Import Course Progress' }).waitFor();
  await page.keyboard.press('Escape');
  await commands.waitFor({ state: 'detached' });
  await expect(page.locator('.top-busy')).toBeEmpty();
  await home.getByRole('link', { name: 'Start lesson 1' }).press('F1');
  await commands.waitFor();
  expect(tab.errors).toEqual([]);
});

test('Home works within 400 KB for a new and a returning learner, and an early click opens its step', async ({
  profile,
  site,
}) => {
  const { url, sent } = site;
  const tab = new PageTab(await (await profile({ reducedMotion: 'reduce', serviceWorkers: 'block' })).newPage());
  const { page, home } = tab;
  await page.addInitScript('StorageManager.prototype.persist = async () => !(window.hasAsked = true);');
  let release = await holdPacks(tab);
  await page.goto(url);
  await home.getByRole('link', { name: /^CKAD/ }).click();
  await untilAddress(tab, '#/paths/ckad');
  await audit(tab, 'a path');
  await page.goBack();
  await home.getByRole('link', { name: 'Start lesson 1' }).click();
  await page.getByText('Loading…').waitFor();
  await audit(tab, 'the first visit');
  expect(sent.reduce((sum, { bytes }) => sum + bytes.length, 0)).toBeLessThan(400_000);
  release();
  await tab.untilTerminalShows('what-a-cluster-is $');
  await page.goBack();
  await home.getByRole('heading', { level: 1 }).waitFor();
  await page.goForward();
  await untilAddress(tab, LESSON_1);
  expect(await page.evaluate('window.hasAsked')).toBeUndefined();
  await solveLesson(tab, 'walkthroughs/lessons/01-what-a-cluster-is');
  expect((await downloaded(tab, () => button(tab, 'Save a Copy').click())).text).toContain('what-a-cluster-is');
  expect(await page.evaluate('window.hasAsked')).toBe(true);
  await tab.press(/^Start next/);
  await untilAddress(tab, '#/lesson/tour');
  await tab.untilTerminalShows('tour $');
  await tab.type('kubectl create configmap kept');
  await tab.untilTerminalShows('kept created');

  await goTo(tab, 'Home');
  release = await holdPacks(tab);
  await page.reload();
  await home.locator('.continue-box .button').click();
  await audit(tab, 'a later visit');
  release();
  await tab.type('kubectl get configmaps -o name');
  await tab.untilTerminalShows('configmap/kept');
  expect(tab.errors).toEqual([]);
});

test('after an update, the newest complete release opens a new lesson without its server', async ({ openPage }) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-offline-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ['.', 'other']) cpSync(PAGE_FOLDER, path.join(folder, name), { recursive: true });
  const server = await serveSite(folder, 'no-store');
  onTestFinished(() => server.close());
  const [tab, other] = [
    await openPage(`${server.url}#/exams`, { reducedMotion: 'reduce' }),
    await openPage(`${server.url}other/index.html#/exams`),
  ];
  for (const { page } of [tab, other])
    await page.waitForFunction(
      () => navigator.serviceWorker.controller?.scriptURL === new URL('kubelab-offline.js', location.href).href,
    );
  const publish = (before: string, after: string): Promise<unknown> => {
    for (const file of ['index.html', 'kubelab-offline.js'].map((name) => path.join(folder, name)))
      writeFileSync(file, readFileSync(file, 'utf8').replace(before, after));
    return tab.page.evaluate(installUpdate);
  };
  const [pack = ''] = /packs\/lessons-\w+\.bin/.exec(await tab.page.content()) ?? [];
  cpSync(path.join(folder, pack), path.join(folder, 'packs/newer.bin'));
  expect(await publish(pack, 'packs/newer.bin')).toBe('installed');
  expect(await publish('packs/newer.bin', 'packs/missing.bin')).toBe('redundant');
  server.close();

  expect(await tab.page.evaluate(async (name) => (await fetch(name)).ok, pack)).toBe(true);
  await other.page.reload();
  expect(await other.page.content()).toContain(pack);
  await other.page.close();
  await tab.page.reload();
  expect(await tab.page.content()).toContain('packs/newer.bin');
  await tab.page.goto(`${server.url}#/lesson/helm`);
  await tab.type('helm version');
  await tab.untilTerminalShows('BuildInfo');
  expect(tab.errors).toEqual([]);
});

/** It runs in the browser, and returns the state of the new service worker. */
async function installUpdate(): Promise<unknown> {
  const registration = await navigator.serviceWorker.ready;
  await registration.update();
  const worker = registration.installing;
  return new Promise((resolve) => worker?.addEventListener('statechange', () => resolve(worker.state)));
}
