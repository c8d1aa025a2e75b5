// Steps that break a node from the explorer and repair it in the cluster view. They need the Deployment `web` with 3 pods.
import { clusterPage } from './cluster-page.ts';
import type { Step } from './step.ts';
import { chooseInMenu, expandRow, openSideBar, pick, retry, runCommand, treeRow, treeRowNamed } from './workbench-actions.ts';

export const faults: readonly Step[] = [
  {
    name: 'the menu of a node offers faults, a dialog shows the forecast, and the explorer lists the active fault',
    async act({ page, screenshots }) {
      await openSideBar(page, 'Kubelab');
      await expandRow(page, 'Nodes');
      await chooseInMenu(page, treeRowNamed(page, 'node-1'), 'Apply a Fault');
      await pick(page, 'Switch a machine off');
      const dialog = page.locator('.monaco-dialog-box');
      await dialog.getByText(/After about \d+ s node-1 is NotReady/).waitFor();
      await page.screenshot({ path: `${screenshots}/22-forecast-dark.png` });
      await dialog.getByRole('button', { name: 'Apply the Fault' }).click();
      await treeRow(page, 'node-1 is switched off').waitFor();
    },
  },
  {
    name: 'the cluster view marks the fault, opens its report, and repairs it',
    async act({ page, screenshots }) {
      await runCommand(page, 'Kubelab: Open Cluster View');
      const view = await clusterPage(page);
      await view.locator('[aria-description*="Machine off"]').first().waitFor();
      const strip = view.getByRole('region', { name: 'Active faults' });
      await strip.getByRole('button', { name: 'node-1 is switched off', exact: true }).click();
      await page.locator('.monaco-editor').getByText('What happened').first().waitFor();
      await page.screenshot({ path: `${screenshots}/23-fault-dark.png` });
      // VS Code loads the view again when the report moves to a column of its own.
      await retry(async (timeout) => (await clusterPage(page)).getByRole('button', { name: /^Repair:/ }).click({ timeout }));
      await treeRow(page, 'Active faults').waitFor({ state: 'hidden' });
      await page.locator('.monaco-editor').getByText('the fault ended').first().waitFor();
      await runCommand(page, 'View: Close All Editors');
    },
  },
];
