// Steps after the first Apply: they check the tree, the cluster view, its replay, past states and its text view.
import { card, clusterPage, inOrder, pauseAtStep, returnToLive, chooseAction } from './cluster-page.ts';
import { expandRow, openSideBar, runCommand, treeRows, until } from './workbench-actions.ts';
import { type Step, takeScreenshots } from './step.ts';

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

export const viewsAfterApply: readonly Step[] = [
  {
    name: 'the tree shows 3/3 ready pods after Apply, without a refresh',
    async act({ page }) {
      await openSideBar(page, 'Kubelab');
      await expandRow(page, 'default');
      await until(
        '3/3 in the tree',
        () => treeRows(page),
        (rows) => rows.some((row) => row.includes('web') && row.includes('3/3')),
      );
    },
  },
  {
    name: 'the arrow keys move through a replay, and its sequence diagram lists all components in causal order',
    async act(context) {
      const frame = await clusterPage(context.page);
      await runCommand(context.page, 'Replay the Last Action');
      await pauseAtStep(frame, 6);
      await card(frame, 'The scheduler chose').waitFor();
      await takeScreenshots(context, '05-step');
      await chooseAction(frame, 'Sequence');
      const rows = frame.locator('kl-sequence').getByRole('option');
      await until(
        'all components',
        () => rows.allTextContents(),
        (found) => inOrder(found, components),
      );
      await rows.filter({ hasText: 'etcd stored' }).click();
      await card(frame, 'etcd stored').waitFor();
      await takeScreenshots(context, '05-sequence');
      await frame.getByRole('button', { name: 'Show every message' }).click();
      await rows.nth(15).waitFor();
      await frame.getByRole('button', { name: 'Show only the steps' }).click();
      await frame.locator('.back').click();
      await returnToLive(frame);
    },
  },
  {
    name: 'the cluster view marks a past state as past, and the tree then says that it shows the present',
    async act(context) {
      const { page } = context;
      const frame = await clusterPage(page);
      const track = await frame.getByRole('slider').boundingBox();
      if (track === null) throw new Error('the timeline is not displayed');
      await frame.getByRole('slider').hover({ position: { x: track.width - 4, y: 24 } });
      await page.mouse.down();
      await page.mouse.move(track.x + track.width * 0.75, track.y + 24, { steps: 2 });
      await page.mouse.up();
      await card(frame, /as it was .* ago/).waitFor();
      await page.locator('.part.sidebar > .title').getByText('Resources (now)').waitFor();
      await takeScreenshots(context, '06-past');
      await returnToLive(frame);
      await page.locator('.part.sidebar > .title').getByText('Resources (now)').waitFor({ state: 'hidden' });
    },
  },
  {
    name: 'the text view describes the steps of the request',
    async act(context) {
      const frame = await clusterPage(context.page);
      await frame.getByRole('slider').press('t');
      await frame.locator('kl-text').getByText('The scheduler chose').first().waitFor();
      await takeScreenshots(context, '07-text');
      await frame.getByRole('slider').press('t');
      await frame.locator('kl-architecture').waitFor();
    },
  },
];
