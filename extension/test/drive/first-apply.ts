// Steps from an empty cluster view to the first Apply: a manifest with a misspelt field, its quick fix, and three ready pods.
import { clusterPage } from './cluster-page.ts';
import { clickLens, clickText, codeLens, hoverText, openFile, quickFix, runCommand, until } from './workbench-actions.ts';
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
    name: 'a misspelt field is underlined, and its hover shows the reason',
    async act(context) {
      const { page } = context;
      await openFile(page, 'deployment.yaml');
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
  {
    name: 'Apply starts a cluster if none is running, and the CodeLens shows 3/3 ready',
    async act(context) {
      const { page } = context;
      await clickLens(page, 'Apply', (timeout) =>
        codeLens(page, /the cluster is starting|looking|not in the cluster|ready|progress|\d\/3/i)
          .first()
          .waitFor({ timeout }),
      );
      const lens = codeLens(page, '3/3 ready');
      await until(
        '3/3 ready',
        () => lens.count(),
        (count) => count > 0,
      );
    },
  },
];
