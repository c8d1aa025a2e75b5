// Tests a folder that the user has not trusted: the editor checks manifests and the simulated cluster works, but the
// extension runs no other programs. As on a new desktop, files are not saved automatically.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';
import { desktopDefaults } from '../../../../scripts/lib/settings.mjs';
import {
  clickLens,
  clickText,
  closeList,
  codeLens,
  findInPalette,
  openFile,
  quickFix,
  runCommand,
  until,
} from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

test.use({ settings: desktopDefaults, workspace: 'untrusted samples' });

test.beforeEach(async ({ page }) => {
  await page.locator('.part.statusbar').getByText('Restricted Mode').first().waitFor();
});

test('a sample is repaired and applied', async ({ page, folder, shoot }) => {
  await test.step('in an untrusted folder, the editor underlines a misspelt field, and the quick fix corrects it', async () => {
    await openFile(page, 'deployment.yaml');
    await page.locator('.monaco-editor .squiggly-error').first().waitFor();
    await clickText(page, 'replcas');
    await quickFix(page, 'replicas');
    await page.locator('.monaco-editor .squiggly-error').first().waitFor({ state: 'hidden' });
  });
  await test.step('in an untrusted folder, Apply starts a cluster with the unsaved text, and pods ignore the images that the folder describes', async () => {
    // In a trusted folder, this file would remove the tag of nginx that the manifest uses.
    const images = path.join(folder, '.kubelab/images');
    mkdirSync(images, { recursive: true });
    writeFileSync(path.join(images, 'nginx.yaml'), 'image: nginx\ntags: { newest: [v9] }\n');
    await clickLens(page, 'Apply');
    await codeLens(page, /the cluster is starting|loading|not in the cluster|ready|\d\/3/i)
      .first()
      .waitFor();
    await codeLens(page, '3/3 ready').first().waitFor();
    expect(readFileSync(path.join(folder, 'deployment.yaml'), 'utf8')).toMatch(/replcas/);
    await shoot('20-restricted-dark');
    await runCommand(page, 'File: Save All Files');
    await page.locator('.tab.dirty').waitFor({ state: 'hidden' });
  });
  await test.step('in an untrusted folder, the command palette does not offer the terminal for kubectl', async () => {
    const rows = page.locator('.quick-input-list .monaco-list-row');
    await findInPalette(page, '>Kubelab: Open', 'Open Cluster View');
    await until(
      'a palette without the terminal',
      () => rows.filter({ hasText: 'Open a Terminal for Your Own kubectl' }).count(),
      (count) => count === 0,
    );
    await closeList(page);
  });
});
