// Watches the café's opening day in the built page in Chromium: a failure, one of its requests, the repeated check, and
// the end.
import { expect } from '@playwright/test';
import { courseLesson } from '../../lab-cluster/testing/course/course.ts';
import { chooseAction } from '../test/drive/cluster-page.ts';
import type { PageTab } from '../test/web-app/driver.ts';
import { test } from '../test/web-app/page-tests.ts';
import { PLAYGROUND, run, startSample } from '../test/web-app/pictures/scene.ts';
import { audit } from '../test/web-app/window.ts';

const THEMES = {
  dark: { colorScheme: 'dark', forcedColors: 'none' },
  hc: { colorScheme: 'dark', forcedColors: 'active' },
  hclight: { colorScheme: 'light', forcedColors: 'active' },
  light: { colorScheme: 'light', forcedColors: 'none' },
} as const;

const card = (tab: PageTab, hasText: string | RegExp): Promise<void> =>
  tab.cluster.locator('.card-sentence', { hasText }).waitFor();
const click = (tab: PageTab, name: string | RegExp): Promise<void> =>
  tab.cluster.getByRole('button', { name }).first().click();

async function look(tab: PageTab, state: string, themes: readonly (keyof typeof THEMES)[] = ['light']): Promise<void> {
  for (const theme of themes) {
    await tab.page.emulateMedia(THEMES[theme]);
    await audit(tab, `${state} ${theme}`);
    await tab.page.screenshot({ path: `out/screenshots/film-${state}-${theme}.png` });
  }
}

test('a learner watches the opening day fail, follows a request, repairs the files, and orders in the open café', async ({
  openPage,
}) => {
  const { files, project } = courseLesson('lessons/79-cafe-opening-day');
  const allThemes = Object.keys(THEMES) as (keyof typeof THEMES)[];
  const tab = await openPage('#/lesson/cafe-opening-day', { reducedMotion: 'no-preference' });
  const { page, cluster, lesson } = tab;
  await lesson.getByRole('radio').first().check();
  await tab.press(/ answer$/);
  await tab.press('Next task');
  await tab.press('Check my files');
  await card(tab, /^Act 1.*The rush/);
  await cluster.locator('.film-dot.served').first().waitFor();
  await page.keyboard.press('Space');
  await cluster.getByRole('button', { name: 'Play film' }).waitFor();
  await look(tab, 'rush');
  await click(tab, /^Skip to the/);
  await card(tab, 'Act 3 didn’t pass');
  await look(tab, 'failed', allThemes);
  const crosses = cluster.locator('.act[aria-current=step] .turned-away');
  expect(await cluster.locator('.counts .is-bad b').textContent()).toBe(String(await crosses.count()));

  await crosses.last().click();
  await cluster.locator('kl-box').waitFor();
  await lesson.getByText(/was turned away/).waitFor();
  await look(tab, 'request');
  await click(tab, /^Back$/);
  await card(tab, 'Act 3 didn’t pass');
  await click(tab, 'Improve my files');
  await tab.press('Back to the milestone');
  await tab.press('Watch the check');
  await card(tab, /^Act 3 of 5/);
  await tab.leaveFilm();
  for (const [file, text] of Object.entries(project?.solved ?? {}).filter(([path, solved]) => files[path] !== solved)) {
    await tab.openFile(file);
    await tab.replaceText(text);
    await page.getByRole('tab', { name: 'Milestone' }).click();
  }

  await page.emulateMedia({ reducedMotion: 'reduce' });
  await tab.press('Check my files');
  await card(tab, /^Act 3 of 5: The drain/);
  await look(tab, 'drain', allThemes);
  await click(tab, /^5\. The power cut/);
  await card(tab, 'We cut the power');
  await look(tab, 'power', allThemes);
  for (const width of [900, 520, 390]) {
    await page.setViewportSize({ width, height: width === 520 ? 460 : 740 });
    await look(tab, `power-${width}`);
  }
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.keyboard.press('t');
  await cluster
    .getByRole('region', { name: 'The film as text' })
    .getByText(/No pod is serving/)
    .waitFor();
  await look(tab, 'text');
  await page.keyboard.press('t');

  await page.keyboard.press('End');
  await lesson.getByRole('heading', { name: 'Your café is open!' }).waitFor();
  expect(await lesson.locator('.pride').textContent()).not.toContain('yourself');
  const cafe = page.frameLocator('iframe[data-view="kubelab.app"]').frameLocator('iframe');
  await cafe
    .getByText(/^No\. \d+: Espresso/)
    .first()
    .waitFor();
  await cafe.getByLabel('Your name').fill('Ada');
  await cafe.getByRole('button', { name: /Latte/ }).click();
  await cafe.getByText('Latte for Ada').first().waitFor();
  await look(tab, 'end', allThemes);
  await lesson.getByText('Compare with our solution').click();
  await lesson.getByRole('row', { name: /^The drain .* 0 turned away .* 0 turned away/ }).waitFor();
  const [zip] = await Promise.all([page.waitForEvent('download'), tab.press('Take the folder along')]);
  expect(zip.suggestedFilename()).toBe('cafe.zip');
  await tab.press('Watch: The release');
  await card(tab, /^Act 2 of 5/);
  expect(tab.errors).toEqual([]);
});

