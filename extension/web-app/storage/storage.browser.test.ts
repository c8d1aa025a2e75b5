// Tests in Chromium what the page keeps: over a reload, between two tabs, and with a full or blocked storage.
import { randomBytes } from 'node:crypto';
import type { Locator } from 'playwright-core';
import { expect } from '@playwright/test';
import { openChromiumProfile } from '../../../scripts/lib/chromium.mjs';
import { progressData, readProgress, type Records } from '../../lessons/saved-progress.ts';
import { testProfile } from '../../test/life/test-profile.ts';
import { PageTab, TIMEOUT_MS } from '../../test/web-app/driver.ts';
import {
  button,
  chooseForFile,
  downloaded,
  fileNames,
  message,
  ready,
  runCommand,
  upload,
} from '../../test/web-app/file-steps.ts';
import { onTestFinished, test } from '../../test/web-app/page-tests.ts';

const LESSON_2 = '#/lesson/first-pod';

async function exportProgress(tab: PageTab): Promise<Records> {
  const { name, text } = await downloaded(tab, () => runCommand(tab, 'Export Course Progress'));
  expect(name).toBe('kubelab-progress.json');
  return readProgress(JSON.parse(text)) as Records;
}

async function importProgress(tab: PageTab, id: string): Promise<void> {
  const text = JSON.stringify(progressData(new Map([[id, { isFinished: true, task: 0, doneTasks: [0] }]])));
  await upload(tab, { 'progress.json': text }, () => runCommand(tab, 'Import Course Progress'));
  await message(tab, 'Loaded your progress').waitFor();
}

test('the single file keeps progress and the last keystroke over a reload, and asks no server', async ({
  openPage,
  profile,
  site,
}) => {
  const asked: string[] = [];
  (await profile()).on('request', (request) => asked.push(request.url()));
  const { singleFileUrl } = site;
  const tab = await openPage(singleFileUrl);
  await tab.home.getByRole('link', { name: 'Start lesson 1' }).click();
  await tab.press('Run kubectl get nodes');
  await tab.press('Next task');
  await tab.page.goto(`${singleFileUrl}#/playground`);
  await (await ready(tab)).editor.pressSequentially('# größe');
  await tab.page.reload();
  expect(await (await ready(tab)).editorText()).toMatch(/^# größe/);
  expect([...(await exportProgress(tab)).values()]).toEqual([{ isFinished: false, task: 1, doneTasks: [0] }]);
  expect(asked.filter((url) => !url.startsWith('blob:') && url !== singleFileUrl)).toEqual([]);
  expect(tab.errors).toEqual([]);
});

test('the App, Describe and Edit tabs and a log terminal come back after a reload', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground'));
  const { page } = tab;
  const answerer = page.frameLocator('iframe[title^=App]').getByText('answered by');
  await tab.apply();
  await button(tab, '3/3 ready').waitFor();
  await runCommand(tab, 'Follow Logs', 'web-');
  await runCommand(tab, 'Edit', 'Deployment');
  await expect.poll(() => tab.editorText()).toContain('Saving updates it');
  await runCommand(tab, 'Describe', 'Deployment');
  await expect.poll(() => tab.editorText()).toContain('CreationTimestamp');
  await runCommand(tab, 'Open My App');
  await answerer.waitFor();
  await page.reload();
  await answerer.waitFor();
  await expect.poll(() => tab.editorText()).toContain('CreationTimestamp');
  await page.getByRole('tab', { name: 'Logs: web-' }).waitFor();
  await page.getByRole('group', { name: 'Open files' }).getByText('web.deployment.yaml').click();
  await expect.poll(() => tab.editorText()).toContain('Saving updates it');
  expect(tab.errors).toEqual([]);
});

/** Creates a ConfigMap, and changes its colour from red to blue in an Edit tab, without saving. */
async function editPaint(tab: PageTab): Promise<void> {
  await tab.type('kubectl create configmap paint --from-literal colour=red');
  await tab.untilTerminalShows('paint created');
  await runCommand(tab, 'Edit', 'paint');
  await expect.poll(() => tab.editorText()).toContain('colour: red');
  await tab.replaceText((await tab.copyText()).replace('colour: red', 'colour: blue'));
}

