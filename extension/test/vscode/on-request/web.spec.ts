// The long tests of VS Code for the web: six lessons, a drill, a session file, a chart, a rehearsal and an exam.
import {
  clickLens,
  codeLens,
  editorTab,
  giveAnswer,
  runCommand,
  typeOver,
  webview,
} from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';
import { applyVirtualFile, enterInPanel, reloadPassedLesson } from '../on-the-web.ts';
import { sitExam } from '../sit-exam.ts';
import { solve } from '../solving.ts';

test.use({ workspace: 'virtual' });

test('on the web, six lessons pass, and a reload keeps them', async ({ vscode }) => {
  for (const number of [1, 2, 3, 4, 5, 6]) await test.step(`lesson ${number}`, () => solve(vscode, 'lessons', number));
  await reloadPassedLesson(vscode, 6);
});

test('on the web, a drill passes', async ({ vscode }) => {
  await solve(vscode, 'drills', 1);
});

test('on the web, a session file brings a deleted Deployment back', async ({ vscode, page }) => {
  await applyVirtualFile(vscode);
  // A test cannot click in the dialogs of the operating system, so these two choose a file of the browser's own disk.
  await page.evaluate(async () => {
    const file = await (await navigator.storage.getDirectory()).getFileHandle('session.kubelab', { create: true });
    Object.assign(window, { showSaveFilePicker: async () => file, showOpenFilePicker: async () => [file] });
  });
  await runCommand(page, 'Kubelab: Save Session');
  await page.locator('.notifications-toasts').getByText('Saved session.kubelab').waitFor();
  await runCommand(page, 'Notifications: Clear All Notifications');
  await enterInPanel(page, 'kubectl delete deployment till');
  await codeLens(page, '2/2 ready').waitFor({ state: 'hidden' });
  await runCommand(page, 'Kubelab: Open a Session File');
  await codeLens(page, '2/2 ready').first().waitFor();
});

test('on the web, the samples of Helm and Kustomize work', async ({ page, shoot }) => {
  await test.step('on the web, the sample chart is rendered, checked and installed, and the sample overlay is applied', async () => {
    await runCommand(page, 'Kubelab: Open a Sample Chart');
    await clickLens(page, 'Preview');
    await giveAnswer(page, 'only the defaults');
    await editorTab(page, 'greeter (rendered)').waitFor();
    await typeOver(page, 'ClusterIP', 'type: Cluster');
    await page.locator('.squiggly-error').first().waitFor();
    await shoot('web-chart');
    await typeOver(page, 'Cluster', 'type: ClusterIP');
    await page.keyboard.press('Control+s');
    await editorTab(page, 'greeter (rendered)').click({ button: 'middle' });
    await clickLens(page, 'Install release greeter');
    await codeLens(page, /Upgrade\srelease/)
      .first()
      .waitFor();
    await runCommand(page, 'Kubelab: Open a Sample Overlay');
    await clickLens(page, 'Apply overlay prod');
    await codeLens(page, /2\/2\sobjects|(?<!of\s)2\sobjects\sin/)
      .first()
      .waitFor();
  });
  await test.step('on the web, a rehearsal reads an overlay with its base, and has findings', async () => {
    await runCommand(page, 'Kubelab: Rehearse');
    const report = await webview(page, '.rehearsal');
    await report.getByRole('heading', { level: 1, name: /\d finding/ }).waitFor({ timeout: 600_000 });
    await shoot('web-rehearsal');
  });
});

test('on the web, a candidate solves three tasks of a mock exam', async ({ vscode }) => {
  await sitExam(vscode, { exam: 'CKA', seed: 1, isWhole: false });
});
