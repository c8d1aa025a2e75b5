// Types wishes into VS Code's own palette, and writes a manifest with its commands.
import { expect } from '@playwright/test';
import { closeList, codeLens, findInPalette, giveAnswer, runCommand } from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

const WISHES = {
  describe: 'Describe',
  namespace: 'Use Namespace',
  rollback: 'Roll Back',
  'apply folder': 'Apply Folder',
  'delete pod': 'Delete Pod',
  'port-forward': 'Port Forward',
  'create cluster': 'Create Cluster from a Preset…',
};

test('a wish in the palette finds its command among the first three', async ({ page }) => {
  for (const [wish, title] of Object.entries(WISHES)) {
    const row = await findInPalette(page, `>${wish}`, `Kubelab: ${title}`);
    expect(Number(await row.getAttribute('data-index')), wish).toBeLessThan(3);
    await closeList(page);
  }
});

test('New Deployment opens a valid manifest, and Explain Field shows the hover of a line', async ({ page, shoot }) => {
  await runCommand(page, 'New Deployment', { prompt: 'What is its name?', text: 'bakery' });
  await codeLens(page, 'Apply').first().waitFor();
  await runCommand(page, 'Validate File');
  await page.locator('.notification-toast', { hasText: 'No problems found in Untitled-1' }).waitFor();
  await page.locator('.view-line', { hasText: 'replicas' }).click();
  await runCommand(page, 'Explain Field');
  await page.locator('.monaco-hover:visible', { hasText: 'replicas' }).waitFor();
  await shoot('explain-field');
});

test('Explain This File puts notes after the lines of a manifest', async ({ page, shoot }) => {
  await runCommand(page, 'New Deployment', { prompt: 'What is its name?', text: 'bakery' });
  await codeLens(page, 'Apply').first().waitFor();
  await page.getByRole('button', { name: 'Explain This File' }).click();
  // VS Code draws the text of a decoration with CSS.
  await page.waitForFunction(() =>
    [...document.querySelectorAll('.view-line span')].some((span) =>
      getComputedStyle(span, '::after').content.includes('names such as bakery-'),
    ),
  );
  await shoot('explain-file');
});

test('without a cluster, Describe offers to start one, and then asks for its object', async ({ page, shoot }) => {
  await runCommand(page, 'Describe');
  await page.getByRole('button', { name: 'Start Cluster' }).last().click();
  await giveAnswer(page, 'kube-root-ca.crt');
  await page.locator('.view-line', { hasText: 'kube-root-ca.crt' }).first().waitFor();
  await findInPalette(page, '>Kubelab', 'Kubelab: ');
  await shoot('palette');
  await closeList(page);
});
