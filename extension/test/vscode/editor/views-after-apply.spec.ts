// The cluster view after an Apply: its replay, past states and its text view.
import { card, chooseAction, clusterPage, inOrder, pauseAtStep, returnToLive } from '../../drive/cluster-page.ts';
import { runSample } from '../../drive/starting-states.ts';
import { takeScreenshots } from '../../drive/vscode-window.ts';
import { runCommand, until } from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

/** The components that create the pods of a Deployment, in causal order. */
const components = [
  /kubectl sent/,
  /The API server/,
  /etcd stored/,
  /The Deployment controller/,
  /The ReplicaSet controller/,
  /The scheduler/,
  /The kubelet/,
];

test.beforeEach(async ({ page }) => {
  await runSample(page);
});

test('the arrow keys move through a replay, and its sequence diagram lists all components in causal order', async ({
  vscode,
  page,
}) => {
  const frame = await clusterPage(page);
  await runCommand(page, 'Replay the Last Action');
  await pauseAtStep(frame, 6);
  await card(frame, 'The scheduler chose').waitFor();
  await takeScreenshots(vscode, '05-step');
  await chooseAction(frame, 'Sequence');
  const rows = frame.locator('kl-sequence').getByRole('option');
  await until(
    'all components',
    () => rows.allTextContents(),
    (found) => inOrder(found, components),
  );
  await rows.filter({ hasText: 'etcd stored' }).click();
  await card(frame, 'etcd stored').waitFor();
  await takeScreenshots(vscode, '05-sequence');
  await frame.getByRole('button', { name: 'Show every message' }).click();
  await rows.nth(15).waitFor();
  await frame.getByRole('button', { name: 'Show only the steps' }).click();
  await frame.locator('.back').click();
  await returnToLive(frame);
});

test('the cluster view marks a past state as past, and the tree then says that it shows the present', async ({
  vscode,
  page,
}) => {
  const frame = await clusterPage(page);
  const track = await frame.getByRole('slider').boundingBox();
  if (track === null) throw new Error('the timeline is not displayed');
  await frame.getByRole('slider').hover({ position: { x: track.width - 4, y: 24 } });
  await page.mouse.down();
  await page.mouse.move(track.x + track.width * 0.75, track.y + 24, { steps: 2 });
  await page.mouse.up();
  await card(frame, /as it was .* ago/).waitFor();
  await page.locator('.part.sidebar > .title').getByText('Resources (now)').waitFor();
  await takeScreenshots(vscode, '06-past');
  await returnToLive(frame);
  await page.locator('.part.sidebar > .title').getByText('Resources (now)').waitFor({ state: 'hidden' });
});

test('the text view describes the steps of the request', async ({ vscode, page }) => {
  const frame = await clusterPage(page);
  await frame.getByRole('slider').press('t');
  await frame.locator('kl-text').getByText('The scheduler chose').first().waitFor();
  await takeScreenshots(vscode, '07-text');
  await frame.getByRole('slider').press('t');
  await frame.locator('kl-architecture').waitFor();
});
