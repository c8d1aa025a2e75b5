// Reads and operates the cluster view: its frame, its pods, its card and its bar.
import type { Frame, Locator, Page } from 'playwright-core';
import { until, webview } from './workbench-actions.ts';

export function clusterView(page: Page): Promise<Frame> {
  return webview(page, 'kl-cluster-view');
}

/** Leaves any box, request or replay, and chooses the tab, without moving the focus. */
export async function clusterPage(page: Page, tab: 'Application' | 'Architecture' = 'Architecture'): Promise<Frame> {
  const frame = await clusterView(page);
  await showTab(frame.locator('kl-cluster-view'), tab);
  return frame;
}

export async function showTab(view: Locator, name: 'Application' | 'Architecture'): Promise<void> {
  const tab = view.getByRole('tab', { name });
  // The tabs show only at the top level, and the replay of the first Apply can begin at any moment.
  const choose = async (): Promise<boolean> => {
    await view
      .locator('.crumb')
      .evaluateAll((crumbs) => crumbs[0]?.dispatchEvent(new MouseEvent('click', { bubbles: true })));
    return tab.evaluateAll((tabs) => tabs[0]?.dispatchEvent(new MouseEvent('click', { bubbles: true })) === true);
  };
  await until(`the tab ${name}`, choose, (isChosen) => isChosen);
}

/**
 * Presses the card's main button if it has this name, and otherwise the item of the ⋯ menu. Further names are those of
 * a submenu.
 */
export async function chooseAction(
  view: Pick<Frame, 'getByRole' | 'locator'>,
  name: string,
  ...further: readonly string[]
): Promise<void> {
  const main = view.locator('.main-button', { hasText: name });
  const more = view.locator('.header').getByRole('button', { name: 'More', exact: true });
  const item = (label: string) => view.getByRole('menuitem', { name: label }).first();
  // An open menu keeps its items, so it must be opened again until the action is offered.
  const choose = async (): Promise<boolean> => {
    if (await main.isVisible()) return main.click().then(() => true);
    await more.click();
    await view.getByRole('menu').waitFor();
    const isOffered = await item(name).isVisible();
    await (isOffered ? item(name) : more).click();
    return isOffered;
  };
  await until(`the action ${name}`, choose, (isChosen) => isChosen);
  for (const label of further) await view.getByRole('menuitem', { name: label, exact: true }).click();
}

/** The ARIA labels of a workload's pods, such as `Pod web-x2kqp, 1 of 1 container ready`. */
export function podLabels(frame: Frame, workload: string): Promise<readonly string[]> {
  return frame
    .locator(`[data-object^="pods/default/${workload}-"]`)
    .evaluateAll((pods) => pods.map((pod) => pod.getAttribute('aria-label') ?? ''));
}

export function readyPods(frame: Frame, workload: string, count: number): Promise<readonly string[]> {
  const isReady = (label: string): boolean => /1 of 1 containers? ready/.test(label);
  return until(
    `${count} ready pods of ${workload}`,
    () => podLabels(frame, workload),
    (labels) => labels.length === count && labels.every(isReady),
  );
}

/** The card, once its text has these words. */
export function card(frame: Frame, words: string | RegExp): Locator {
  return frame.locator('kl-card .card').filter({ hasText: words });
}

export function untilAnswer(page: Page, words: RegExp): Promise<void> {
  return clusterPage(page).then((frame) =>
    frame.locator('.card-sentence').filter({ hasText: words }).first().waitFor(),
  );
}

export function barButton(frame: Frame, name: string): Locator {
  return frame.locator('.time-bar').getByRole('button', { name, exact: true });
}

/** The bar while the cluster view shows a past state. */
export function pastBar(frame: Frame): Locator {
  return frame.locator('.time-bar.replay');
}

/** Ends a replay or the display of a past state. */
export async function returnToLive(frame: Frame): Promise<void> {
  const bar = pastBar(frame);
  if ((await bar.count()) > 0) await barButton(frame, 'To now').click();
  await bar.waitFor({ state: 'detached' });
}

/** Opens Explain, unless it is open. */
export async function openExplanation(frame: Frame): Promise<void> {
  const opener = frame.locator('.explain-button[aria-expanded="false"]');
  if ((await opener.count()) > 0) await opener.click();
  await frame.locator('.explanation').waitFor();
}

/** Whether each expected pattern matches a text in `found`, in the same order. */
export function inOrder(found: readonly string[], expected: readonly RegExp[]): boolean {
  let from = 0;
  for (const pattern of expected) {
    const at = found.findIndex((text, index) => index >= from && pattern.test(text));
    if (at < 0) return false;
    from = at + 1;
  }
  return true;
}

export async function currentStep(frame: Frame): Promise<number> {
  return Number(await frame.locator('.card[data-number]').getAttribute('data-number'));
}

/** Pauses the replay that plays, and moves to a step with the arrow keys. */
export async function pauseAtStep(frame: Frame, wanted: number): Promise<void> {
  await barButton(frame, 'Pause replay').click();
  const play = barButton(frame, 'Play replay');
  await play.waitFor();
  // On a slow computer, the replay has passed the step.
  for (let step = await currentStep(frame); step !== wanted;) {
    await play.press(step < wanted ? 'ArrowRight' : 'ArrowLeft');
    step += Math.sign(wanted - step);
    await frame.locator(`.card[data-number="${step}"]`).waitFor();
  }
}
