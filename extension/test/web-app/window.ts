// Uses the frame of the page as a user does: its header, its address and the keyboard. It also runs axe.
import { expect, type Frame, type Locator } from '@playwright/test';
import { axeFindings } from '../drive/lesson.ts';
import type { PageTab } from './driver.ts';

const MAX_KEYS = 40;

export const LESSON_1 = '#/lesson/what-a-cluster-is';

/** Clicks a link of the header. */
export function goTo({ page }: PageTab, name: string): Promise<void> {
  return page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name, exact: true }).click();
}

export function untilAddress({ page }: PageTab, address: string): Promise<void> {
  return page.waitForURL(({ hash }) => hash === address);
}

function hasFocus(target: Locator): Promise<boolean> {
  return target.evaluate(
    (element) => element.ownerDocument.hasFocus() && element.contains(element.ownerDocument.activeElement),
  );
}

export function untilFocused(target: Locator): Promise<void> {
  return expect.poll(() => hasFocus(target), { message: `the focus in ${String(target)}` }).toBe(true);
}

/** Presses Tab until the target has the keyboard. */
export async function tabTo({ page }: PageTab, target: Locator): Promise<void> {
  for (let keys = 0; !(await hasFocus(target)); keys++) {
    if (keys === MAX_KEYS) throw new Error(`Tab does not reach ${String(target)}`);
    await page.keyboard.press('Tab');
    await expect.poll(() => isFocusBetweenFrames(page.mainFrame()), { intervals: [20] }).toBe(false);
  }
}

/** A frame in another process gets or gives up the focus with a message. Until that arrives, no element has it. */
async function isFocusBetweenFrames(frame: Frame): Promise<boolean> {
  const active = await frame.evaluateHandle(() => document.activeElement);
  const inner = await active.asElement()?.contentFrame();
  if (inner) return isFocusBetweenFrames(inner);
  // After the last element of the page, its body has the focus. So has the body of a frame without any controls.
  if (frame.parentFrame() === null) return false;
  return frame.evaluate(
    () =>
      !document.hasFocus() ||
      (document.activeElement === document.body && document.querySelector('a[href], button, input') !== null),
  );
}

const THEMES = {
  dark: { kind: 'vscode-dark', colorScheme: 'dark', contrast: 'no-preference' },
  hc: { kind: 'vscode-high-contrast', colorScheme: 'dark', contrast: 'more' },
  hclight: { kind: 'vscode-high-contrast-light', colorScheme: 'light', contrast: 'more' },
  light: { kind: 'vscode-light', colorScheme: 'light', contrast: 'no-preference' },
} as const;

/** Changes the theme of the system, and waits until the page and its frames follow. */
export async function chooseTheme({ page }: PageTab, name: keyof typeof THEMES): Promise<void> {
  const { kind, ...media } = THEMES[name];
  await page.emulateMedia(media);
  await expect(page.locator('html')).toHaveAttribute('data-theme', kind);
  for (const frame of await page.locator('iframe[data-view]:visible').all())
    await expect(frame.contentFrame().locator('body')).toHaveAttribute('data-vscode-theme-kind', kind);
}

/** Runs axe. With KUBELAB_SCREENSHOTS=yes, it does so in each theme, and saves a picture. */
export async function auditState(tab: PageTab, name: string): Promise<void> {
  if (process.env['KUBELAB_SCREENSHOTS'] === undefined) return audit(tab, name);
  for (const theme of ['dark', 'hc', 'hclight', 'light'] as const) {
    await chooseTheme(tab, theme);
    await audit(tab, `${name}, ${theme}`);
    await tab.page.screenshot({ path: `out/screenshots/${name}-${theme}.png` });
  }
}

/** Checks the page with axe, and each frame that the user can reach. A finding fails the test at its end. */
export async function audit({ page }: PageTab, state: string): Promise<void> {
  const elements = await page.locator('body:not(:has(dialog[open])) iframe:visible').elementHandles();
  for (const frame of [page.mainFrame(), ...(await Promise.all(elements.map((element) => element.contentFrame())))]) {
    if (frame !== null) expect.soft(await axeFindings(frame), `${state}: ${await frame.title()}`).toEqual([]);
  }
}