test('Skip goes to a requirement that fails without a customer, and says what is wrong', async ({ openPage }) => {
  const { files, project } = courseLesson('lessons/76-cafe-probes');
  const tab = await openPage('#/lesson/cafe-probes', { reducedMotion: 'no-preference' });
  const { page, lesson } = tab;
  await lesson.getByRole('radio').first().check();
  await tab.press(/ answer$/);
  await tab.press('Next task');
  for (const [file, text] of Object.entries(project?.solved ?? {}).filter(([path, solved]) => files[path] !== solved)) {
    await tab.openFile(file);
    await tab.replaceText(file === 'k8s/api.yaml' ? text.replace('memory: 64Mi', 'memory: 64m') : text);
    await page.getByRole('tab', { name: 'Milestone' }).click();
  }
  await tab.press('Check my files');
  await click(tab, /^Skip to the/);
  await card(tab, /didn’t pass.*Deployment api needs a memory request/s);
  await look(tab, 'inspection', ['dark', 'light']);
  await page.setViewportSize({ width: 520, height: 460 });
  await card(tab, 'needs a memory request');
  await look(tab, 'inspection-520');
  await page.keyboard.press('t');
  await tab.cluster.getByRole('region', { name: 'The film as text' }).getByText('needs a memory request').waitFor();
  expect(tab.errors).toEqual([]);
});

test('Improve my files shows the editor, where it shares a column with the film', async ({ openPage }) => {
  const tab = await openPage('#/lesson/cafe-probes', { reducedMotion: 'no-preference' });
  await tab.page.setViewportSize({ width: 1280, height: 720 });
  await tab.lesson.getByRole('radio').first().check();
  for (const button of [/ answer$/, 'Next task', 'Check my files']) await tab.press(button);
  await click(tab, /^Skip to the/);
  await click(tab, 'Improve my files');
  await expect
    .poll(() => tab.page.getByRole('button', { name: 'Editor', exact: true }).getAttribute('aria-pressed'))
    .toBe('true');
  await tab.page.getByRole('textbox', { name: /^Text of/ }).click();
  expect(tab.errors).toEqual([]);
});

test('steady traffic in any application has the same picture', async ({ openPage }) => {
  const tab = await openPage(PLAYGROUND, { reducedMotion: 'no-preference' });
  await startSample(tab);
  await run(tab, 'kubelab traffic start service/web; sleep 5; echo sent$?');
  await tab.untilTerminalShows('sent0');
  await tab.cluster.getByRole('tab', { name: 'Application' }).click();
  await chooseAction(tab.cluster, 'Watch the traffic');
  await tab.cluster.locator('.film-dot.served').first().waitFor();
  await look(tab, 'traffic');
  expect(tab.errors).toEqual([]);
});
