// Uses the extension in VS Code for the web, without a server: lessons, a reload, a virtual workspace, a chart, a
// session and a rehearsal.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { clusterPage } from './cluster-page.ts';
import { downloadQuestion } from './download-question.ts';
import { sitExam } from './exam.ts';
import { lessonPage, typeInTerminal, untilText } from './lesson.ts';
import { openApp } from './open-app.ts';
import { reload } from './saved-cluster.ts';
import { solving } from './solving.ts';
import type { Step } from './step.ts';
import {
  giveAnswer,
  clickLens,
  closeList,
  findInPalette,
  codeLens,
  editorTab,
  openSideBar,
  runCommand,
  treeRow,
  typeOver,
  webview,
} from './workbench-actions.ts';

export function inWebHost({ isWhole }: { readonly isWhole: boolean }): readonly Step[] {
  const lessons = isWhole ? [1, 2, 3, 4, 5, 6] : [3];
  const exam = (): readonly Step[] => sitExam({ exam: 'CKA', seed: 1, isWhole: false });
  const rest = isWhole
    ? [
        solving('drills', 1),
        virtualWorkspace,
        downloadQuestion('Trust and Download'),
        session,
        chart,
        rehearsal,
        ...exam(),
      ]
    : [virtualWorkspace, downloadQuestion('Trust and Download'), ...openApp({ hasPorts: false })];
  return [...lessons.map((number) => solving('lessons', number)), withoutPorts, afterReload(lessons), ...rest];
}

const withoutPorts: Step = {
  name: 'on the web, the extension and the cluster run in web workers, and the palette offers no real port',
  async act({ page }) {
    const names = await Promise.all(
      page.workers().map((worker) => worker.evaluate<string>('self.name').catch(() => '')),
    );
    for (const name of [/ExtensionHostWorker/, /The cluster/]) assert.match(names.join(), name);
    await page.locator('.editor-group-container .xterm').click();
    await findInPalette(page, '>Kubelab: Open', 'Open Cluster View');
    const list = page.locator('.quick-input-list');
    assert.doesNotMatch(await list.innerText(), /Your Own kubectl|in Browser/);
    await closeList(page);
  },
};

function afterReload(lessons: readonly number[]): Step {
  return {
    name: 'on the web, a reload keeps the cluster, the files of the lesson and the progress',
    async act(context) {
      const { page } = context;
      await typeInTerminal(page, 'echo file > note.txt; kubectl create configmap kept --from-literal=in=cluster');
      await untilTerminalShows(page, 'configmap/kept created');
      await reload(page);
      await untilText(await lessonPage(page), 'Lesson passed');
      await untilTerminalShows(page, '$');
      await typeInTerminal(page, 'echo "$(cat note.txt) and $(kubectl get configmap kept -o jsonpath={.data.in})"');
      await untilTerminalShows(page, 'file and cluster');
      await (await clusterPage(page)).locator('.time-bar').waitFor();
      await context.shoot('web-reloaded');
      await openSideBar(page, 'Lessons');
      await page
        .locator('.part.sidebar')
        .getByText(new RegExp(`^${lessons.length} of \\d+ lessons`))
        .waitFor();
    },
  };
}

const virtualWorkspace: Step = {
  name: 'on the web, the terminal writes a file of a virtual workspace, which is checked and applied',
  async act(context) {
    const { page } = context;
    await runCommand(page, 'Kubelab: Stop Cluster');
    await runCommand(page, 'View: Close All Editors');
    await runCommand(page, 'Kubelab: Open a Terminal');
    await typeInPanel(page, 'kubectl create deployment till --image=nginx:1.27 --dry-run=client -o yaml > till.yaml');
    await openInExplorer(page, 'till.yaml');
    await typeOver(page, 'replicas', 'replicas: many');
    await page.locator('.squiggly-error').first().waitFor();
    await typeOver(page, 'replicas', 'replicas: 2');
    await page.keyboard.press('Control+s');
    await clickLens(page, 'Apply');
    await codeLens(page, '2/2 ready').first().waitFor();
    await context.shoot('web-workspace');
  },
};

const session: Step = {
  name: 'on the web, a session file brings a deleted Deployment back',
  async act({ page }) {
    // A test cannot click in the dialogs of the operating system, so these two choose a file of the browser's own disk.
    await page.evaluate(async () => {
      const file = await (await navigator.storage.getDirectory()).getFileHandle('session.kubelab', { create: true });
      Object.assign(window, { showSaveFilePicker: async () => file, showOpenFilePicker: async () => [file] });
    });
    await runCommand(page, 'Kubelab: Save Session');
    await page.locator('.notifications-toasts').getByText('Saved session.kubelab').waitFor();
    await runCommand(page, 'Notifications: Clear All Notifications');
    await typeInPanel(page, 'kubectl delete deployment till');
    await codeLens(page, '2/2 ready').waitFor({ state: 'hidden' });
    await runCommand(page, 'Kubelab: Open a Session File');
    await codeLens(page, '2/2 ready').first().waitFor();
  },
};

const chart: Step = {
  name: 'on the web, the sample chart is rendered, checked and installed, and the sample overlay is applied',
  async act(context) {
    const { page } = context;
    await runCommand(page, 'View: Close All Editors');
    await runCommand(page, 'View: Toggle Panel Visibility');
    await runCommand(page, 'Kubelab: Open a Sample Chart');
    await clickLens(page, 'Preview');
    await giveAnswer(page, 'only the defaults');
    await editorTab(page, 'greeter (rendered)').waitFor();
    await typeOver(page, 'ClusterIP', 'type: Cluster');
    await page.locator('.squiggly-error').first().waitFor();
    await context.shoot('web-chart');
    await typeOver(page, 'Cluster', 'type: ClusterIP');
    await page.keyboard.press('Control+s');
    await editorTab(page, 'greeter (rendered)').click({ button: 'middle' });
    await clickLens(page, 'Install release greeter');
    await codeLens(page, /Upgrade\srelease/)
      .first()
      .waitFor();
    await runCommand(page, 'Kubelab: Open a Sample Overlay');
    await clickLens(page, 'Apply overlay prod');
    await codeLens(page, /2\/2\sobjects|(?<!of\s)2\sobjects\sin/)
      .first()
      .waitFor();
  },
};

const rehearsal: Step = {
  name: 'on the web, a rehearsal reads an overlay with its base, and has findings',
  async act(context) {
    await runCommand(context.page, 'Kubelab: Rehearse');
    const report = await webview(context.page, '.rehearsal');
    await report.getByRole('heading', { level: 1, name: /\d finding/ }).waitFor({ timeout: 600_000 });
    await context.shoot('web-rehearsal');
  },
};

async function openInExplorer(page: Page, name: string): Promise<void> {
  await runCommand(page, 'View: Show Explorer');
  await treeRow(page, name).dblclick();
}

async function typeInPanel(page: Page, line: string): Promise<void> {
  await page.locator('.part.panel .xterm-rows').filter({ hasText: '$' }).waitFor();
  await page.locator('.part.panel .xterm').click();
  await page.keyboard.type(`${line}\n`);
}

function untilTerminalShows(page: Page, text: string): Promise<void> {
  return page.locator('.editor-group-container .xterm-rows').filter({ hasText: text }).waitFor();
}