function unsavedMark({ pane }: PageTab): Locator {
  return pane.getByRole('img', { name: 'Unsaved changes' });
}

async function reloadWithEdit(tab: PageTab): Promise<void> {
  await tab.page.reload();
  await unsavedMark(tab).waitFor();
  await expect.poll(() => tab.editorText()).toContain('colour: blue');
}

for (const [name, address] of [
  ['the playground', '#/playground'],
  ['a lesson', LESSON_2],
] as const) {
  test(`an unsaved edit comes back after two reloads in ${name}, and only Save sends it`, async ({ openPage }) => {
    const tab = await ready(openPage(address));
    await editPaint(tab);
    await reloadWithEdit(tab);
    await reloadWithEdit(tab);
    await tab.type("kubectl get configmap paint -o jsonpath='before: {.data.colour}'");
    await tab.untilTerminalShows('before: red');
    await button(tab, 'Save').click();
    await unsavedMark(tab).waitFor({ state: 'detached' });
    await tab.page.reload();
    await tab.type("kubectl get configmap paint -o jsonpath='after: {.data.colour}'");
    await tab.untilTerminalShows('after: blue');
    expect([await unsavedMark(tab).count(), tab.errors]).toEqual([0, []]);
  });
}

test('a restored edit conflicts with a newer object, and both changes can be kept', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground'));
  await editPaint(tab);
  await tab.type('kubectl label configmap paint size=large');
  await tab.untilTerminalShows('paint labeled');
  await reloadWithEdit(tab);
  await button(tab, 'Save').click();
  await button(tab, 'Keep Both Changes').click();
  await unsavedMark(tab).first().waitFor({ state: 'detached' });
  await tab.type("kubectl get configmap paint -o jsonpath='{.data.colour} and {.metadata.labels.size}'");
  await tab.untilTerminalShows('blue and large');
  expect(tab.errors).toEqual([]);
});

test('an unsaved edit comes back although its object is gone, and stays closed once it is discarded', async ({
  openPage,
}) => {
  const tab = await ready(openPage('#/playground'));
  await editPaint(tab);
  await tab.type('kubectl delete configmap paint');
  await tab.untilTerminalShows('deleted');
  await reloadWithEdit(tab);
  await button(tab, 'Close paint.configmap.yaml').click();
  await button(tab, 'Discard Them').click();
  await unsavedMark(tab).waitFor({ state: 'detached' });
  await tab.page.reload();
  await ready(tab);
  expect(await tab.pane.locator('.file-name').allInnerTexts()).toEqual(['first-app.yaml']);
});

test('two tabs see the edits of each other, and lose neither a file nor progress when they write at once', async ({
  openPage,
}) => {
  const first = await ready(openPage('#/playground'));
  const second = await openPage('#/playground');
  await second.openFile('first-app.yaml');
  await first.replaceText('# shared');
  await expect.poll(() => second.editorText()).toBe('# shared');

  // The second tab now writes as if the news of the first one were still on its way.
  await first.page.evaluate('BroadcastChannel.prototype.postMessage = () => {}');
  await first.replaceText('# first');
  await importProgress(first, 'lessons/one');
  await second.replaceText('# second');
  await message(second, 'That version is now in first-app-other.yaml').waitFor();
  await importProgress(second, 'lessons/two');

  await expect.poll(() => first.editorText()).toBe('# second');
  await first.openFile('first-app-other.yaml');
  expect(await first.editorText()).toBe('# first');
  await expect
    .poll(async () => [...(await exportProgress(first)).keys()].sort())
    .toEqual(['lessons/one', 'lessons/two']);
});

