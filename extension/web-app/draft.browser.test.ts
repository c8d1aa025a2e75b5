// Tests the draft of the user's edits in Chromium: from the first screen of the playground to Apply on the card.
import { expect } from '@playwright/test';
import { showTab } from '../test/drive/cluster-page.ts';
import { button } from '../test/web-app/file-steps.ts';
import { test } from '../test/web-app/page-tests.ts';
import { auditState } from '../test/web-app/window.ts';

test('the playground opens on its draft, an edit is drawn over the cluster, and the card applies it', async ({
  openPage,
}) => {
  const tab = await openPage('#/playground');
  const { cluster, page } = tab;
  await page.setViewportSize({ width: 1366, height: 768 });
  const card = (text: string) => cluster.locator('.card', { hasText: text });
  const apply = cluster.getByRole('button', { name: 'Apply', exact: true });
  const web = cluster.locator('g[data-part][data-object="deployments/default/web"]');
  const chip = cluster.locator('.clock-chip');
  await card('Apply will create Deployment web').waitFor();
  await expect(web).toHaveAttribute('aria-label', /not applied yet/);
  await auditState(tab, 'draft/new');
  const sample = await tab.copyText();
  await apply.click();
  await button(tab, '3/3 ready').waitFor();
  await showTab(cluster.locator('kl-cluster-view'), 'Application');
  await expect(chip).toHaveText('Now');

  await tab.replaceText(sample.replace('replicas: 3', 'replicas: 4'));
  await card('Apply will add 1 pod to web.').waitFor();
  const box = await web.boundingBox();
  await tab.replaceText(sample.replace('replicas: 3', 'replicas: 5').replace('nginx:1.27', 'nginx:1.28'));
  await card('Apply will replace the 3 pods of web, a few at a time, and add 2 more.').waitFor();
  await expect(chip).toHaveText('Now + your edits');
  await expect(web).toContainText('nginx:1.27 → 1.28');
  expect(await web.boundingBox()).toEqual(box);
  await auditState(tab, 'draft/edited');

  await tab.replaceText(sample.replace('replicas: 3', 'replicas: 2').replace(/app: web(?![^]*app: web)/, 'app: wbe'));
  await card('After Apply, Service web will have no endpoints').waitFor();
  await auditState(tab, 'draft/broken');
  await cluster.locator('.main-button', { hasText: 'Fix line' }).click();
  await card('Apply will remove 1 pod from web.').waitFor();

  await page.reload();
  await card('Apply will remove 1 pod from web.').waitFor();
  await apply.press('Enter');
  await expect(web).toContainText('2/2');
  await expect(chip).toHaveText('Now');
});
