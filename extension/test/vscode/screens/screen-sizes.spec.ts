// Tests at common screen sizes that the cluster view shows its sentence about what happened: after Apply, and for a
// packet, a rejected manifest, a missing image and a crash loop. One test also searches past requests.
import type { Page } from '@playwright/test';
import { sliceOf } from '../../../../lab-cluster/testing/slice.ts';
import {
  clusterPage,
  clusterView,
  pauseAtStep,
  readyPods,
  pastBar,
  returnToLive,
  untilAnswer,
} from '../../drive/cluster-page.ts';
import { untilDrawn } from '../../drive/drawn.ts';
import { applyNew, runWeb } from '../../drive/starting-states.ts';
import type { VscodeWindow } from '../../drive/vscode-window.ts';
import { codeLens, giveAnswer, runCommand } from '../../drive/workbench-actions.ts';
import { deploymentText } from '../../manifests.ts';
import { test } from '../fixtures.ts';

interface Screen {
  readonly name: string;
  readonly width: number;
  readonly height: number;
  readonly terminal?: boolean;
}

const defaultSize = { width: 1400, height: 900 };
const screens: readonly Screen[] = [
  { name: '1366x768', width: 1366, height: 768 },
  { name: '1280x720', width: 1280, height: 720 },
  /** 1440 × 900 at a zoom of 150 %. */
  { name: 'zoomed', width: 960, height: 600 },
  { name: 'terminal', width: 1366, height: 768, terminal: true },
];

/** Takes a screenshot at each screen size. Throws an error if the answer is not visible at one of them. */
async function takeScreens(vscode: VscodeWindow, state: string): Promise<void> {
  const { page } = vscode;
  const hiddenAt: string[] = [];
  for (const { name, width, height, terminal } of sliceOf(state, screens, screens.length)) {
    await page.setViewportSize({ width, height });
    if (terminal) await setPanel(page, 'visible');
    await page.mouse.move(300, 5);
    await untilDrawn(page);
    await vscode.shoot(`${state}-${name}`);
    const frame = await clusterView(page);
    if (!(await frame.locator('.card-sentence').first().isVisible())) hiddenAt.push(name);
    if (terminal) await setPanel(page, 'hidden');
  }
  await page.setViewportSize(defaultSize);
  if (hiddenAt.length > 0) throw new Error(`the answer is not visible at these screen sizes: ${hiddenAt.join(', ')}`);
}

async function setPanel(page: Page, state: 'visible' | 'hidden'): Promise<void> {
  const panel = page.locator('.part.panel');
  if ((await panel.isVisible()) !== (state === 'visible'))
    await page.locator('.part.titlebar [aria-label^="Toggle Panel"]').click();
  await panel.waitFor({ state });
}

const service = `apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  type: LoadBalancer
  selector:
    app: web
  ports:
    - port: 80
`;

test('the cluster view explains what Apply caused, at every screen size', async ({ vscode, page }) => {
  await applyNew(vscode, 'web.yaml', deploymentText('web', 3));
  const frame = await clusterView(page);
  await pauseAtStep(frame, 6);
  await takeScreens(vscode, 'replay');
  await returnToLive(frame);
  await readyPods(frame, 'web', 3);
  await takeScreens(vscode, 'applied');
});

test.describe('beside a running Deployment', () => {
  test.beforeEach(async ({ vscode }) => {
    await runWeb(vscode);
  });

  test('the cluster view shows which pod answered a packet to a Service, at every screen size', async ({
    vscode,
    page,
  }) => {
    await applyNew(vscode, 'web-service.yaml', service);
    const frame = await clusterPage(page);
    await codeLens(page, /\d+\.\d+\.\d+\.\d+/)
      .first()
      .waitFor();
    await runCommand(page, 'Send Request', 'web');
    await frame.locator('.card-sentence').filter({ hasText: '200 OK' }).waitFor();
    await takeScreens(vscode, 'packet');
    await frame.locator('.back').click();
  });

  test('the cluster view explains why a manifest was rejected, at every screen size', async ({ vscode, page }) => {
    await applyNew(vscode, 'other.yaml', deploymentText('other', 1).replace('      app: other', '      app: another'));
    await untilAnswer(page, /Apply failed/);
    await takeScreens(vscode, 'refused');
  });

  test('the cluster view names an image that cannot be pulled, at every screen size', async ({ vscode, page }) => {
    await applyNew(vscode, 'typo.yaml', deploymentText('typo', 1, 'ngnix:1.27'));
    await untilAnswer(page, /cannot start/);
    await takeScreens(vscode, 'no-image');
  });

  test('a Deployment that crashes is shown, and scaled to zero', async ({ vscode, page }) => {
    await test.step('the cluster view shows that a container crashes repeatedly, at every screen size', async () => {
      await applyNew(
        vscode,
        'crash.yaml',
        deploymentText('crash', 1, 'busybox:1.36', "          command: ['sh', '-c', 'exit 1']\n"),
      );
      const frame = await clusterPage(page);
      const pod = frame.locator('[data-object^="pods/default/crash-"]');
      await pod.waitFor();
      for (let tens = 0; tens < 3; tens += 1) await runCommand(page, 'Skip 10 Seconds');
      await pod.and(frame.getByRole('img', { name: /Error|CrashLoopBackOff/ })).waitFor();
      await takeScreens(vscode, 'crash');
    });
    await test.step('the menu of a Deployment in the picture scales it, and past requests say who deleted the pod', async () => {
      const frame = await clusterPage(page, 'Application');
      await frame.getByRole('img', { name: /^Deployment crash/ }).dispatchEvent('contextmenu', { button: 2 });
      await frame.getByRole('menuitem', { name: 'Scale' }).click();
      await giveAnswer(page, { prompt: 'How many pods', text: '0' });
      await clusterPage(page);
      await readyPods(frame, 'crash', 0);
      await runCommand(page, 'Search Past Requests');
      await frame.getByRole('textbox').fill('delete crash');
      await frame.getByRole('button', { name: /^ReplicaSet controller ?: delete Pod crash/ }).click();
      await pastBar(frame).waitFor();
      await frame.locator('.card-sentence', { hasText: /ReplicaSet controller.* delet/ }).waitFor();
      await returnToLive(frame);
    });
  });
});
