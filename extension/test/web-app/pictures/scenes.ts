// The table of the scenes from which `npm run tool -- pictures` makes media/manual/NAME.png, and the function that
// takes one picture.
import type { Browser, Locator, Page } from 'playwright-core';
import { until } from '../../drive/workbench-actions.ts';
import { newProfile, PageTab, serveSite } from '../driver.ts';
import { clusterScenes } from './cluster-scenes.ts';
import { courseScenes } from './course-scenes.ts';
import type { Scene } from './scene.ts';
import { toolScenes } from './tool-scenes.ts';

export const scenes: Readonly<Record<string, Scene>> = { ...courseScenes, ...clusterScenes, ...toolScenes };

/** If the scene fails, `file` shows the whole window. */
export async function takePicture(browser: Browser, scene: Scene, file: string): Promise<void> {
  const [width, height] = scene.window;
  const site = await serveSite();
  const profile = await newProfile(browser, {
    viewport: { width, height },
    colorScheme: 'dark',
    serviceWorkers: 'block',
  });
  try {
    const tab = await PageTab.open(profile, site.url + scene.address);
    const parts = await scene.act(tab).catch(async (error: unknown) => {
      await tab.page.screenshot({ path: file });
      throw error;
    });
    // No tooltip belongs to the corner.
    await tab.page.mouse.move(0, 0);
    await untilDrawn(tab.page);
    await tab.page.screenshot({ path: file, ...(parts && { clip: await rectangleAround(parts, scene.margin ?? 0) }) });
  } finally {
    await profile.close();
    site.close();
  }
}

async function untilDrawn(page: Page): Promise<void> {
  const shown = await page.locator('iframe[data-view]:visible').elementHandles();
  for (const frame of [page.mainFrame(), ...(await Promise.all(shown.map((element) => element.contentFrame())))])
    await until(
      'a finished layout',
      () => frame?.evaluate(isDrawn),
      (isDone) => isDone !== false,
    );
}

interface ClusterView extends Element {
  readonly store: { readonly state: Record<'cursor' | 'goal', unknown> };
}

/** It runs in a frame. The pictures have the moment that the user chose, and their parts have stopped moving. */
async function isDrawn(): Promise<boolean> {
  const places = (): string =>
    JSON.stringify([...document.querySelectorAll('svg text')].map((text) => text.getBoundingClientRect()));
  await document.fonts.ready;
  const before = places();
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  const { cursor, goal } = document.querySelector<ClusterView>('kl-cluster-view')?.store.state ?? {};
  const isEmpty = document.querySelector('kl-application:not(:has([data-part])), kl-box:not(:has(text))') !== null;
  return JSON.stringify(cursor) === JSON.stringify(goal) && !isEmpty && places() === before;
}

async function rectangleAround(
  parts: readonly Locator[],
  margin: number,
): Promise<Record<'x' | 'y' | 'width' | 'height', number>> {
  const boxes = (await Promise.all(parts.map((part) => part.boundingBox()))).filter((box) => box !== null);
  const x = Math.ceil(Math.min(...boxes.map((box) => box.x))) - margin;
  const y = Math.ceil(Math.min(...boxes.map((box) => box.y))) - margin;
  const right = Math.floor(Math.max(...boxes.map((box) => box.x + box.width))) + margin;
  const bottom = Math.floor(Math.max(...boxes.map((box) => box.y + box.height))) + margin;
  return { x, y, width: right - x, height: bottom - y };
}
