// Less common states: a lost node, a Deployment with 250 pods, a reset of the cluster, and a file with 35 objects.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { card, clusterPage, pauseAtStep, returnToLive } from '../../drive/cluster-page.ts';
import { runSample } from '../../drive/starting-states.ts';
import { takeScreenshots } from '../../drive/vscode-window.ts';
import {
  clickLens,
  codeLens,
  expandRow,
  openFile,
  runCommand,
  treeRows,
  until,
} from '../../drive/workbench-actions.ts';
import { deploymentText } from '../../manifests.ts';
import { test } from '../fixtures.ts';

test.beforeEach(async ({ page }) => {
  await runSample(page);
});

test('a node becomes NotReady after its kubelet is killed, and the tree shows that at the node and at its pod', async ({
  vscode,
  page,
}) => {
  await expandRow(page, /^web\s*Deployment/);
  await runCommand(page, 'Kill a Component', 'kubelet/node-1');
  // The node becomes NotReady 50 seconds after the last renewal of its lease.
  for (let tens = 1; tens <= 6; tens += 1) await runCommand(page, 'Skip 10 Seconds');
  await until(
    'two of three nodes',
    () => treeRows(page),
    (rows) => rows.some((row) => row.includes('2/3 ready')),
  );
  await expandRow(page, 'Nodes');
  const showsNotReady = (rows: readonly string[]): boolean =>
    rows.some((row) => row.startsWith('node-1 Node, NotReady')) &&
    rows.some((row) => /^web-\S+ Pod, node NotReady, 1\/1/.test(row));
  await until('node-1 and its pod are NotReady', () => treeRows(page), showsNotReady);
  await takeScreenshots(vscode, '20-failure');
  await runCommand(page, 'Restart a Component', 'kubelet/node-1');
  await until(
    'three of three nodes',
    () => treeRows(page),
    (rows) => rows.some((row) => row.includes('3/3 ready')),
  );
});

test('a cluster with 250 pods is shown, and reset', async ({ vscode, page, folder }) => {
  await test.step('a Deployment with 250 pods becomes ready, and the cluster view shows the pods as cells', async () => {
    writeFileSync(path.join(folder, 'many.yaml'), deploymentText('many', 250));
    await openFile(page, 'many.yaml');
    await until(
      'its CodeLens',
      () => codeLens(page, 'Apply').count(),
      (count) => count > 0,
    );
    await runCommand(page, 'Apply File');
    const frame = await clusterPage(page);
    await until(
      '250/250 ready',
      () => codeLens(page, '250/250 ready').count(),
      (count) => count > 0,
    );
    await frame.locator('[data-part^="crowd "]').first().waitFor();
    await until(
      '250/250 in the tree',
      () => treeRows(page),
      (rows) => rows.some((row) => row.startsWith('many Deployment, 250/250')),
    );
    await takeScreenshots(vscode, '21-many');
  });
  await test.step('a reset starts an empty cluster, and neither the CodeLens nor the tree shows objects of the old one', async () => {
    await runCommand(page, 'Reset Cluster');
    // VS Code updates CodeLenses after a delay, which is longer on a busy computer.
    await codeLens(page, '250/250 ready').first().waitFor({ state: 'hidden' });
    await codeLens(page, 'not in the cluster').first().waitFor();
    const isNew = (rows: readonly string[]): boolean =>
      rows.some((row) => row.includes('3/3 ready')) && !rows.some((row) => row.includes('many'));
    await until('three nodes, and no Deployment', () => treeRows(page), isNew);
    await takeScreenshots(vscode, '22-reset');
  });
});

test('the first CodeLens of a file with 35 objects applies them all as one request, and the others apply one each', async ({
  vscode,
  page,
  folder,
  shoot,
}) => {
  await runCommand(page, 'Reset Cluster');
  await codeLens(page, 'not in the cluster').first().waitFor();
  const frame = await clusterPage(page);
  writeFileSync(path.join(folder, 'shop.yaml'), shop());
  await openFile(page, 'shop.yaml');
  const untilMarked = (title: string) => frame.locator('.time-bar').getByTitle(title).waitFor();
  await clickLens(page, /^Apply$/);
  await untilMarked('apply ConfigMap settings-0');
  await clickLens(page, 'Apply File (35 objects)');
  await untilMarked('apply shop.yaml');
  await card(frame, 'All 12 workloads are ready').getByRole('button', { name: 'Replay your apply' }).click();
  await pauseAtStep(frame, 1);
  // The first ConfigMap is unchanged, so it needs no write.
  await card(frame, '33 more objects').waitFor();
  await shoot('23-file-replay-dark');
  await returnToLive(frame);
  await takeScreenshots(vscode, '24-file');
});

/** 11 ConfigMaps, and 12 Deployments with a Service each. */
function shop(): string {
  const head = (kind: string, name: string): string => `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n`;
  const service = (name: string): string =>
    `${head('Service', name)}spec:\n  selector: { app: ${name} }\n  ports: [{ port: 80 }]\n`;
  const settings = Array.from({ length: 11 }, (_, index) => head('ConfigMap', `settings-${index}`));
  const parts = Array.from({ length: 12 }, (_, index) => [
    deploymentText(`shop-${index}`, 1),
    service(`shop-${index}`),
  ]);
  return [...settings, ...parts.flat()].join('---\n');
}
