// Tests Get Started in the web app, with a reload.
import { expect } from '@playwright/test';
import { axeFindings } from '../test/drive/lesson.ts';
import { test } from '../test/web-app/page-tests.ts';

test('the main buttons lead to the course, beside the manifest and the picture', async ({ openPage }) => {
  const tab = await openPage('#/start');
  const { page } = tab;
  const guide = page.frameLocator('iframe[data-view="kubelab.tour"]');
  let shots = 0;
  const press = async (...labels: readonly string[]): Promise<void> => {
    for (const hasText of labels) {
      const button = guide.locator('button.main', { hasText });
      for (const part of [button, tab.editor, tab.cluster.locator('.time-bar')]) await part.waitFor();
      if (process.env['KUBELAB_SCREENSHOTS'] !== undefined)
        await page.screenshot({ path: `out/screenshots/tour/${10 + shots++}.png` });
      await button.click();
    }
  };
  await press('Apply the Sample', 'Next Step', 'Explain a Line for Me');
  await tab.cluster.getByText('keeps 3 pods running').first().waitFor();
  await tab.editor.getByText('Keep 3 pods running.').waitFor();
  await press('Next Step', 'Play the Replay', 'Next Step', 'Open the Page');
  await page.frameLocator('iframe[data-view="kubelab.app"]').getByRole('button', { name: 'answered by web' }).waitFor();
  await press('Next Step', 'Make a Typo', 'Show the Quick Fix');
  await page.getByRole('option', { name: 'replicas' }).first().click();
  await press('Next Step', 'Change the Number for Me');
  await tab.cluster.locator('.card', { hasText: 'Apply will add 2 pods to web' }).waitFor();
  await press('Apply the Change', 'Next Step', 'Look Inside a Pod');
  await tab.cluster.locator('.box-part').first().waitFor();
  await press('Next Step', 'Run kubectl get pods');
  await page.locator('.xterm-rows').getByText('Running').first().waitFor();
  await press('Next Step', 'Switch a Node Off', 'Jump Six Minutes Ahead', 'Switch the Node On', 'Next Step');
  await guide.getByText('Step 10 of 10').waitFor();
  const frame = await (await guide.owner().elementHandle())?.contentFrame();
  expect(frame && (await axeFindings(frame))).toEqual([]);
  await page.reload();
  await press('Open the Course');
  await tab.home.locator('main .button').first().waitFor();
  expect(tab.errors).toEqual([]);
});
