// Tests the work after the first Apply in Chromium: lenses, repairs, events, and a link to an open box.
import { expect } from '@playwright/test';
import { serveSite } from '../../scripts/lib/local-site.mjs';
import { axeFindings } from '../test/drive/lesson.ts';
import type { PageTab } from '../test/web-app/driver.ts';
import { answer, button, message, ready, runCommand, shareCluster } from '../test/web-app/file-steps.ts';
import { onTestFinished, test } from '../test/web-app/page-tests.ts';
import { chooseTheme, LESSON_1, untilAddress } from '../test/web-app/window.ts';
import { embedSnippet } from './embed/embedded.ts';

/** With KUBELAB_SCREENSHOTS=yes, it saves the state in both themes. */
async function shoot(tab: PageTab, name: string): Promise<void> {
  if (process.env['KUBELAB_SCREENSHOTS'] === undefined) return;
  for (const theme of ['dark', 'light'] as const) {
    await chooseTheme(tab, theme);
    await tab.page.screenshot({ path: `out/screenshots/daily-work/${name}-${theme}.png` });
  }
}

test('after a lesson, an edit shows its effect, each mistake has a way on, and a reload keeps the work', async ({
  openPage,
}) => {
  const tab = await openPage(LESSON_1);
  await tab.untilTerminalShows('what-a-cluster-is $');
  await shoot(tab, 'lesson');
  await tab.press('Leave');
  await untilAddress(tab, '#/playground');
  await tab.untilTerminalShows('workspace $');
  const sample = await tab.copyText();
  await tab.apply();
  await button(tab, '3/3 ready').waitFor();

  const edited = sample.replace('nginx:1.27', 'nginx:9.99');
  await tab.replaceText(edited.replace('replicas', 'replcas').replace('containerPort', 'containerport'));
  await button(tab, /^Show \d problems/).click();
  await tab.apply();
  await tab.cluster.locator('.card').getByText('Apply failed for').waitFor();
  await shoot(tab, 'rejected');
  await button(tab, 'Fix all auto-fixable problems').click();
  await tab.cluster.locator('.card', { hasText: 'will not start: no such tag' }).waitFor();
  // There was a message too, if the replay of the first Apply had not ended.
  expect(await message(tab, 'replcas').count()).toBe(0);
  expect(await tab.copyText()).toBe(edited);

  await tab.editor.press('ControlOrMeta+Home');
  await button(tab, 'What if?').waitFor();
  const marked = tab.editor.locator('.cm-line[style*=charts-blue]');
  expect(await marked.allTextContents()).toEqual(['          image: nginx:9.99']);
  expect(await axeFindings(tab.page.mainFrame())).toEqual([]);
  await shoot(tab, 'edited');
  await tab.editor.getByRole('button', { name: 'More…' }).first().click();
  await answer(tab, 'Diff');
  const removed = tab.editor.locator('del', { hasText: 'image: nginx:1.27' });
  await expect
    .poll(() => removed.evaluate((line) => line.getBoundingClientRect().bottom - innerHeight))
    .toBeLessThan(0);
  await shoot(tab, 'diff');
  await tab.openFile('first-app.yaml');
  await tab.apply();
  await marked.waitFor({ state: 'detached' });

  await runCommand(tab, 'Show Events');
  const failed = tab.page
    .frameLocator('iframe[title=Events]')
    .getByRole('row', { name: 'Failed to pull image' })
    .first();
  await failed.waitFor();
  await shoot(tab, 'events');
  await failed.getByRole('button').click();
  await tab.cluster.getByRole('button', { name: 'Clear selection' }).click();
  const repair = tab.cluster.getByRole('button', { name: 'Roll back to revision 1' });
  await repair.click();
  await tab.openFile('first-app.yaml');
  await button(tab, 'changed in the cluster').waitFor();
  await marked.waitFor();
  await shoot(tab, 'repaired');

  await tab.page.reload();
  await button(tab, 'changed in the cluster').waitFor();
  expect(await tab.copyText()).toBe(edited);
  expect(tab.errors).toEqual([]);
});

test('a shared and an embedded link open at their box and moment', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground'));
  await tab.type('k run web --image=nginx:1.27; k wait --for=condition=Ready pod/web');
  await tab.untilTerminalShows('condition met');
  await tab.cluster.locator('.in-picture svg [data-object="pods/default/web"]').first().press('Enter');
  await tab.page.keyboard.press('o');
  const partsIn = (view: PageTab['cluster']) =>
    view.locator('.box-part').evaluateAll((all) => all.map((part) => part.ariaLabel));
  await tab.cluster.locator('.box-part').first().waitFor();
  const rail = tab.cluster.getByRole('slider', { name: 'Time' });
  await rail.press('ArrowLeft');
  await tab.cluster.locator('.clock-chip.replay').waitFor();
  await rail.press('ArrowLeft');
  await tab.cluster.getByRole('img', { name: /^Pod web.* ContainerCreating/ }).waitFor();
  const shared = await partsIn(tab.cluster);
  await shareCluster(tab);
  const link = await tab.page.getByRole('textbox', { name: 'The link' }).inputValue();
  await tab.page.keyboard.press('Escape');
  await tab.page.goto(link);
  await button(tab, 'Open Link').click();
  await message(tab, 'exactly as it was shared').waitFor();
  await tab.cluster.locator('.panel:has(.box-lanes) .clock-chip').getByText('paused').waitFor();
  await shoot(tab, 'box-shared');
  await expect.poll(() => partsIn(tab.cluster)).toEqual(shared);

  const [url = '', fragment = ''] = link.split('#');
  const article = await serveSite(() => `<body style="width: 800px">${embedSnippet(url, fragment)}`);
  onTestFinished(article.close);
  await tab.page.goto(article.url);
  const frame = tab.page.frameLocator('iframe');
  await frame.getByRole('button', { name: 'Start the cluster' }).click();
  const embedded = frame.frameLocator('iframe[data-view="kubelab.cluster"]');
  await embedded.locator('.box-part').first().waitFor();
  await frame.locator('.lenses').getByText('not in the cluster').first().waitFor();
  await shoot(tab, 'box-embedded');
  expect(await partsIn(embedded)).toEqual(shared);
  expect(await embedded.locator('.box-paper').evaluate((paper) => paper.scrollWidth - paper.clientWidth)).toBe(0);
  expect(tab.errors).toEqual([]);
});
