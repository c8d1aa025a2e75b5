// Tests the manual in the built page in Chromium: what it loads, its search, its addresses, and the single file on a
// phone.
import { expect } from '@playwright/test';
import { test } from '../../test/web-app/page-tests.ts';
import { audit, goTo, untilAddress, untilFocused } from '../../test/web-app/window.ts';

const FRAME = 'iframe[title=Manual]';

test('loads on first use, finds a page for a question, and follows Back and Forward', async ({ openPage, site }) => {
  const tab = await openPage('#/teach', { serviceWorkers: 'block' });
  const { page } = tab;
  const manual = page.frameLocator(FRAME);
  const { sent } = site;
  const loaded = (part: string): number => sent.filter(({ name }) => name.includes(part)).length;
  expect(loaded('manual')).toBe(0);
  await goTo(tab, 'Manual');
  await manual.getByRole('heading', { name: 'The manual' }).waitFor();
  expect(loaded('pictures')).toBe(0);
  await untilFocused(manual.locator('body'));
  await page.keyboard.press('/');
  await manual.getByRole('combobox').fill('How do I grade the homework of my students?');
  await manual.getByRole('option').first().waitFor();
  await audit(tab, 'the search');
  await page.keyboard.press('Enter');
  await page.waitForURL(/#\/manual\/teach\/homework/);
  await manual.locator('.is-found').waitFor();
  await page.goBack();
  await manual.getByRole('main').getByRole('link', { name: 'The cluster view' }).click();
  await manual.locator('article img[src]').first().waitFor();
  const heading = manual.locator('article h2').last();
  await heading.getByRole('link').click();
  await untilAddress(tab, `#/manual/learn/cluster-view/${await heading.getAttribute('id')}`);
  await audit(tab, 'a page');
  await goTo(tab, 'Teach');
  await page.goBack();
  await page.reload();
  await expect.poll(async () => (await heading.boundingBox())?.y).toBeLessThan(700);
  expect(tab.errors).toEqual([]);
});

test('the header marks the page of Home at once, also after the manual', async ({ openPage }) => {
  const tab = await openPage('#/teach', { serviceWorkers: 'block' });
  const marked = tab.page.getByRole('navigation', { name: 'Main' }).locator('[aria-current]');
  for (const name of ['Paths', 'Manual', 'Teach', 'Paths']) {
    await goTo(tab, name);
    await expect.poll(() => marked.allInnerTexts()).toEqual([name]);
  }
});

test('works from the single file, on a phone', async ({ openPage, site }) => {
  const address = `${site.singleFileUrl}#/manual/use/troubleshooting`;
  const tab = await openPage(address, { viewport: { width: 360, height: 740 }, colorScheme: 'dark' });
  const manual = tab.page.frameLocator(FRAME);
  await manual.getByRole('heading', { name: 'Troubleshooting' }).waitFor();
  expect(await manual.locator('html').evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  await manual.getByRole('button', { name: 'Contents' }).click();
  await manual.getByRole('dialog').getByRole('link', { name: 'The cluster view' }).click();
  await manual.locator('article img[src]').first().waitFor();
  await audit(tab, 'a page on a phone');
  expect(tab.errors).toEqual([]);
});
