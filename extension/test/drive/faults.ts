// Steps that break a node from the explorer and repair it in the cluster view. They need the Deployment `web` with 3 pods.
import { clusterPage } from './cluster-page.ts';
import type { Step } from './step.ts';
import { answerQuestions, chooseInMenu, expandRow, openSideBar, runCommand, treeRow, treeRowNamed } from './workbench-actions.ts';

export const faults: readonly Step[] = [
  {
    name: 'the menu of a node offers faults, a dialog shows the forecast, and the explorer lists the active fault',
    async act({ page, screenshots }) {
      await openSideBar(page, 'Kubelab');
      await expandRow(page, 'Nodes');
      await answerQuestions(page, () => chooseInMenu(page, treeRowNamed(page, 'node-1'), 'Apply a Fault'), ['Switch a machine off']);
      const dialog = page.locator('.monaco-dialog-box');
      await dialog.getByText(/After about \d+ s node-1 is NotReady/).waitFor();
      await page.screenshot({ path: `${screenshots}/22-forecast-dark.png` });
      await dialog.getByRole('button', { name: 'Apply the Fault' }).click();
      await treeRow(page, 'node-1 is switched off').waitFor();
    },
  },
  {
    name: 'the cluster view marks the fault and repairs it, and the report follows',
    async act({ page, screenshots }) {
      await chooseInMenu(page, treeRow(page, 'node-1 is switched off'), 'Show What a Fault Did');
      await page.locator('.monaco-editor').getByText('What happened').first().waitFor();
      await runCommand(page, 'Kubelab: Open Cluster View');
      const view = await clusterPage(page);
      await view.locator('[aria-description*="Machine off"]').first().waitFor();
      await page.screenshot({ path: `${screenshots}/23-fault-dark.png` });
      await view.getByRole('button', { name: 'Repair: node-1 is switched off' }).click();
      await treeRow(page, 'Active faults').waitFor({ state: 'hidden' });
      await page.locator('.monaco-editor').getByText('the fault ended').first().waitFor();
      await runCommand(page, 'View: Close All Editors');
    },
  },
];
