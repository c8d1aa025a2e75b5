// Applies a folder in the web app: its mistake and the fix, the route behind Open, and the result after a reload.
import { expect } from '@playwright/test';
import { deploymentText, serviceText, together } from '../test/manifests.ts';
import { openText, ready, runCommand } from '../test/web-app/file-steps.ts';
import { test } from '../test/web-app/page-tests.ts';

const manifests = together(
  deploymentText('kiosk', 1, 'acme/kiosk:1', '          ports: [{ containerPort: 3000 }]\n'),
  serviceText('kiosk', 'LoadBalancer', '[{ port: 80, targetPort: 3000 }]', 'kisok'),
);

test('Apply Folder ends on a mistake whose fix leads to the known route, and the result survives a reload', async ({
  openPage,
}) => {
  const tab = await ready(openPage('#/playground'));
  const card = (text: string | RegExp) => tab.cluster.locator('.card.report').filter({ hasText: text });
  const press = (name: string) => tab.cluster.getByRole('button', { name, exact: true }).click();
  await openText(tab, 'kiosk.yaml', manifests);
  await runCommand(tab, 'Apply Folder');
  await card('Service kiosk has no endpoints').waitFor();
  await press('Fix and apply');
  await card('We found no mistakes').waitFor();
  expect(await tab.editorText()).not.toContain('kisok');
  await tab.cluster
    .getByRole('button', { name: /^Service kiosk \(|^Open$/ })
    .last()
    .click();
  await card('Your request got through to a pod of kiosk, on port 3000.').getByText('kiosk.yaml:18').waitFor();
  await press('Back');
  await tab.editor.press('ControlOrMeta+z');
  await tab.cluster.locator('kl-card').getByText('will have no endpoints').waitFor();
  expect(await tab.editorText()).toContain('kisok');
  await runCommand(tab, 'Apply Folder');
  await card('Service kiosk has no endpoints').waitFor();
  await tab.type('sleep 5; echo is-$?');
  await tab.untilTerminalShows('is-0');
  await tab.page.reload();
  await card('Service kiosk has no endpoints')
    .or(tab.cluster.getByRole('button', { name: /^Result of / }))
    .waitFor();
  expect(tab.errors).toEqual([]);
});
