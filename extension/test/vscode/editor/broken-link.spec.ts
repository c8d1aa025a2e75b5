// A Service whose selector has a typo, beside an image that the simulation does not know.
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { clusterPage } from '../../drive/cluster-page.ts';
import { runSample } from '../../drive/starting-states.ts';
import { takeScreenshots } from '../../drive/vscode-window.ts';
import {
  clickLens,
  codeLens,
  expandRow,
  openFile,
  openSideBar,
  runCommand,
  treeRow,
  typeOver,
} from '../../drive/workbench-actions.ts';
import { deploymentText, together } from '../../manifests.ts';
import { test } from '../fixtures.ts';

const service =
  'apiVersion: v1\nkind: Service\nmetadata:\n  name: cart\nspec:\n  ports: [{ port: 80 }]\n  selector:\n    app: crat\n';

test.beforeEach(async ({ page }) => {
  await runSample(page);
});

test('a broken Service is a problem in the view, the tree, the CodeLens and the list until it is repaired; an unknown image is assumed', async ({
  vscode,
  page,
  folder,
}) => {
  const apply = async (lens: string | RegExp): Promise<void> => {
    await clickLens(page, 'Apply File');
    await codeLens(page, lens).first().waitFor();
  };
  await writeFile(path.join(folder, 'cart.yaml'), together(service, deploymentText('cart', 1, 'example/cart:1')));
  await openFile(page, 'cart.yaml');
  await apply(/has\sno\sendpoints/);
  const answer = (await clusterPage(page)).locator('kl-card');
  await answer.getByText('there is app=cart').first().waitFor();
  await openSideBar(page, 'Kubelab');
  await expandRow(page, 'default');
  await treeRow(page, /default.*1 problem/).waitFor();
  await codeLens(page, /≈\s1\/1\sready/).waitFor();
  await runCommand(page, 'Problems: Focus on Problems View');
  const listed = page.locator('.markers-panel .monaco-list-row').filter({ hasText: 'there is app=cart' });
  await listed.first().waitFor();
  await takeScreenshots(vscode, '25-broken-link');
  await typeOver(page, 'crat', 'app: cart');
  await page.keyboard.press('Control+s');
  await answer.getByText('It then selects 1 pod.').waitFor();
  await apply(/≈\s[\d.]+:80/);
  await listed.first().waitFor({ state: 'hidden' });
  await treeRow(page, /1 problem/)
    .first()
    .waitFor({ state: 'hidden' });
  await answer.locator('.card-sign [aria-label=assumed]').waitFor();
  await takeScreenshots(vscode, '26-assumed');
});
