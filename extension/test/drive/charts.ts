// A step with the sample chart and the sample overlay: an underline in the values, the previews, Apply, "Why?" and
// Delete.
import { clusterView } from './cluster-page.ts';
import { type Step, takeScreenshots } from './step.ts';
import {
  giveAnswer,
  chooseInLensMenu,
  clickLens,
  clickText,
  codeLens,
  editorTab,
  hoverText,
  openFile,
  runCommand,
  statusItem,
  typeOver,
} from './workbench-actions.ts';

export const charts: readonly Step[] = [
  {
    name: 'a wrong value of a chart is underlined, the preview follows it, and "Why?" leads from a failing pod to it; an overlay is applied',
    async act(context) {
      const { page } = context;
      await runCommand(page, 'View: Close All Editors');
      await openFile(page, 'greeter/values.yaml');
      const preview = editorTab(page, 'greeter (rendered)');
      await clickLens(page, 'Preview');
      await giveAnswer(page, 'only the defaults');
      await preview.waitFor();
      await typeOver(page, 'ClusterIP', 'type: Cluster');
      const underline = page.locator('.squiggly-error').first();
      await underline.waitFor();
      await takeScreenshots(context, '29-chart-error', () => hoverText(page, /^Cluster$/, 'cannot be'));
      await typeOver(page, 'Cluster', 'type: ClusterIP');
      await underline.waitFor({ state: 'detached' });
      await typeOver(page, '"1.27"', 'tag: none');
      await takeScreenshots(context, '30-chart-preview', () => hoverText(page, 'nginx:none', 'values.yaml, line 7'));
      await preview.click({ button: 'middle' });

      await clickText(page, 'greeting');
      await clickLens(page, 'Install release greeter');
      await codeLens(page, /Upgrade\srelease\sgreeter/)
        .first()
        .waitFor();
      await clusterView(page);
      await clickLens(page, 'Why?');
      await statusItem(page, 'Ln 7,').waitFor();
      await takeScreenshots(context, '31-chart-why');
      await chooseInLensMenu(page, 'Delete');
      await page.getByRole('button', { name: /^Delete \d Objects/ }).click();
      await codeLens(page, /not\sinstalled/).waitFor();
      await page.keyboard.press('Control+s');

      await openFile(page, 'prod/more-pods.yaml');
      await clickLens(page, 'Apply overlay prod');
      await codeLens(page, /2\/2\sobjects|(?<!of\s)2\sobjects\sin/)
        .first()
        .waitFor();
      await takeScreenshots(context, '32-overlay');
    },
  },
];
