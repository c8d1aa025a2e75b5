// Clicks through a What if in the web app, up to the edit of the file and its undo.
import { expect } from '@playwright/test';
import { chooseAction } from '../../test/drive/cluster-page.ts';
import { test } from '../../test/web-app/page-tests.ts';
import { PLAYGROUND, run, startSample } from '../../test/web-app/pictures/scene.ts';
import { askAboutRollout } from '../../test/web-app/what-if-steps.ts';

test('Write to the file makes one edit that keeps comments, applies nothing, and can be undone', async ({
  openPage,
}) => {
  const tab = await openPage(PLAYGROUND);
  await startSample(tab);
  const before = await tab.copyText();
  await askAboutRollout(tab, 'preStop');
  await chooseAction(tab.cluster, 'Write to first-app.yaml');
  await tab.cluster.getByText('Written to first-app.yaml, but not applied.').waitFor();
  const hook = / +lifecycle:\n +preStop:\n +sleep:\n +seconds: 5\n/;
  const after = await tab.copyText();
  expect([hook.test(after), after.replace(hook, '')]).toEqual([true, before]);
  await run(tab, 'echo hooks=$(kubectl get deployment web -o yaml | grep -c preStop)');
  await tab.untilTerminalShows('hooks=0');
  await tab.editor.press('ControlOrMeta+z');
  expect(await tab.copyText()).toBe(before);
  expect(tab.errors).toEqual([]);
});

test("the lens tries an edited file without applying it, and a problem's card tries its repair", async ({
  openPage,
}) => {
  const tab = await openPage(PLAYGROUND);
  await startSample(tab);
  const text = await tab.copyText();
  const mistyped = text.replace(/nginx:1\.\d+/, 'nginx:1.277');
  await tab.replaceText(text.replace(/nginx:1\.\d+/, 'nginx:1.26'));
  await tab.page.getByRole('button', { name: 'What if?' }).first().click();
  await tab.cluster.getByText('nginx:1.26').first().waitFor();
  await run(tab, 'echo edits=$(kubectl get deployment web -o yaml | grep -c nginx:1.26)');
  await tab.untilTerminalShows('edits=0');

  await tab.cluster.getByRole('button', { name: 'To now' }).click();
  await tab.replaceText(mistyped);
  await tab.apply();
  await tab.cluster.getByRole('button', { name: 'To now' }).click({ force: true });
  await tab.cluster.locator('.card.bad').waitFor();
  await chooseAction(tab.cluster, 'What if?');
  await chooseAction(tab.cluster, 'Write to first-app.yaml');
  await tab.cluster.getByText('Written to first-app.yaml, but not applied.').waitFor();
  expect(await tab.copyText()).toBe(mistyped.replace('nginx:1.277', 'nginx:1.27'));
  expect(tab.errors).toEqual([]);
});
