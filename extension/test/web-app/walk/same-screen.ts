// Reloads the view's page or the whole window, and compares the screens before and after.
import { expect } from '@playwright/test';
import { ready, runCommand } from '../file-steps.ts';
import { noteCheck, run, soon, type Walk } from './walk.ts';

/** What only the user changes. */
interface Place {
  /** The stack of levels, or else the selected tab. */
  readonly trail: readonly string[];
  /** The kind of the clock chip. In the past, its tooltip has the instant. */
  readonly moment: string;
  readonly hasSelection: boolean;
  /** The kind of flow whose steps the bar shows. */
  readonly steps: string;
}

interface Screen {
  readonly place: Place;
  readonly card: string;
  /** The card tells of something that is still going on, so it may change at any moment. */
  readonly isLive: boolean;
}

/** Covers the view with another tab and returns. As in VS Code, that unloads the page. */
export function expectSameAfterHiding(walk: Walk): Promise<void> {
  return expectSameAfter(walk, 'page', hideAndShow);
}

/** The cluster replays its history, unless that has become too long. */
export function expectSameAfterReload(walk: Walk): Promise<void> {
  return expectSameAfter(walk, 'window', reloadWindow);
}

/** `reload` returns false if the view has told the user that it can't show the same screen. */
async function expectSameAfter(walk: Walk, what: string, reload: (walk: Walk) => Promise<boolean>): Promise<void> {
  await expect(walk.tab.cluster.locator('.in-picture[aria-busy=true]')).toHaveCount(0, soon);
  const { place } = await screenOf(walk);
  const kind = `${what} reloads of ${nameOf(place)}`;
  const endMs = Date.now() + soon.timeout;
  for (;;) {
    const before = await screenOf(walk);
    if (!(await reload(walk))) return;
    await expect.poll(async () => (await screenOf(walk)).place, { ...soon, message: 'the place' }).toEqual(place);
    const timeout = before.isLive ? 1200 : soon.timeout;
    try {
      await expect.poll(async () => (await screenOf(walk)).card, { ...soon, timeout }).toBe(before.card);
      return noteCheck(walk, kind);
    } catch (error) {
      const { card } = await screenOf(walk);
      if (card === before.card) return noteCheck(walk, kind);
      // The cluster may have moved on meanwhile. Then the card must survive a later reload.
      if (!before.isLive || Date.now() > endMs) throw error;
      noteCheck(walk, 'cards that changed during a reload');
      console.log(`The card has changed during a reload:\n  ${before.card}\n  ${card}`);
    }
  }
}

async function reloadWindow(walk: Walk): Promise<boolean> {
  const { tab } = walk;
  const { trail } = (await screenOf(walk)).place;
  // The browser stores the cluster and the view in the background.
  await run(walk, 'sleep 1');
  await tab.page.reload();
  await ready(tab);
  // The view decides on its notice as soon as the cluster runs.
  await run(walk, 'kubectl get namespace default -o name');
  await tab.cluster.locator('.time-bar').waitFor();
  const notice = tab.cluster.locator('.reload-notice');
  if (!(await notice.isVisible())) return true;
  await expect(notice).toContainText('would have taken too long');
  await notice.getByRole('button').click();
  const isLasting = (crumb: string) => /^(?:Application|Architecture|Legend|What if:|Deployment)/.test(crumb);
  const readTrail = async () => (await screenOf(walk)).place.trail;
  await expect.poll(readTrail, { ...soon, message: 'the levels that need no past' }).toEqual(trail.filter(isLasting));
  noteCheck(walk, 'window reloads after a long history');
  return false;
}

async function hideAndShow({ tab }: Walk): Promise<boolean> {
  const other = tab.page.getByRole('tab', { name: /^Events/ });
  if (await other.isVisible()) await other.click();
  else await runCommand(tab, 'Show Events');
  await tab.page.locator('iframe[data-view="kubelab.cluster"]').waitFor({ state: 'detached' });
  await tab.page.getByRole('tab', { name: 'Cluster view' }).click();
  await tab.cluster.locator('.time-bar').waitFor();
  return true;
}

function screenOf({ tab }: Walk): Promise<Screen> {
  return tab.cluster.locator('main.panel').evaluate((panel) => {
    const has = (selector: string) => panel.querySelector(selector) !== null;
    const crumbs = panel.querySelectorAll('.trail :is(.crumb, .crumb-here b), [role=tab][aria-selected=true]');
    const clock = panel.querySelector('.clock-chip');
    const isPast = has('.time-bar.replay');
    const card = panel.querySelector('.card')?.textContent ?? '';
    return {
      place: {
        trail: [...crumbs].map(({ textContent }) => textContent.trim()),
        moment: `${clock?.classList[1]} ${isPast ? clock?.getAttribute('title') : ''}`.trim(),
        hasSelection: card.includes('Clear selection'),
        steps: panel.querySelector('.step-track')?.classList[1] ?? '',
      },
      // Countdowns and ages follow the clock.
      card: card.replace(/\s+/g, ' ').replace(/\d+:\d\d|(?:[\d.]+\s(?:ms|s|m|min|h|d)\s)+ago|just now/g, '…'),
      isLive: has('.clock-chip.now, .step-track.action, .card progress'),
    };
  });
}

function nameOf({ trail, moment, steps }: Place): string {
  if (trail.includes('Traffic')) return 'a film';
  if (trail.includes('What if')) return 'a What if in a box';
  if (moment === 'copy') return 'a What if of an edit';
  if (steps !== '') return steps === 'packet' ? 'a request' : 'a replay';
  return moment === 'now' ? 'the present' : 'the past';
}
