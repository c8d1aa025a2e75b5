// Tests how the lines of a manifest and the picture lead to each other, in Chromium.
import { expect } from '@playwright/test';
import { axeFindings } from '../../test/drive/lesson.ts';
import type { PageTab } from '../../test/web-app/driver.ts';
import { ready } from '../../test/web-app/file-steps.ts';
import { test } from '../../test/web-app/page-tests.ts';

async function expectAccessible({ page, cluster }: PageTab, name: string): Promise<void> {
  const view = await (await cluster.owner().elementHandle())?.contentFrame();
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await view?.waitForFunction((scheme) => document.body.classList.contains(`vscode-${scheme}`), colorScheme);
    for (const frame of [page.mainFrame(), view]) expect.soft(frame && (await axeFindings(frame))).toEqual([]);
    if (process.env['KUBELAB_SCREENSHOTS'] !== undefined)
      await page.screenshot({ path: `out/screenshots/lines/${name}-${colorScheme}.png` });
  }
}

test('the card explains the line under the cursor, and leads to the replay that marks it', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground', { viewport: { width: 1366, height: 768 } }));
  const card = tab.cluster.locator('kl-card');
  const line = (text: string) => tab.editor.locator('.cm-line', { hasText: text });
  await tab.editor.getByRole('button', { name: /^Apply File/ }).click();
  await tab.editor.getByText('3/3 ready').waitFor();
  await tab.cluster.locator('body').press('Escape');
  await tab.cluster.getByRole('tab', { name: 'Application' }).click();

  await line('app: web').last().click();
  await expect(card).toContainText('Right now it has 3 pods behind it.');
  await expect(card).toContainText(/Must match\s*the label in Deployment web, line\s14/);
  await expect(tab.editor).toBeFocused();
  await expect(tab.cluster.locator('[data-part="lit"] rect')).not.toHaveCount(0);
  await card.getByRole('button', { name: 'Watch It Happen' }).waitFor();
  await expectAccessible(tab, 'line');

  await card.getByRole('link', { name: 'EndpointSlice controller' }).press('Enter');
  await expect(tab.cluster.getByRole('tab', { name: 'Architecture' })).toHaveAttribute('aria-selected', 'true');

  await line('replicas: 3').click();
  await expect(card).toContainText('keeps 3 pods running');
  await card.getByRole('button', { name: 'Watch It Happen' }).click();
  await tab.editor.getByText('The Deployment controller acts on these lines.').waitFor();
  await card.getByRole('link', { name: /^line\s7$/ }).waitFor();
  await expectAccessible(tab, 'replay');

  // A replay that the user has opened stays.
  await line('image:').click();
  await card.getByRole('button', { name: 'Explain' }).press('ArrowRight');
  await tab.editor.getByText('The ReplicaSet controller acts on these lines.').waitFor();
  expect(tab.errors).toEqual([]);
});
