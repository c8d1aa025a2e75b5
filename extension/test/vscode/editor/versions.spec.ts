// Where the version of a running cluster shows, and the note on a field that older versions drop.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { runSample } from '../../drive/starting-states.ts';
import { openFile, runCommand, treeRow } from '../../drive/workbench-actions.ts';
import { deploymentText } from '../../manifests.ts';
import { test } from '../fixtures.ts';

test.beforeEach(async ({ page }) => {
  await runSample(page);
});

test('the tree shows the version of the cluster, and a note says from which version a field works', async ({
  page,
  folder,
  shoot,
}) => {
  await page.locator('.part.sidebar .monaco-list').first().press('End');
  await treeRow(page, /Control plane.*v1\.\d\d/).waitFor();
  // The list draws only the rows in sight, and the warnings of other open files would come first.
  await runCommand(page, 'View: Close All Editors');
  const file = path.join(folder, 'till.yaml');
  writeFileSync(file, deploymentText('till', 1, 'nginx:1.27', '      hostnameOverride: till.shop.example\n'));
  await openFile(page, 'till.yaml');
  await runCommand(page, 'Problems: Focus on Problems View');
  await page
    .locator('.markers-panel .monaco-list-row')
    .filter({ hasText: /hostnameOverride.* works from Kubernetes 1\.35/ })
    .first()
    .waitFor();
  await shoot('24-version-dark');
});
