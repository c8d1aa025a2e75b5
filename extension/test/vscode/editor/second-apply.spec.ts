// Daily work on one file: Fix All, a bad release, and its rollback from the card.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';
import { card, clusterPage } from '../../drive/cluster-page.ts';
import { runSample } from '../../drive/starting-states.ts';
import { clickLens, clickText, codeLens, openFile, quickFix, typeOver } from '../../drive/workbench-actions.ts';
import { deploymentText } from '../../manifests.ts';
import { test } from '../fixtures.ts';

test.beforeEach(async ({ page }) => {
  await runSample(page);
});

test('a file is repaired, applied, broken and rolled back', async ({ page, folder, shoot }) => {
  await test.step('Fix All corrects two misspelt fields, and keeps their values', async () => {
    const text = deploymentText('bakery', 2).replace('replicas', 'replcas').replace('image', 'imaeg');
    writeFileSync(path.join(folder, 'bakery.yaml'), text);
    await openFile(page, 'bakery.yaml');
    const underline = page.locator('.monaco-editor .squiggly-error').first();
    await underline.waitFor();
    await clickText(page, 'replcas');
    await quickFix(page, 'Fix all');
    await underline.waitFor({ state: 'hidden' });
    await clickLens(page, /^\s*Apply$/);
    await codeLens(page, '2/2 ready').waitFor();
  });
  await test.step('after an edit, the CodeLens has no ready mark, and the card names the effect of Apply', async () => {
    const readyMark = page.locator('.codelens-decoration .codicon-circle-filled');
    await readyMark.waitFor();
    await typeOver(page, 'nginx', 'image: nginx:none');
    await card(await clusterPage(page), 'will not start: no such tag').waitFor();
    await codeLens(page, /What\sif/).waitFor();
    expect(await readyMark.count()).toBe(0);
    await shoot('33-edited-dark');
  });
  await test.step('the card rolls a bad release back, and the CodeLens then says that the cluster has changed', async () => {
    await page.keyboard.press('Control+s');
    await clickLens(page, 'Apply');
    const repair = card(await clusterPage(page), 'bakery').getByRole('button', { name: 'Roll back' });
    await repair.click();
    await codeLens(page, /changed\sin\sthe\scluster/).waitFor();
    await repair.waitFor({ state: 'hidden' });
    await shoot('34-rolled-back-dark');
  });
});
