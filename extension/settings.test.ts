// Tests how settings are read, and that notifications show no links.
import { expect, test } from 'vitest';
import type * as vscode from 'vscode';
import { showError, showInformation, showWarning } from './notifications.ts';
import { readSetting, type SettingName } from './settings.ts';
import { useWorkbench } from './test/stand-in/vscode.ts';
import { Workbench } from './test/stand-in/workbench.ts';

test.each<[SettingName, unknown, unknown]>([
  ['kubelab.workers', 5, 5],
  ['kubelab.workers', '5', 3],
  ['kubelab.workers', undefined, 3],
  ['kubelab.runtime', 'docker', 'docker'],
  ['kubelab.runtime', 'podman', 'containerd'],
  ['kubelab.etcdMembers', 5, 5],
  ['kubelab.etcdMembers', 2, 0],
  ['kubelab.ignoredWarnings', ['a'], ['a']],
  ['kubelab.ignoredWarnings', { a: 1 }, []],
  ['kubelab.ignoredWarnings', [1], []],
  ['kubelab.openClusterViewOnApply', false, false],
  ['kubelab.openClusterViewOnApply', 'no', true],
])('the setting %s with the value %j counts as %j', (name, value, expected) => {
  const { workspace } = new Workbench({ user: new Map([[name, value]]), workspace: new Map() });
  expect(readSetting(workspace.getConfiguration() as vscode.WorkspaceConfiguration, name)).toEqual(expected);
});

test('a link in the text of a notification stays text', () => {
  const window = new Workbench({ user: new Map(), workspace: new Map() });
  useWorkbench(window);
  for (const show of [showInformation, showWarning, showError]) void show('[a](command:b) and `[c]`(command:d)', 'OK');
  expect(window.screen.lines).toEqual(
    ['information', 'warning', 'error'].map((kind) => `  ${kind}: [a] (command:b) and [c] (command:d) [OK]`),
  );
});
