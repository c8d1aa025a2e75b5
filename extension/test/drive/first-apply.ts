// Steps with the two samples: from an empty cluster view to a running application, and a misspelt field with its quick
// fix.
import assert from 'node:assert/strict';
import { card, clusterView, currentStep, pastBar, readyPods } from './cluster-page.ts';
import { untilDrawn } from './drawn.ts';
import {
  clickLens,
  clickText,
  codeLens,
  editorTab,
  hoverText,
  quickFix,
  runCommand,
  until,
} from './workbench-actions.ts';
import { type Step, takeScreenshots } from './step.ts';

export const firstApply: readonly Step[] = [
  {
    name: 'without a cluster, the cluster view offers to apply the open folder',
    async act(context) {
      await runCommand(context.page, 'Open Cluster View');
      const frame = await clusterView(context.page);
      await frame.getByRole('button', { name: 'Apply Folder' }).waitFor();
      await takeScreenshots(context, '01-empty');
      await runCommand(context.page, 'View: Close All Editors');
    },
  },
  {
    name: 'the first Apply starts a cluster and plays its eleven steps in the Architecture tab, until a click ends the replay',
    async act({ page, shoot }) {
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
      assert.equal(await pastBar(frame).count(), 0, 'the replay goes on after a click');
    },
  },
  {
    name: 'the first CodeLens has applied the whole file: 3/3 pods are ready, and the Service has an address',
    async act(context) {
      const { page } = context;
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
      await takeScreenshots(context, '04-applied');
    },
  },
];

export const sampleWithTypo: readonly Step[] = [
  {
    name: 'another sample has a misspelt field, which is underlined, and its hover shows the reason',
    async act(context) {
      const { page } = context;
      await runCommand(page, 'Open a Sample with a Typo');
      await editorTab(page, 'deployment.yaml').waitFor();
      await page.locator('.monaco-editor .squiggly-error').first().waitFor();
      await takeScreenshots(context, '02-diagnostic', () => hoverText(page, 'replcas', 'has no'));
    },
  },
  {
    name: 'the quick fix corrects the misspelt field',
    async act({ page }) {
      await clickText(page, 'replcas');
      await quickFix(page, 'replicas');
      await page.locator('.monaco-editor .squiggly-error').first().waitFor({ state: 'hidden' });
      await page.keyboard.press('Control+s');
    },
  },
];
