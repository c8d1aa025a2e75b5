// Looks at the café's first screen and at a milestone's layout in the built page in Chromium: wide and narrow, and with
// a rejected file.
import { expect } from '@playwright/test';
import { courseLesson } from '../../lab-cluster/testing/course/course.ts';
import type { PageTab } from '../test/web-app/driver.ts';
import { test } from '../test/web-app/page-tests.ts';
import { audit, chooseTheme } from '../test/web-app/window.ts';

const LAPTOP = { width: 1366, height: 768 };

async function look(tab: PageTab, state: string): Promise<void> {
  await tab.page.screenshot({ path: `out/screenshots/cafe-${state}.png` });
  await audit(tab, state);
}

async function lookInAllThemes(tab: PageTab, state: string): Promise<void> {
  for (const name of ['dark', 'hc', 'hclight', 'light'] as const) {
    await chooseTheme(tab, name);
    await look(tab, `${state}-${name}`);
  }
}

test('the first screen shows the café, its diagram and all milestones without scrolling', async ({ openPage }) => {
  const tab = await openPage('#/paths/project', { viewport: LAPTOP });
  await tab.home.getByRole('link', { name: 'Start milestone 1' }).waitFor();
  await tab.home.getByRole('img', { name: /Deployment web has 2 pods.*It calls api/ }).waitFor();
  await lookInAllThemes(tab, 'start');
  const last = await tab.home.getByRole('link', { name: /Opening day/ }).boundingBox();
  expect((last?.y ?? Infinity) + (last?.height ?? 0)).toBeLessThanOrEqual(LAPTOP.height);
  await tab.page.setViewportSize({ width: 390, height: 1400 });
  await look(tab, 'start-phone');
  expect(tab.errors).toEqual([]);
});

test('a learner repairs a rejected file with one click, and opens the café', async ({ openPage }) => {
  const solved = courseLesson('lessons/72-cafe-services').project?.solved ?? {};
  const tab = await openPage('#/lesson/cafe-services', { viewport: LAPTOP });
  const { page, lesson } = tab;
  const boxOf = async (selector: string) => page.locator(selector).boundingBox();
  await lesson.getByRole('radio').first().check();
  await tab.press(/ answer$/);
  await tab.press('Next task');
  await lesson.getByRole('img', { name: /Deployment store has 1 pod/ }).waitFor();
  await look(tab, 'goal');
  const api = solved['k8s/api.yaml']?.replace('- name: STORE_ADDRESS', '  name: STORE_ADDRESS');
  for (const [file, text = ''] of Object.entries({
    'k8s/api.yaml': api,
    'k8s/web.yaml': solved['k8s/web.yaml'],
    'k8s/store.yaml': solved['k8s/store.yaml'],
  })) {
    await tab.openFile(file);
    await tab.replaceText(text);
  }
  await page.getByRole('tab', { name: 'Milestone' }).click();
  await tab.press('Check my files');
  await lesson.getByRole('button', { name: /k8s\/api.yaml, line/ }).waitFor();
  await expect.poll(() => tab.editorText()).toContain('STORE_ADDRESS');
  await lookInAllThemes(tab, 'milestone');
  expect((await boxOf('.pane.terminals'))?.height).toBe(34);
  expect((await boxOf('.pane.editing'))?.width).toBeGreaterThanOrEqual(570);

  await lesson.locator('.fix button').press('Enter');
  await expect.poll(() => tab.editorText()).toContain('- name: STORE_ADDRESS');
  await tab.type('kubectl apply -f k8s && kubectl rollout status deployments && sleep 10; echo is-$?');
  await tab.untilTerminalShows('is-0');
  await look(tab, 'terminal');
  await page.getByRole('button', { name: 'Fold the terminal away' }).press('Enter');
  await tab.press('Open the café');
  await page
    .frameLocator('iframe[data-view="kubelab.app"]')
    .frameLocator('iframe')
    .getByRole('button', { name: /Latte/ })
    .waitFor();
  await look(tab, 'open');
  expect((await boxOf('.pane.picture'))?.width).toBeGreaterThan(900);

  await page.getByRole('button', { name: /^Close App/ }).click();
  await page.setViewportSize({ width: 1100, height: 720 });
  await page.locator('.shared-tabs').getByRole('button', { name: 'Editor' }).press('Enter');
  await look(tab, 'narrow');
  expect((await boxOf('.pane.editing'))?.width).toBeGreaterThanOrEqual(570);
  expect(tab.errors).toEqual([]);
});
