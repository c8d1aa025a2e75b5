// Checks the page in Chromium at the sizes from a phone to a projector and in all colours, with axe.
import { expect } from '@playwright/test';
import { test } from '../../test/web-app/page-tests.ts';
import { audit } from '../../test/web-app/window.ts';

const screens = [
  { width: 1366, height: 768, colorScheme: 'light', forcedColors: 'none', theme: 'vscode-light' },
  { width: 1920, height: 1080, colorScheme: 'dark', forcedColors: 'active', theme: 'vscode-high-contrast' },
  { width: 1024, height: 768, colorScheme: 'dark', forcedColors: 'none', theme: 'vscode-dark' },
] as const;

test('the areas fill each screen, and follow the colours of the system or the switch', async ({ openPage }) => {
  const tab = await openPage('#/lesson/services', { reducedMotion: 'reduce' });
  const { page, lesson, cluster } = tab;
  const untilTheme = (theme: string) =>
    Promise.all([lesson, cluster].map((frame) => frame.locator(`body.${theme}`).waitFor()));
  await tab.untilTerminalShows('services $');
  for (const { width, height, theme, ...media } of screens) {
    await page.setViewportSize({ width, height });
    await page.emulateMedia(media);
    await untilTheme(theme);
    await audit(tab, `${width} × ${height}`);
    const boxes = await page.locator('.top, .pane').evaluateAll((all) =>
      all.map((each) => ({
        width: each.getBoundingClientRect().width,
        height: each.getBoundingClientRect().height,
        // An unused terminal gives its room to the picture.
        leastHeight: each.matches('.terminals') ? 96 : 200,
      })),
    );
    expect(boxes.reduce((sum, box) => sum + box.width * box.height, 0) / (width * height)).toBeCloseTo(1, 2);
    expect(boxes.slice(1).filter((box) => box.width < 340 || box.height < box.leastHeight)).toEqual([]);
  }
  await page.getByRole('button', { name: 'Switch to light colours' }).click();
  await untilTheme('vscode-light');
  await page.getByRole('separator', { name: 'Width of the lesson' }).hover();
  await page.mouse.down();
  await page.mouse.move(512, 300, { steps: 4 });
  await page.mouse.up();
  await page.locator('[role=separator][aria-valuenow="50"]').first().waitFor();

  await page.setViewportSize({ width: 390, height: 844 });
  await tab.terminal.waitFor({ state: 'hidden' });
  await audit(tab, 'the lesson on a phone');
  await tab.press(/^Run/);
  await tab.untilTerminalShows('app=web');
  expect(await lesson.owner().isVisible()).toBe(true);
  await page.getByRole('navigation').getByRole('button', { name: 'Cluster view' }).click();
  await cluster.getByText('Lesson, task 1').waitFor();
  await audit(tab, 'the picture on a phone');
  await page.getByRole('navigation').getByRole('button', { name: 'Editor' }).click();
  expect(await tab.editorText()).toContain('kind: Service');

  await page.setViewportSize({ width: 1024, height: 768 });
  await page.reload();
  await untilTheme('vscode-light');
  expect((await page.locator('.pane.side').boundingBox())?.width).toBe(512);
  expect(tab.errors).toEqual([]);
});

test('a tablet shows the goal and then Next task without scrolling', async ({ openPage }) => {
  const tab = await openPage('#/lesson/services', { viewport: { width: 1024, height: 768 } });
  const overhang = (text: string) =>
    tab.lesson
      .locator('main')
      .getByText(text)
      .evaluate((element) => element.getBoundingClientRect().top + 20 - innerHeight);
  await tab.untilTerminalShows('services $');
  expect(await overhang('The Service web leads')).toBeLessThan(0);
  await tab.type('sed s/change-me/web/ service.yaml | kubectl apply -f -');
  expect(await overhang('Next task')).toBeLessThan(0);
});

test('forced colours mark the buttons above a manifest, and the chosen completion', async ({ openPage }) => {
  const tab = await openPage('#/playground', { forcedColors: 'active' });
  const styleOf = (selector: string, name: string) =>
    tab.page
      .locator(selector)
      .first()
      .evaluate((element, property) => getComputedStyle(element).getPropertyValue(property), name);
  expect(await styleOf('.lenses button', 'text-decoration-line')).toBe('underline');
  await tab.replaceText('apiVersion: v1\nkind: Pod\nspec:\n  ');
  await tab.editor.press('Control+Space');
  expect(await styleOf('.cm-tooltip-autocomplete [aria-selected]', 'outline-style')).toBe('solid');
});

test('the tab YAML draws the file of a lesson as the learner types', async ({ openPage }) => {
  const tab = await openPage('#/lesson/yaml', { viewport: { width: 1280, height: 720 } });
  const { page, cluster } = tab;
  const picture = cluster.getByRole('region', { name: 'The structure of web.yaml' });
  await tab.untilTerminalShows('yaml $');
  await picture.getByText('nginx:1.27').waitFor();
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    await Promise.all([tab.lesson, cluster].map((frame) => frame.locator(`body.vscode-${colorScheme}`).waitFor()));
    await page.screenshot({ path: `out/screenshots/yaml-tab-${colorScheme}.png` });
    await audit(tab, `the tab YAML in ${colorScheme} colours`);
  }
  await tab.replaceText('name: <i>web</i>\n');
  await picture.getByText('<i>web</i>').waitFor();
  await cluster.getByRole('tab', { name: 'YAML' }).press('ArrowRight');
  await picture.waitFor({ state: 'detached' });
  await cluster.getByRole('tab', { name: 'YAML' }).click();
  await picture.waitFor();
  expect(tab.errors).toEqual([]);
});
