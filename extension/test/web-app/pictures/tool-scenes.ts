// The scenes of the editor, the terminal, the debugger, rehearsals and links.
import { deploymentText, serviceText, together } from '../../manifests.ts';
import { openText, ready, runCommand, shareCluster } from '../file-steps.ts';
import { largeView, moveSplitter, PLAYGROUND, pane, run, type Scene, startSample, viewTab } from './scene.ts';

export const toolScenes: Readonly<Record<string, Scene>> = {
  chart: {
    address: PLAYGROUND,
    window: [1000, 620],
    async act(tab) {
      // A chart has no draft, and an empty Application picture never counts as drawn.
      await viewTab(await ready(tab), 'Architecture');
      await runCommand(tab, 'Open a Sample Chart');
      await tab.editor.getByText('ClusterIP').waitFor();
      await moveSplitter(tab, 'Width of the lesson', 720);
      await tab.replaceText((await tab.copyText()).replace('ClusterIP', 'Cluster'));
      await tab.editor.locator('.cm-lintRange-error').waitFor();
      await tab.page.keyboard.press('F8');
      return [pane(tab, 'editing')];
    },
  },
  rehearsal: {
    address: PLAYGROUND,
    window: [1160, 800],
    async act(tab) {
      await openText(await ready(tab), 'web.yaml', together(deploymentText('web', 2), serviceText('web', 'ClusterIP')));
      await largeView(tab, 'Application');
      await runCommand(tab, 'Rehearse');
      const report = tab.page.frameLocator('iframe[data-view="kubelab.rehearsal"]');
      await report.getByRole('heading', { level: 1, name: /\d findings/ }).waitFor();
      return [report.owner()];
    },
  },
  breakpoint: {
    address: PLAYGROUND,
    window: [1400, 742],
    async act(tab) {
      await runCommand(await ready(tab), 'Add a Breakpoint', 'A component writes', 'kube-scheduler');
      await moveSplitter(tab, 'Height of the terminal', 330);
      await tab.type('clear');
      await tab.type('kubectl create deployment web --image=nginx');
      await tab.page.locator('.debugger').getByText('Scheduler changed Pod').first().click();
      return [pane(tab, 'terminals')];
    },
  },
  vi: {
    address: PLAYGROUND,
    window: [1040, 700],
    async act(tab) {
      await moveSplitter(await ready(tab), 'Height of the terminal', 340);
      await run(tab, 'export KUBELAB_EDITOR=terminal');
      await tab.type("vi -c 'set number' first-app.yaml");
      await tab.untilTerminalShows('apiVersion');
      await tab.page.keyboard.type('7G$s5');
      await tab.untilTerminalShows(/replicas: 5.*INSERT/);
      return [pane(tab, 'terminals')];
    },
  },
  share: {
    address: PLAYGROUND,
    window: [1000, 700],
    async act(tab) {
      await startSample(tab);
      await run(tab, 'kubectl create secret generic db --from-literal=user=shop');
      await shareCluster(tab);
      await tab.page.locator('.share-warning').first().waitFor();
      return [tab.page.locator('dialog[open]')];
    },
  },
};
