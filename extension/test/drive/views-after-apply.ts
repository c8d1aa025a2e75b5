// Steps after the first Apply: they check the tree, the cluster view, its trace, past states and its text view.
import { clusterPage, goToStepOf, inOrder, lanes, openTrace, pastBar, readyPods, returnToLive } from './cluster-page.ts';
import { expandRow, openSideBar, runCommand, statusItem, treeRows, until } from './workbench-actions.ts';
import { type Step, takeScreenshots } from './step.ts';

/** The components that create the pods of a Deployment, in causal order. */
const components = [/api ?server/i, /etcd/i, /deployment/i, /replica ?set/i, /scheduler/i, /kubelet/i];

export const viewsAfterApply: readonly Step[] = [
  {
    name: 'the tree shows 3/3 ready pods after Apply, without a refresh',
    async act({ page }) {
      await openSideBar(page, 'Kubelab');
      await expandRow(page, 'Namespaces');
      await expandRow(page, 'default');
      await expandRow(page, 'Workloads');
      await until(
        '3/3 in the tree',
        () => treeRows(page),
        (rows) => rows.some((row) => row.includes('web') && row.includes('3/3')),
      );
    },
  },
  {
    name: 'the cluster view replays the request after Apply, and shows three ready pods when it returns to live',
    async act(context) {
      const frame = await clusterPage(context.page);
      await takeScreenshots(context, '03-follow');
      await returnToLive(frame);
      await readyPods(frame, 'web', 3);
      await takeScreenshots(context, '04-applied');
    },
  },
  {
    name: 'the trace of an applied Deployment lists all components in causal order',
    async act(context) {
      await runCommand(context.page, 'Show Trace of the Last Request');
      const frame = await clusterPage(context.page);
      await openTrace(frame);
      await until(
        'all lanes',
        () => lanes(frame),
        (found) => inOrder(found, components),
      );
      // The command also starts a replay. A key stops it.
      await pastBar(frame).waitFor();
      await goToStepOf(context.page, frame, /^(?:kube-)?scheduler$/i);
      await takeScreenshots(context, '05-trace');
    },
  },
  {
    name: 'the cluster view marks a past state as past, and the tree and the status bar then say that they show the present',
    async act(context) {
      const { page } = context;
      const frame = await clusterPage(page);
      const scrubber = frame.locator('kl-trace .scrubber');
      const box = await scrubber.boundingBox();
      if (box === null) throw new Error('the scrubber is not displayed');
      await scrubber.click({ position: { x: box.width * 0.6, y: 14 } });
      await pastBar(frame).getByText(/ago$/).first().waitFor();
      await page.locator('.part.sidebar > .title').getByText('Cluster (now)').waitFor();
      await statusItem(page, 'Cluster now').waitFor();
      await takeScreenshots(context, '06-past');
      await returnToLive(frame);
      await page.locator('.part.sidebar > .title').getByText('Cluster (now)').waitFor({ state: 'hidden' });
      await statusItem(page, 'Cluster now').waitFor({ state: 'hidden' });
    },
  },
  {
    name: 'the text view describes the steps of the trace',
    async act(context) {
      const frame = await clusterPage(context.page);
      await frame.locator('kl-trace .trace').press('t');
      await frame
        .getByText(/Scheduler\. Observed:/)
        .first()
        .waitFor();
      await takeScreenshots(context, '07-text');
      await frame.locator('kl-trace .trace').press('t');
      await frame.locator('kl-stage').first().waitFor();
    },
  },
];
