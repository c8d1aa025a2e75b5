// Operates a milestone of the café: its draft, its film, its page and its editor groups.
import type { Page } from 'playwright-core';
import { card, clusterView } from './cluster-page.ts';
import { lessonPage, press, untilTabs } from './lesson.ts';
import { until, untilOffered, webview } from './workbench-actions.ts';

export const draft = (tag: string): string =>
  `kubectl run mine --image=registry.lab.example/public/cafe-web:${tag} --dry-run=client -o yaml > k8s/mine.yaml`;

/** The film must have the keyboard, because Escape ends it. */
export async function leaveFilm(page: Page): Promise<void> {
  await untilLargeFilm(page, /Act \d/);
  const view = await clusterView(page);
  await until('the keyboard in the film', () => view.evaluate<boolean>('document.hasFocus()'), Boolean);
  await page.keyboard.press('Escape');
  await untilGroup(page, 'Milestone', ({ width }) => width > 300);
}

export async function untilLargeFilm(page: Page, words: string | RegExp): Promise<void> {
  await untilGroup(page, 'Cluster view', ({ width }) => width > 0.7 * (page.viewportSize()?.width ?? 0));
  await card(await clusterView(page), words).waitFor();
}

export async function openCafe(page: Page): Promise<void> {
  await press(await lessonPage(page), 'Open the café');
  await untilCafe(page);
}

export async function untilCafe(page: Page): Promise<void> {
  await untilTabs(page, ['Milestone', 'App:', 'Kubelab']);
  await untilGroup(page, 'App:', ({ width, height }) => width > 780 && height > 550);
  const app = await webview(page, '.app-page');
  // The frontend needs some seconds before it listens.
  await untilOffered(app.frameLocator('iframe').getByText('Latte').first(), async (isFirst) => {
    if (!isFirst) await app.getByLabel('Address').press('Enter');
  });
}

/** Waits until the editor group with this tab has the expected size. A hidden group has none. */
export function untilGroup(
  page: Page,
  tab: string,
  isExpected: (size: { width: number; height: number }) => boolean,
): Promise<unknown> {
  const group = page.locator('.editor-group-container').filter({ has: page.locator('.tab', { hasText: tab }) });
  return until(
    `the size of the group with ${tab}`,
    () => group.first().boundingBox(),
    (box) => box !== null && isExpected(box),
  );
}
