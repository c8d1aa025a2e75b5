// Steps with a running Deployment: a diff, a deleted pod, a killed scheduler, and a packet to its Service.
import { card, clusterPage, openExplanation, podLabels, readyPods } from './cluster-page.ts';
import {
  chooseInMenu,
  clickLens,
  codeLens,
  closeTab,
  editorTab,
  expandRow,
  runCommand,
  statusItem,
  treeRowNamed,
  treeRow,
  treeRows,
  typeOver,
  until,
  webview,
} from './workbench-actions.ts';
import { type Step, takeScreenshots } from './step.ts';

export const runningDeployment: readonly Step[] = [
  {
    name: 'the Diff lens compares a change with the cluster before it is applied',
    async act(context) {
      const { page } = context;
      await editorTab(page, 'deployment.yaml').click();
      await typeOver(page, 'replicas', 'replicas: 4');
      const diff = page.locator('.diff-editor, .monaco-diff-editor').first();
      await codeLens(page, /Apply:\sreplaces\s3\spods,\sadds\s1\spod/).waitFor();
      await clickLens(page, 'edited');
      await diff.waitFor();
      await page.locator('.monaco-diff-editor .line-insert').first().waitFor();
      await takeScreenshots(context, '09-diff');
      await closeTab(page, 'web: in the cluster');
      await editorTab(page, 'deployment.yaml').click();
      await typeOver(page, 'replicas', 'replicas: 3');
    },
  },
  {
    name: 'a deleted pod of a Deployment is replaced',
    async act(context) {
      const { page } = context;
      const frame = await clusterPage(page);
      const before = await readyPods(frame, 'web', 3);
      await expandRow(page, /^web\s*Deployment/);
      const victim = /web-[\w-]+/.exec(before[0] ?? '')?.[0] ?? '';
      await chooseInMenu(page, treeRowNamed(page, victim), 'Delete');
      await statusItem(page, `kubectl delete pod/${victim}`).waitFor();
      const isReplaced = (labels: readonly string[]): boolean =>
        labels.length === 3 && !labels.some((label) => label.includes(victim));
      await until(`${victim} replaced`, () => podLabels(frame, 'web'), isReplaced);
      await readyPods(frame, 'web', 3);
      await takeScreenshots(context, '10-replaced');
    },
  },
  {
    name: 'a pod shows its node and age, and the events open as a table',
    async act({ page, shoot }) {
      await treeRow(page, /node-\d · <?\d+m/).waitFor();
      await treeRowNamed(page, 'Events').click();
      await (await webview(page, '.events')).getByRole('row', { name: 'Scheduled' }).first().waitFor();
      await shoot('10-events-dark');
      await closeTab(page, 'Events');
    },
  },
  {
    name: 'the button in the row of a pod opens its box, and Back returns',
    async act({ page, shoot }) {
      const frame = await clusterPage(page);
      const [label = ''] = await readyPods(frame, 'web', 3);
      const pod = /web-[\w-]+/.exec(label)?.[0] ?? '';
      const row = treeRowNamed(page, pod);
      await row.hover();
      await row.getByRole('button', { name: 'Look Inside' }).click();
      await frame.locator(`.crumb-here[title="Pod ${pod}"]`).waitFor();
      await frame.locator('kl-box text').filter({ hasText: 'nginx' }).first().waitFor();
      await shoot('10-inside-dark');
      await frame.locator('.back').click();
      await frame.locator('kl-architecture').waitFor();
    },
  },
  {
    name: 'a killed component is shown as down until it is restarted',
    async act(context) {
      const { page } = context;
      await runCommand(page, 'Kill a Component', 'kube-scheduler');
      // The row of the fault moves all other rows.
      await treeRow(page, 'kube-scheduler is killed').waitFor();
      await expandRow(page, 'Control plane');
      await until(
        'the scheduler is down',
        () => treeRows(page),
        (rows) => rows.some((row) => /kube-scheduler.*down/.test(row)),
      );
      await takeScreenshots(context, '11-killed');
      await runCommand(page, 'Restart a Component', 'kube-scheduler');
      await until(
        'the scheduler is back',
        () => treeRows(page),
        (rows) => rows.some((row) => /kube-scheduler/.test(row) && !/down/.test(row)),
      );
    },
  },
  {
    name: 'the cluster view shows how a packet to a Service reaches a pod, and the answer',
    async act(context) {
      const { page } = context;
      const frame = await clusterPage(page);
      // VS Code reuses the rows of earlier lists. Their hidden forecasts contain "web", too.
      await runCommand(page, 'Send Request', 'LoadBalancer');
      await card(frame, '200 OK').waitFor();
      await takeScreenshots(context, '12-packet');
      await openExplanation(frame);
      await frame.getByText('The packet, hop by hop').click();
      await frame
        .getByText(/KUBE-SEP|DNAT/)
        .first()
        .waitFor();
      await context.shoot('12-packet-why-dark');
      await frame.locator('.explain-button').click();
      await frame.locator('.back').click();
    },
  },
];
