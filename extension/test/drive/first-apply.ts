// Steps with the two samples: from an empty cluster view to a running application, and a misspelt field with its quick fix.
import { clusterPage } from './cluster-page.ts';
import { clickLens, clickText, codeLens, editorTab, hoverText, quickFix, runCommand, until } from './workbench-actions.ts';
import { type Step, takeScreenshots } from './step.ts';

export const firstApply: readonly Step[] = [
  {
    name: 'the cluster view offers to start a cluster if none is running',
    async act(context) {
      await runCommand(context.page, 'Open Cluster View');
      const frame = await clusterPage(context.page);
      await frame.getByRole('button', { name: /start/i }).first().waitFor();
      await takeScreenshots(context, '01-empty');
      await runCommand(context.page, 'View: Close All Editors');
    },
  },
  {
    name: 'the first CodeLens of the sample starts a cluster and applies the whole file: 3/3 pods are ready, and the Service has an address',
    async act({ page }) {
      await runCommand(page, 'Open a Sample Manifest');
      await editorTab(page, 'first-app.yaml').waitFor();
      await until(
        'the first CodeLens',
        () => codeLens(page, 'Apply').first().innerText(),
        (text) => /Apply\sall\s2\sobjects/.test(text),
      );
      await clickLens(page, 'Apply all 2 objects', (timeout) =>
        codeLens(page, /the cluster is starting|looking|not in the cluster|ready|progress|\d\/3/i)
          .first()
          .waitFor({ timeout }),
      );
      await codeLens(page, '3/3 ready').first().waitFor();
      await codeLens(page, 'From this computer').first().waitFor();
      await (await clusterPage(page)).getByText('apply first-app.yaml').first().waitFor();
    },
  },
];

export const sampleWithTypo: readonly Step[] = [
  {
    name: 'the second sample has a misspelt field, which is underlined, and its hover shows the reason',
    async act(context) {
      const { page } = context;
      await runCommand(page, 'Open a Sample with a Typo');
      await editorTab(page, 'deployment.yaml').waitFor();
      await page.locator('.monaco-editor .squiggly-error').first().waitFor();
      await takeScreenshots(context, '02-diagnostic', () => hoverText(page, 'replcas', 'unknown field'));
    },
  },
  {
    name: 'the quick fix corrects the misspelt field',
    async act({ page }) {
      await clickText(page, 'replcas');
      await quickFix(page, 'replicas', (timeout) =>
        page.locator('.monaco-editor .squiggly-error').first().waitFor({ state: 'hidden', timeout }),
      );
      await page.keyboard.press('Control+s');
    },
  },
];
