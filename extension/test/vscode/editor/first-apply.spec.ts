// The two samples: from an empty cluster view to a running application, and a misspelt field with its quick fix.
import { expect } from '@playwright/test';
import { card, clusterView, currentStep, pastBar, readyPods } from '../../drive/cluster-page.ts';
import { untilDrawn } from '../../drive/drawn.ts';
import { takeScreenshots } from '../../drive/vscode-window.ts';
import {
  clickLens,
  clickText,
  codeLens,
  editorTab,
  expandRow,
  hoverText,
  openSideBar,
  quickFix,
  runCommand,
  treeRows,
  until,
} from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

test('without a cluster, the cluster view offers to apply the open folder', async ({ vscode, page }) => {
  await runCommand(page, 'Open Cluster View');
  const frame = await clusterView(page);
  await frame.getByRole('button', { name: 'Apply Folder' }).waitFor();
  await takeScreenshots(vscode, '01-empty');
});

test('the first Apply leads from the sample to a running application', async ({ vscode, page, shoot }) => {
  await test.step('the first Apply starts a cluster and plays its eleven steps in the Architecture tab, until a click ends the replay', async () => {
    await runCommand(page, 'Open a Sample Manifest');
    await editorTab(page, 'first-app.yaml').waitFor();
    await until(
      'the first CodeLens',
      () => codeLens(page, 'Apply').first().innerText(),
      (text) => /Apply\sFile\s\(2\sobjects\)/.test(text),
    );
    await clickLens(page, 'Apply File (2 objects)');
    await editorTab(page, 'Cluster view').waitFor();
    const frame = await clusterView(page);
    await frame.locator('.step-track[data-steps="11"]').waitFor();
    await frame.locator('.trail', { hasText: /Architecture\s*apply first-app.yaml/ }).waitFor();
    await until(
      'the second step',
      () => currentStep(frame),
      (step) => step > 1,
    );
    await shoot('03-first-replay-dark');
    await frame.locator('.card-sentence').click();
    await untilDrawn(page);
    expect(await pastBar(frame).count(), 'the replay goes on after a click').toBe(0);
  });
  await test.step('the first CodeLens has applied the whole file: 3/3 pods are ready, and the Service has an address', async () => {
    await codeLens(page, '3/3 ready').first().waitFor();
    await clickText(page, 'Three');
    await page.keyboard.press('Control+End');
    await codeLens(page, /198\.51\.100\.\d+:80/)
      .first()
      .waitFor();
    await page.keyboard.press('Control+Home');
    const frame = await clusterView(page);
    await readyPods(frame, 'web', 3);
    await card(frame, 'web is ready').waitFor();
    await takeScreenshots(vscode, '04-applied');
  });
  await test.step('the tree shows 3/3 ready pods after Apply, without a refresh', async () => {
    await openSideBar(page, 'Kubelab');
    await expandRow(page, 'default');
    await until(
      '3/3 in the tree',
      () => treeRows(page),
      (rows) => rows.some((row) => row.includes('web') && row.includes('3/3')),
    );
  });
});

test('the sample with a typo is explained and repaired', async ({ vscode, page, shoot }) => {
  await test.step('another sample has a misspelt field, which is underlined, and its hover shows the reason', async () => {
    await runCommand(page, 'Open a Sample with a Typo');
    await editorTab(page, 'deployment.yaml').waitFor();
    await page.locator('.monaco-editor .squiggly-error').first().waitFor();
    await takeScreenshots(vscode, '02-diagnostic', () => hoverText(page, 'replcas', 'has no'));
  });
  await test.step('the quick fix corrects the misspelt field', async () => {
    await clickText(page, 'replcas');
    await quickFix(page, 'replicas');
    await page.locator('.monaco-editor .squiggly-error').first().waitFor({ state: 'hidden' });
    await page.keyboard.press('Control+s');
  });
  await test.step('a hover over a field shows its description from the API', async () => {
    await hoverText(page, 'replicas', 'Number of desired pods');
    await shoot('13-hover-dark');
  });
});
