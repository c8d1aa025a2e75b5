// Applies a beginner's folder from the welcome view, fixes its mistake on the card, opens its address, and reloads the
// window.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, type Page } from '@playwright/test';
import { card, clusterView } from '../../drive/cluster-page.ts';
import { openFile, openSideBar, reload, runCommand, until } from '../../drive/workbench-actions.ts';
import { deploymentText, serviceText, together } from '../../manifests.ts';
import { test } from '../fixtures.ts';

const manifests = together(
  deploymentText('kiosk', 2, 'acme/kiosk:1', '          ports: [{ containerPort: 3000 }]\n'),
  serviceText('kiosk', 'NodePort', '[{ port: 80, targetPort: 3000, nodePort: 30080 }]', 'kisok'),
);

/** The view loads again when a file opens in its column, so each look must find its frame anew. */
async function shown(page: Page, words: string) {
  const look = async () => card(await clusterView(page), words).count();
  await until(`“${words}” on the card`, () => look().catch(() => 0), Boolean);
  return card(await clusterView(page), words);
}

test.use({ workspace: 'empty' });

test('a beginner’s folder is applied and repaired', async ({ page, folder, shoot }) => {
  await test.step('two clicks lead from a folder to its mistake, which Problems lists once although its file is closed', async () => {
    mkdirSync(path.join(folder, 'k8s'));
    writeFileSync(path.join(folder, 'k8s/kiosk.yaml'), manifests);
    await openSideBar(page, 'Kubelab');
    await page.locator('.welcome-view').getByRole('button', { name: 'Apply Folder' }).click();
    await shown(page, 'Service kiosk has no endpoints');
    await page.locator('.statusbar-item[id="status.problems"] [aria-label*="Errors: 1"]').waitFor();
    expect(await page.locator('.notification-toast').count()).toBe(0);
    await shoot('folder-mistake');
  });
  await test.step('Fix and apply saves the repaired file, and Open shows the route of an image that cannot run', async () => {
    await (await shown(page, 'no endpoints')).getByRole('button', { name: 'Fix and apply' }).click();
    await (await shown(page, 'We found no mistakes')).getByRole('button', { name: 'Open', exact: true }).click();
    expect(readFileSync(path.join(folder, 'k8s/kiosk.yaml'), 'utf8')).toBe(manifests.replace('kisok', 'kiosk'));
    await shown(page, 'from NodePort 30080 to port 3000');
    await shoot('folder-known');
    await (await clusterView(page)).getByRole('button', { name: 'Back', exact: true }).click();
    await shown(page, 'We found no mistakes');
  });
  await test.step('the result survives a reload, and notices an edit', async () => {
    await reload(page);
    await runCommand(page, 'Open Cluster View');
    await shown(page, 'We found no mistakes');
    await openFile(page, 'k8s/kiosk.yaml');
    await page.keyboard.type(' ');
    await shown(page, 'Your files have changed');
  });
});
