// Steps with information from the API server: descriptions of fields, rejected manifests, missing features, and
// requests of kubectl.
import { readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { ask, configMaps } from '../suite/served.ts';
import { card, clusterPage } from './cluster-page.ts';
import {
  clickLens,
  clickText,
  closeTab,
  codeLens,
  editorTab,
  hoverText,
  openFile,
  runCommand,
  statusItem,
  typeOver,
  until,
  webview,
} from './workbench-actions.ts';
import { type Step, takeScreenshots } from './step.ts';

export const apiServer: readonly Step[] = [
  {
    name: 'a hover over a field shows its description from the API',
    async act(context) {
      const { page } = context;
      await editorTab(page, 'deployment.yaml').click();
      await hoverText(page, 'replicas', 'Number of desired pods');
      await context.shoot('13-hover-dark');
      await page.mouse.move(700, 700);
    },
  },
  {
    name: 'an error that only the server can detect is underlined at its field and explained in the cluster view, without a notification',
    async act(context) {
      const { page } = context;
      await editorTab(page, 'deployment.yaml').click();
      await openFile(page, 'deployment.yaml');
      await clickText(page, 'matchLabels');
      await page.keyboard.press('ArrowDown');
      await page.keyboard.press('End');
      await page.keyboard.type('-other');
      await page.keyboard.press('Escape');
      const frame = await clusterPage(page);
      const applyRejected = async (): Promise<void> => {
        await runCommand(page, 'Notifications: Clear All Notifications');
        await editorTab(page, 'deployment.yaml').click();
        await runCommand(page, 'Apply File');
        await page.locator('.monaco-editor .squiggly-error').first().waitFor();
        await card(frame, /Apply failed for deployment\.yaml, line \d+/).waitFor();
      };
      await takeScreenshots(context, '14-refused', applyRejected);
      if ((await toast(page, 'Rejected').count()) > 0)
        throw new Error('a notification repeats the error that the cluster view shows');
      await runCommand(page, 'Notifications: Clear All Notifications');
      await editorTab(page, 'deployment.yaml').click();
      await typeOver(page, 'web-other', 'app: web');
      await page.locator('.monaco-editor .squiggly-error').first().waitFor({ state: 'hidden' });
    },
  },
  {
    name: 'a CodeLens says what the cluster does not implement of a kind, and a click on it opens the table of all kinds',
    async act(context) {
      const { page } = context;
      writeFileSync(path.join(context.folder, 'priority-level.yaml'), priorityLevel);
      await openFile(page, 'priority-level.yaml');
      await codeLens(page, 'Simplified').and(page.locator('[title*="requests are not queued"]')).first().waitFor();
      await context.shoot('15-simplified-dark');
      await clickLens(page, 'Simplified');
      await editorTab(page, 'Kubelab Manual').waitFor();
      await webview(page, 'h1:has-text("What kubelab implements")');
      await takeScreenshots(context, '16-coverage');
      await closeTab(page, 'Kubelab Manual');
      await closeTab(page, 'priority-level.yaml');
    },
  },
  {
    name: 'the status bar shows the port while the cluster is served to kubectl',
    async act(context) {
      const { page } = context;
      await runCommand(page, 'Serve the Cluster to kubectl');
      await statusItem(page, /kubectl :\d+/).waitFor();
      await takeScreenshots(context, '17-served');
    },
  },
];

export const pendingWrites: readonly Step[] = [
  {
    name: 'a write is shown as pending while time is paused, and is answered after time resumes',
    async act(context) {
      const { page } = context;
      const kubeconfig = findKubeconfig(context.folder);
      await runCommand(page, 'Notifications: Clear All Notifications');
      await runCommand(page, 'Pause Time');
      await statusItem(page, 'paused').waitFor();
      const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'patient' } };
      const answer = ask(kubeconfig, configMaps, object);
      const frame = await clusterPage(page);
      await card(frame, 'is waiting for a response to').waitFor();
      await statusItem(page, 'request waiting').waitFor();
      await context.shoot('19-waits-dark');
      await frame.getByRole('button', { name: 'Run cluster' }).click();
      const { status } = await answer;
      if (status !== 201) throw new Error(`the write was answered ${status}`);
      await until(
        'no pending request',
        () => statusItem(page, 'request waiting').count(),
        (count) => count === 0,
      );
      await runCommand(page, 'Stop Serving the Cluster to kubectl');
      await statusItem(page, /kubectl :\d+/).waitFor({ state: 'hidden' });
    },
  },
];

const priorityLevel = `apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata:
  name: batch
spec:
  type: Limited
  limited:
    limitResponse:
      type: Reject
`;

/** Finds the kubeconfig in the profile of VS Code, which is in the same parent folder as the workspace. */
function findKubeconfig(folder: string): string {
  const storage = path.join(path.dirname(folder), 'user-data/User/workspaceStorage');
  const found = readdirSync(storage, { recursive: true, encoding: 'utf8' }).find((file) =>
    file.endsWith('/serve/kubeconfig'),
  );
  if (found === undefined) throw new Error(`there is no kubeconfig in ${storage}`);
  return path.join(storage, found);
}

function toast(page: Page, text: string | RegExp): Locator {
  return page.locator('.notifications-toasts .notification-list-item').filter({ hasText: text }).first();
}
