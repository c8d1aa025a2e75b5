// A kind that the cluster implements only in part.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { runSample } from '../../drive/starting-states.ts';
import { takeScreenshots } from '../../drive/vscode-window.ts';
import { clickLens, codeLens, editorTab, openFile, webview } from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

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

test.beforeEach(async ({ page }) => {
  await runSample(page);
});

test('a CodeLens says what the cluster does not implement of a kind, and a click on it opens the table of all kinds', async ({
  vscode,
  page,
  folder,
  shoot,
}) => {
  writeFileSync(path.join(folder, 'priority-level.yaml'), priorityLevel);
  await openFile(page, 'priority-level.yaml');
  await codeLens(page, 'Simplified').and(page.locator('[title*="requests are not queued"]')).first().waitFor();
  await shoot('15-simplified-dark');
  await clickLens(page, 'Simplified');
  await editorTab(page, 'Kubelab Manual').waitFor();
  await webview(page, 'h1:has-text("What kubelab implements")');
  await takeScreenshots(vscode, '16-coverage');
});
