// Tests homework in the built page in Chromium, from the button Hand in to the class page and the learner's cluster.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { zipSync } from 'fflate';
import { expect } from '@playwright/test';
import { downloaded, ready } from '../test/web-app/file-steps.ts';
import { onTestFinished, test } from '../test/web-app/page-tests.ts';
import { audit, goTo } from '../test/web-app/window.ts';

test('a drill that was solved in the editor gets the same points on the class page, beside a damaged file', async ({
  openPage,
}) => {
  const tab = await ready(openPage('#/drill/wiki-waits-for-disk', { reducedMotion: 'reduce' }));
  const { home } = tab;
  const save = (name: string) => downloaded(tab, () => home.getByRole('button', { name }).click());
  await tab.press(/^Hint/);
  await tab.type('k delete pvc wiki');
  await tab.untilTerminalShows(/deleted.*\$/);
  await tab.replaceText((await tab.copyText()).replace('fast-ssd', 'standard'));
  await tab.apply();
  await tab.lesson.locator('.banner.passed').waitFor();
  await tab.press('Hand in');
  await home.getByText('4 of 5 points.').waitFor();
  await home.getByLabel('Your name').fill('=<b>1');
  await goTo(tab, 'Teach');
  await home.getByLabel('Your name').waitFor({ state: 'detached' });
  await tab.page.goBack();
  expect(await home.getByLabel('Your name').inputValue()).toBe('=<b>1');
  const { name, text } = await save('Save my hand-in');

  await goTo(tab, 'Teach');
  const file = { name, mimeType: 'application/json', buffer: Buffer.from(text) };
  await home
    .getByLabel('choose files')
    .setInputFiles([{ ...file, name: 'cut', buffer: file.buffer.subarray(0, 200) }, file]);
  await home.getByRole('row', { name: /^=<b>1 4\s?\/5/ }).waitFor();
  await home.getByRole('row', { name: /^cut .*damaged/ }).waitFor();
  await audit(tab, 'the class page');
  expect((await save('Save CSV')).text).toContain(`"'=<b>1","${name}","The wiki does not start",4,5,1,,1,1\r\n`);
  await home.getByRole('button', { name: /^Open cluster/ }).click();
  await tab.page.getByText('This cluster is a copy').first().waitFor();
  await tab.editor.getByText('standard').waitFor();
  expect(tab.errors).toEqual([]);
});

test('the class page finds the files in nested folders and archives, chosen or dropped', async ({ openPage }) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-class-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(path.join(folder, 'ann/late'), { recursive: true });
  for (const file of ['ann/late/a', 'ann/.DS_Store']) writeFileSync(path.join(folder, file), '');
  writeFileSync(path.join(folder, 'all.zip'), zipSync({ Jörg: { b: new Uint8Array() } }));
  const { home, page } = await openPage('#/teach', { reducedMotion: 'reduce' });
  const rows = home.getByRole('row', { name: /The file is empty/ });
  const expectBoth = async (): Promise<void> => {
    for (const hasText of ['/ann/late/a', '/all.zip/Jörg/b']) await rows.filter({ hasText }).waitFor();
    expect(await rows.count()).toBe(2);
  };
  await home.getByLabel('choose a folder').setInputFiles(folder);
  await expectBoth();

  await home.getByRole('button', { name: 'Clear the table' }).click();
  const { x = 0, y = 0 } = (await home.getByRole('heading', { name: /^Drop hand-ins/ }).boundingBox()) ?? {};
  const browser = await page.context().newCDPSession(page);
  const drop = async (file: string): Promise<void> => {
    for (const type of ['dragEnter', 'dragOver', 'dragOver', 'dragOver', 'drop'] as const)
      await browser.send('Input.dispatchDragEvent', {
        type,
        x,
        y,
        data: { items: [], files: [file], dragOperationsMask: 1 },
      });
  };
  await drop(folder);
  await expectBoth();
  await drop(path.join(folder, 'all.zip'));
  await rows.nth(2).waitFor();
});
