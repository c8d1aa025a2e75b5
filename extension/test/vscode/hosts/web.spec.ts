// Uses the extension in VS Code for the web, without a server: a lesson, a reload, a virtual workspace and a page.
import { expect } from '@playwright/test';
import { closeList, findInPalette } from '../../drive/workbench-actions.ts';
import { declineDownload } from '../download-question.ts';
import { test } from '../fixtures.ts';
import { useIngressPage } from '../ingress-page.ts';
import { applyVirtualFile, reloadPassedLesson } from '../on-the-web.ts';
import { solve } from '../solving.ts';

test.use({ workspace: 'virtual' });

test('on the web, a lesson passes with its solutions', async ({ vscode, page }) => {
  await solve(vscode, 'lessons', 3);
  await test.step('on the web, the extension and the cluster run in web workers, and the palette offers no real port', async () => {
    const names = await Promise.all(
      page.workers().map((worker) => worker.evaluate<string>('self.name').catch(() => '')),
    );
    for (const name of [/ExtensionHostWorker/, /The cluster/]) expect(names.join()).toMatch(name);
    await page.locator('.editor-group-container .xterm').click();
    await findInPalette(page, '>Kubelab: Open', 'Open Cluster View');
    const list = page.locator('.quick-input-list');
    expect(await list.innerText()).not.toMatch(/Your Own kubectl|in Browser/);
    await closeList(page);
  });
  await test.step('on the web, a reload keeps the cluster, the files of the lesson and the progress', async () => {
    await reloadPassedLesson(vscode, 1);
  });
});

test('on the web, the terminal works on a virtual workspace', async ({ vscode }) => {
  await test.step('on the web, the terminal writes a file of a virtual workspace, which is checked and applied', async () => {
    await applyVirtualFile(vscode);
  });
  await test.step('a download shows its address first, and Enter declines it', async () => {
    await declineDownload(vscode, 'Trust and Download');
  });
});

test('on the web, Open My App shows the page of an Ingress rule without its script, sends its form, and leads to its path', async ({
  vscode,
}) => {
  await useIngressPage(vscode, { hasPorts: false });
});
