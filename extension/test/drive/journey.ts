// The one journey that every CI run makes: Get Started, from the icon of a new installation to the course. It clicks only what is visible.
import assert from 'node:assert/strict';
import type { Frame, Locator, Page } from 'playwright-core';
import { clusterView, pastBar } from './cluster-page.ts';
import { untilDrawn } from './drawn.ts';
import type { Step } from './step.ts';
import { codeLens, until, webview } from './workbench-actions.ts';
import { reload } from './saved-cluster.ts';

const LIST_MS = 30_000;

/** `look` ends the names of the screenshots. */
export function journey({ look }: { readonly look: string }): readonly Step[] {
  let shots = 0;
  return Object.entries(STEPS).map(([name, act]) => ({
    name,
    act: ({ page, shoot, themes }) =>
      act(page, async () => themes !== 'none' && untilDrawn(page).then(() => shoot(`start-${look}-${String(++shots).padStart(2, '0')}`))),
  }));
}

const STEPS: Readonly<Record<string, (page: Page, shoot: () => Promise<unknown>) => Promise<void>>> = {
  async 'the welcome view has one button, which opens the guide, the named sample and the cluster view'(page, shoot) {
    const icon = page.locator('.part.activitybar a[aria-label^="Kubelab"]');
    await inSight(icon);
    await shoot();
    await click(icon);
    const button = page.locator('.part.sidebar .welcome-view .monaco-button');
    await inSight(button.getByText('Get Started'));
    assert.equal(await button.count(), 1);
    await shoot();
    await click(button);
    await inSight(codeLens(page, 'not in the cluster').first());
    await offers(page, 'Apply the Sample', shoot);
  },
  async 'the sample gets three ready pods'(page, shoot) {
    await inSight(codeLens(page, '3/3 ready').first());
    await offers(page, 'Next Step', shoot);
  },
  async 'its replay plays'(page, shoot) {
    await offers(page, 'Play the Replay', shoot);
    await inSight(pastBar(await clusterView(page)));
    await offers(page, 'Next Step', shoot);
  },
  async 'its page opens below the manifest, and names the pod that has answered'(page, shoot) {
    await offers(page, 'Open the Page', shoot);
    const app = await webview(page, '.app-page');
    await inSight(app.getByRole('button', { name: 'answered by web' }));
    await offers(page, 'Next Step', shoot);
  },
  async 'a typo is underlined, and its quick fix corrects it'(page, shoot) {
    await offers(page, 'Make a Typo', shoot);
    await page.locator('.monaco-editor .squiggly-error').first().waitFor();
    const fix = page.locator('.action-widget .monaco-list-row').filter({ hasText: 'replicas' }).first();
    await offers(page, 'Show the Quick Fix', shoot);
    // VS Code drops the list if the underlines change while it opens. The button stays for that case.
    await fix.waitFor({ timeout: LIST_MS }).catch(() => offers(page, 'Show the Quick Fix', shoot));
    await inSight(fix);
    await shoot();
    // VS Code covers the list until the mouse moves.
    await fix.hover({ force: true });
    await click(fix);
    await offers(page, 'Next Step', shoot);
  },
  async 'after an edit, the CodeLens forecasts two more pods, and adds them'(page, shoot) {
    await offers(page, 'Change the Number for Me', shoot);
    const apply = codeLens(page, 'Apply: adds 2 pods').and(page.locator('a'));
    await inSight(apply);
    await shoot();
    await click(apply);
    await inSight(codeLens(page, '5/5 ready').first());
    await offers(page, 'Next Step', shoot);
  },
  async 'a pod opens'(page, shoot) {
    await offers(page, 'Look Inside a Pod', shoot);
    await inSight((await clusterView(page)).locator('kl-box text', { hasText: 'nginx' }).first());
    await offers(page, 'Next Step', shoot);
  },
  async 'the application recovers from a node failure'(page, shoot) {
    for (const label of ['Switch a Node Off', 'Jump Six Minutes Ahead']) await offers(page, label, shoot);
    await inSight((await guide(page)).getByText('has replaced the lost pods'));
    for (const label of ['Switch the Node On', 'Next Step']) await offers(page, label, shoot);
    await inSight((await guide(page)).getByText('Step 8 of 8'));
  },
  async 'a reload keeps the step and the application'(page) {
    await reload(page);
    await inSight(codeLens(page, '5/5 ready').and(page.locator('a')).first());
  },
  async 'the last button shows the course in the whole editor area'(page, shoot) {
    await offers(page, 'Open the Course', shoot);
    const home = await webview(page, '.small-cluster');
    const areaPx = (): Promise<number> => page.locator('.part.editor').evaluate(({ clientWidth }) => clientWidth);
    await until(
      'the width that Home lacks',
      async () => (await areaPx()) - (await home.evaluate(() => innerWidth)),
      (px) => px < 20,
    );
    await inSight(home.locator('main .button').first());
    await shoot();
  },
};

function guide(page: Page): Promise<Frame> {
  return webview(page, 'main.tour');
}

/** Clicks the main button, once it is in sight together with the way on, the manifest and the picture. */
async function offers(page: Page, label: string, shoot: () => Promise<unknown>): Promise<void> {
  const frame = await guide(page);
  const button = frame.locator('button.main').filter({ hasText: label });
  await inSight(button);
  await inSight(frame.locator('li').last());
  await inSight(page.locator('.tab.active').filter({ hasText: 'first-app.yaml' }));
  await inSight(
    page
      .locator('.view-line span span')
      .filter({ hasText: /^repli?cas$/ })
      .first(),
  );
  await inSight((await clusterView(page)).locator('.time-bar'));
  await shoot();
  await click(button);
}

async function click(target: Locator): Promise<void> {
  await inSight(target);
  await target.click();
}

/** Playwright would scroll to an element that the user cannot see. */
async function inSight(target: Locator): Promise<void> {
  await target.waitFor();
  const visibleShare = (element: Element): Promise<number> =>
    new Promise((resolve) => {
      const observer = new IntersectionObserver(([entry]) => {
        observer.disconnect();
        resolve(entry?.intersectionRatio ?? 0);
      });
      observer.observe(element);
    });
  await until(
    `the visible share of ${String(target)}`,
    () => target.evaluate(visibleShare),
    (share) => share > 0.9,
  );
}
