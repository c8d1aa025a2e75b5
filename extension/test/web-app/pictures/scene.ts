// What a scene of the manual's pictures is, and the steps that several scenes share.
import type { Frame, Locator } from 'playwright-core';
import { showTab } from '../../drive/cluster-page.ts';
import type { PageTab } from '../driver.ts';

export interface Scene {
  /** The address in the web app at which the scene starts, in a new profile. */
  readonly address: string;
  /**
   * The width and the height of the window. Text stays legible in the manual if the picture is at most about 1,100
   * pixels wide.
   */
  readonly window: readonly [number, number];
  /** Pixels around the returned elements. */
  readonly margin?: number;
  /**
   * Uses the app as a user does. The picture is the rectangle around the returned elements, or else the whole window.
   */
  act(tab: PageTab): Promise<readonly Locator[] | void>;
}

export const PLAYGROUND = '#/playground';

export function pane({ page }: PageTab, name: 'side' | 'editing' | 'picture' | 'terminals'): Locator {
  return page.locator(`.pane.${name}`);
}

/** Drags the line between two areas to an x or a y of the window. */
export async function moveSplitter({ page }: PageTab, name: string, to: number): Promise<void> {
  await page.getByRole('separator', { name }).hover();
  await page.mouse.down();
  await page.mouse.move(to, to, { steps: 2 });
  await page.mouse.up();
}

/** Leaves the terminal only its smallest height, and returns the cluster view with the tab chosen. */
export async function largeView(tab: PageTab, name: 'Application' | 'Architecture'): Promise<Frame> {
  await moveSplitter(tab, 'Height of the terminal', (tab.page.viewportSize()?.height ?? 0) - 1);
  return viewTab(tab, name);
}

export async function viewTab({ cluster }: PageTab, name: 'Application' | 'Architecture'): Promise<Frame> {
  await showTab(cluster.locator('kl-cluster-view'), name);
  const frame = await (await cluster.owner().elementHandle()).contentFrame();
  if (frame === null) throw new Error('The cluster view has no frame.');
  return frame;
}

/** Types a command into the cleared terminal, and waits for the next prompt. */
export async function run(tab: PageTab, command: string): Promise<void> {
  await tab.type('clear');
  await tab.untilTerminalShows(/^\S+\s\$\s*$/);
  await tab.type(command);
  await tab.untilTerminalShows(/\s[^]*\S\s\$\s*$/);
}

/** Runs the playground's sample: three web servers behind a load balancer. */
export async function startSample(tab: PageTab): Promise<void> {
  await run(tab, 'kubectl apply -f first-app.yaml && kubectl wait --for=condition=Available deployment/web');
  await tab.pane.getByRole('button', { name: '3/3 ready' }).waitFor();
}
