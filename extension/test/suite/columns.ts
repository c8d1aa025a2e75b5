// Tests that lesson page, file and cluster view get separate columns, in whatever order the user or the extension opens
// them.
import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { exported, openSample, until } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

/** The active tab of each column, from left to right. */
function columns(): readonly string[] {
  const fromLeftToRight = [...vscode.window.tabGroups.all].sort((a, b) => a.viewColumn - b.viewColumn);
  return fromLeftToRight.map(({ activeTab }) => {
    if (activeTab === undefined) return 'empty';
    const { input } = activeTab;
    if (input instanceof vscode.TabInputText) return input.uri.path.split('/').at(-1) ?? '';
    if (input instanceof vscode.TabInputWebview) return /lesson$|home$/.exec(input.viewType)?.[0] ?? 'cluster view';
    return 'other';
  });
}

const untilColumns = (...expected: readonly string[]): Promise<unknown> =>
  until(expected.join(' | '), columns, (found) => found.join() === expected.join());

export const separateColumns: readonly SuiteTest[] = [
  {
    name: 'the lesson page opens left of a manifest',
    cluster: 'stopped',
    async run() {
      await openSample('deployment.yaml');
      await vscode.commands.executeCommand('kubelab.openLesson', 'lessons/dns');
      await untilColumns('lesson', 'deployment.yaml');
    },
  },
  {
    name: 'the lesson page opens left of a manifest and the cluster view',
    cluster: 'stopped',
    async run() {
      await openSample('deployment.yaml');
      exported().app.clusterView.show();
      await untilColumns('deployment.yaml', 'cluster view');
      await vscode.commands.executeCommand('workbench.action.focusFirstEditorGroup');
      await vscode.commands.executeCommand('kubelab.openLesson', 'lessons/dns');
      await untilColumns('lesson', 'deployment.yaml', 'cluster view');
      await until(
        'one tab in each column',
        () => vscode.window.tabGroups.all.map(({ tabs }) => tabs.length),
        (counts) => counts.join() === '1,1,1',
      );
    },
  },
  {
    name: 'a manifest that opens over the lesson page moves between it and the cluster view',
    cluster: 'stopped',
    async run() {
      await vscode.commands.executeCommand('kubelab.openLesson', 'lessons/dns');
      await untilColumns('lesson');
      exported().app.clusterView.show();
      await untilColumns('lesson', 'cluster view');
      await vscode.commands.executeCommand('workbench.action.focusFirstEditorGroup');
      // A click in the file explorer runs the same command.
      const [file] = await vscode.workspace.findFiles('service.yaml');
      await vscode.commands.executeCommand('vscode.open', file);
      await untilColumns('lesson', 'service.yaml', 'cluster view');
      await vscode.commands.executeCommand('workbench.action.focusFirstEditorGroup');
      await vscode.commands.executeCommand('kubelab.openSample', 'deployment.yaml');
      await untilColumns('lesson', 'deployment.yaml', 'cluster view');
    },
  },
  {
    name: 'a link to the text of a lesson that no longer exists opens Home',
    cluster: 'stopped',
    async run() {
      exported().app.clusterView.show();
      await untilColumns('cluster view');
      await vscode.commands.executeCommand('kubelab.openLessonText', 'first-deployment/start');
      await untilColumns('home');
    },
  },
  {
    name: 'other pages of VS Code still open over a manifest',
    cluster: 'stopped',
    async run() {
      await openSample('deployment.yaml');
      await vscode.commands.executeCommand('workbench.action.openSettings2');
      await until(
        'the settings',
        () => vscode.window.tabGroups.activeTabGroup.tabs.length,
        (count) => count === 2,
      );
      // The extension sees the tabs in their order, so it has left the settings alone if it places a later tab.
      exported().app.clusterView.show();
      await untilColumns('other', 'cluster view');
      assert.deepEqual(
        vscode.window.tabGroups.all.map(({ tabs }) => tabs.length),
        [2, 1],
      );
    },
  },
];