for (const [name, script] of [
  ['with locks', ''],
  ['without locks, as over plain HTTP', 'delete Navigator.prototype.locks'],
] as const) {
  test(`two tabs in the same lesson keep their own files ${name}`, async ({ openPage, profile }) => {
    await (await profile()).addInitScript(`${script};`);
    const first = await ready(openPage(LESSON_2));
    await first.replaceText('# mine');
    // The first tab now answers late, as a busy one does.
    await first.page.evaluate(`{
    const { postMessage } = BroadcastChannel.prototype;
    BroadcastChannel.prototype.postMessage = function (data) { setTimeout(() => postMessage.call(this, data), 1000) };
  }; undefined`);
    const second = await ready(openPage(LESSON_2));
    expect(await second.editorText()).toContain('kind: Pod');
    await second.replaceText('# yours');
    await first.page.reload();
    expect([await (await ready(first)).editorText(), await second.editorText()]).toEqual(['# mine', '# yours']);
  });
}

test('says that the storage is blocked, and works in memory', async ({ openPage, profile }) => {
  await (await profile()).addInitScript(
    "IDBFactory.prototype.open = () => { throw new DOMException('denied', 'SecurityError') };",
  );
  const tab = await ready(openPage('#/playground'));
  expect(await tab.page.locator('.top-problem').innerText()).toContain(
    'This browser does not let the page save anything',
  );
  await tab.replaceText('kept in memory\n');
  await tab.type('cat first-app.yaml');
  await tab.untilTerminalShows('kept in memory');
});

test('a deletion makes room for a change that did not fit', async () => {
  // The other tests use private profiles. In those, Chromium 150 goes on counting a deleted value against the quota.
  const { folder, url } = await testProfile();
  const context = await openChromiumProfile(folder);
  onTestFinished(() => context.close());
  context.setDefaultTimeout(TIMEOUT_MS);
  // The copy for offline use would take a part of the quota, at a moment that a test cannot choose.
  await context.addInitScript('delete Navigator.prototype.serviceWorker');
  const tab = new PageTab(await context.newPage());
  const browser = await context.newCDPSession(tab.page);
  const { origin } = new URL(url);
  await browser.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 5_000_000 });
  await tab.page.goto(`${url}#/playground`);
  await upload(await ready(tab), { 'large.bin': randomBytes(4_000_000) });
  await expect
    .poll(async () => (await browser.send('Storage.getUsageAndQuota', { origin })).usage, { timeout: 60_000 })
    .toBeGreaterThan(4_000_000);
  await upload(tab, { 'more.bin': randomBytes(2_000_000) });
  const problem = tab.page.locator('.top-problem').filter({ hasText: "The browser's storage is full" });
  await problem.waitFor();
  await chooseForFile(tab, 'large.bin', 'Delete…');
  await tab.page.locator('dialog').locator(button(tab, 'Delete')).click();
  await problem.waitFor({ state: 'hidden' });
  await tab.page.reload();
  expect(await fileNames(await ready(tab))).toEqual(['first-app.yaml', 'more.bin']);
});

test('a reload keeps the view’s tab, the computer’s files and a waiting lesson', async ({ openPage }) => {
  const tab = await openPage(LESSON_2);
  const { page } = tab;
  const switchTo = async (name: string, prompt: string): Promise<void> => {
    await page.locator('header .owner').click();
    await page.getByRole('option', { name }).click();
    await page.locator('header .owner').getByText(name).waitFor();
    await tab.untilTerminalShows(prompt);
  };
  await tab.type('kubectl create configmap learned');
  await tab.untilTerminalShows('learned created');
  await switchTo('My cluster', 'workspace $');
  const secondTab = page.frameLocator('[data-view="kubelab.cluster"]').getByRole('tab').nth(1);
  await secondTab.click();
  // The answer to a write comes when everything is saved.
  await tab.type('helm repo add lab https://charts.lab.example && sleep 1 && kubectl create configmap mine');
  await tab.untilTerminalShows('mine created');
  await page.reload();
  await tab.type('helm repo list');
  await tab.untilTerminalShows('charts.lab.example');
  expect(await secondTab.getAttribute('aria-selected')).toBe('true');
  await switchTo('Lesson’s cluster', 'first-pod $');
  await tab.type('kubectl get configmaps -o name');
  await tab.untilTerminalShows('configmap/learned');
  expect(tab.errors).toEqual([]);
});
