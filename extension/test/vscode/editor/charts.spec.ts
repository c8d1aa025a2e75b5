// The sample chart and the sample overlay: an underline in the values, the previews, Apply, "Why?" and Delete.
import { clusterView } from '../../drive/cluster-page.ts';
import { takeScreenshots } from '../../drive/vscode-window.ts';
import {
  chooseInLensMenu,
  clickLens,
  clickText,
  codeLens,
  editorTab,
  giveAnswer,
  hoverText,
  openFile,
  statusItem,
  typeOver,
} from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

test('a wrong value of a chart is underlined, the preview follows it, and "Why?" leads from a failing pod to it; an overlay is applied', async ({
  vscode,
  page,
}) => {
  await openFile(page, 'greeter/values.yaml');
  const preview = editorTab(page, 'greeter (rendered)');
  await clickLens(page, 'Preview');
  await giveAnswer(page, 'only the defaults');
  await preview.waitFor();
  await typeOver(page, 'ClusterIP', 'type: Cluster');
  const underline = page.locator('.squiggly-error').first();
  await underline.waitFor();
  await takeScreenshots(vscode, '29-chart-error', () => hoverText(page, /^Cluster$/, 'cannot be'));
  await typeOver(page, 'Cluster', 'type: ClusterIP');
  await underline.waitFor({ state: 'detached' });
  await typeOver(page, '"1.27"', 'tag: none');
  await takeScreenshots(vscode, '30-chart-preview', () => hoverText(page, 'nginx:none', 'values.yaml, line 7'));
  await preview.click({ button: 'middle' });

  await clickText(page, 'greeting');
  await clickLens(page, 'Install release greeter');
  await codeLens(page, /Upgrade\srelease\sgreeter/)
    .first()
    .waitFor();
  await clusterView(page);
  await clickLens(page, 'Why?');
  await statusItem(page, 'Ln 7,').waitFor();
  await takeScreenshots(vscode, '31-chart-why');
  await chooseInLensMenu(page, 'Delete');
  await page.getByRole('button', { name: /^Delete \d Objects/ }).click();
  await codeLens(page, /not\sinstalled/).waitFor();
  await page.keyboard.press('Control+s');

  await openFile(page, 'prod/more-pods.yaml');
  await clickLens(page, 'Apply overlay prod');
  await codeLens(page, /2\/2\sobjects|(?<!of\s)2\sobjects\sin/)
    .first()
    .waitFor();
  await takeScreenshots(vscode, '32-overlay');
});
