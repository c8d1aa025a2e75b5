// Tests the tab Files in Chromium.
import { expect } from '@playwright/test';
import { axeFindings } from '../../test/drive/lesson.ts';
import {
  answer,
  button,
  chooseForFile,
  downloaded,
  fileNames,
  message,
  openText,
  ready,
  upload,
} from '../../test/web-app/file-steps.ts';
import { test } from '../../test/web-app/page-tests.ts';

test('creates, renames and deletes files that the terminal sees too, and adds a sample', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground'));
  const dialog = tab.page.locator('dialog');
  await button(tab, 'New file').click();
  for (const [name, problem] of Object.entries({
    '../up.yaml': 'cannot be named “..”',
    'first-app.yaml': 'already exists',
    'first-app.yaml/a': 'is a file, not a folder',
    '/a': 'A slash needs a name on both sides',
    ['a'.repeat(201)]: 'at most 200 characters',
  })) {
    await answer(tab, name);
    await dialog.getByText(problem).waitFor();
  }
  const odd = '<img src=x> 100% #1.txt';
  await answer(tab, `notes/${odd}`);
  await tab.page.getByRole('textbox', { name: odd }).pressSequentially('my note');
  await chooseForFile(tab, 'notes', 'Rename…');
  await answer(tab, 'texts');
  await tab.type('cat texts/*; echo new > texts/more.txt');
  await tab.untilTerminalShows('my note');
  await expect.poll(() => fileNames(tab)).toEqual(['first-app.yaml', `texts/${odd}`, 'texts/more.txt']);
  expect(await tab.editorText()).toBe('my note');
  expect(await axeFindings(tab.page.mainFrame())).toEqual([]);

  await chooseForFile(tab, 'texts', 'Delete…');
  await dialog.locator(button(tab, 'Delete')).click();
  await button(tab, `Close ${odd}`).waitFor({ state: 'detached' });
  expect(await fileNames(tab)).toEqual(['first-app.yaml']);

  await button(tab, 'Add a sample').click();
  await answer(tab, 'Helm');
  await button(tab, 'Close values.yaml').waitFor();
  await Promise.all([tab.apply(), dialog.getByRole('option').first().click()]);
  await tab.type('helm list');
  await tab.untilTerminalShows(/greeter.*deployed/);
  expect(tab.errors).toEqual([]);
});

test('uploads and downloads files with their line ends, and replaces none without asking', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground'));
  await openText(tab, 'windows.yaml', 'a: 1\r\nb: ä\r\n');
  await tab.editor.press('ControlOrMeta+End');
  await tab.page.keyboard.type('# c\n');
  await upload(tab, { 'windows.yaml': 'other' });
  await tab.page
    .getByRole('dialog', { name: 'The upload replaces windows.yaml.' })
    .locator(button(tab, 'Cancel'))
    .click();
  const file = await downloaded(tab, () => chooseForFile(tab, 'windows.yaml', 'Download'));
  expect(file).toEqual({ name: 'windows.yaml', text: 'a: 1\r\nb: ä\r\n# c\r\n' });

  await upload(tab, { 'small.yaml': '', 'large.yaml': Buffer.alloc(4 * 2 ** 20 + 1) });
  await message(tab, 'large.yaml is too large. A file can have at most 4 MiB.').waitFor();
  await upload(tab, { 'latin.yaml': Buffer.from([0xe4]) });
  await message(
    tab,
    'latin.yaml cannot be opened, because line 1 is not valid UTF-8. Save the file as UTF-8.',
  ).waitFor();
  expect(await fileNames(tab)).toEqual(['first-app.yaml', 'latin.yaml', 'windows.yaml']);
});

test('opens, applies and shares a manifest that PowerShell has written in UTF-16', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground'));
  const text = '\ufeffapiVersion: v1\r\nkind: ConfigMap\r\nmetadata: { name: words }\r\ndata: { a: Grüße }\r\n';
  await upload(tab, { 'words.yaml': Buffer.from(text, 'utf16le') });
  await tab.page.getByRole('textbox', { name: 'Text of words.yaml' }).waitFor();
  expect(await tab.editorText()).toMatch(/^apiVersion: v1\n/);
  await tab.apply();
  await tab.type('kubectl get configmap words -o jsonpath={.data.a}');
  await tab.untilTerminalShows('Grüße');
  await button(tab, 'Share').click();
  expect(await tab.page.locator('dialog details', { hasText: 'Files' }).textContent()).toContain('words.yaml');
});

test('keeps the name of the shown file in view among many open files, and starts their row with a whole name', async ({
  openPage,
}) => {
  const tab = await ready(openPage('#/playground'));
  for (const number of [1, 2, 3, 4, 5]) await openText(tab, `a-manifest-with-a-long-name-${number}.yaml`, '');
  const endOf = (selector: string) =>
    tab.pane.locator(selector).evaluate((element) => element.getBoundingClientRect().right);
  await expect.poll(async () => (await endOf('[aria-current=true]')) - (await endOf('.editor-names'))).toBeLessThan(1);
  for (const name of ['service.yml', 'web.yaml']) await openText(tab, name, '');
  const cutPx = () =>
    tab.pane.locator('.editor-names').evaluate((row) => {
      const { left } = row.getBoundingClientRect();
      return Math.min(...[...row.children].map((name) => Math.abs(name.getBoundingClientRect().left - left)));
    });
  for (const width of [1366, 1024]) {
    await tab.page.setViewportSize({ width, height: 768 });
    await expect
      .poll(async () => (await endOf('[aria-current=true]')) - (await endOf('.editor-names')))
      .toBeLessThan(1);
    await expect.poll(cutPx).toBeLessThan(1);
  }
});
