// Rehearsals: findings, a failing instant in the picture, repairs, and the effects of an upgrade.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { commitAll } from '../../commit-all.ts';
import { takeScreenshots } from '../../drive/vscode-window.ts';
import {
  clickLens,
  clickText,
  editorTab,
  openFile,
  quickFix,
  runCommand,
  statusItem,
  webview,
} from '../../drive/workbench-actions.ts';
import { deploymentText } from '../../manifests.ts';
import { test } from '../fixtures.ts';

const service =
  'apiVersion: v1\nkind: Service\nmetadata:\n  name: till\nspec:\n  selector:\n    app: till\n  ports: [{ port: 80 }]\n';
const timeout = 240_000;

test.use({ viewport: { width: 1280, height: 720 } });

test('Rehearse finds lost requests, shows their instant in the picture, and passes after its repairs', async ({
  vscode,
  page,
  folder,
  shoot,
}) => {
  mkdirSync(path.join(folder, 'till'));
  writeFileSync(path.join(folder, 'till', 'till.yaml'), `${deploymentText('till', 2)}---\n${service}`);
  await openFile(page, 'till/till.yaml');
  await clickLens(page, 'Rehearse');
  await editorTab(page, 'Rehears').waitFor();
  const report = await webview(page, '.rehearsal');
  const heading = (name: RegExp): Promise<void> => report.getByRole('heading', { level: 1, name }).waitFor({ timeout });
  await heading(/Proving|findings/);
  await shoot('rehearsal-running-dark');
  await heading(/\d findings/);
  await takeScreenshots(vscode, 'rehearsal-findings');
  await report
    .locator('article')
    .filter({ hasText: 'no-prestop' })
    .getByRole('button', { name: 'Show the moment it fails' })
    .click();
  await editorTab(page, 'Cluster view').waitFor({ timeout });
  const picture = await webview(page, '.kl-picture [data-object="deployments/default/till"]');
  await picture
    .getByText(/was refused|could not connect/)
    .first()
    .waitFor();
  await takeScreenshots({ ...vscode, themes: 'dark' }, 'rehearsal-instant');
  await statusItem(page, 'Leave the rehearsal').click();
  await statusItem(page, 'Leave the rehearsal').waitFor({ state: 'hidden' });
  await report
    .locator('article')
    .filter({ hasText: 'no-prestop' })
    .getByRole('button', { name: /till\.yaml:\d/ })
    .click();
  await quickFix(page, 'preStop');
  await report.getByText('1 repair applied').waitFor();
  await shoot('rehearsal-repaired-dark');
  await report.getByRole('button', { name: /Apply all/ }).click();
  await heading(/\d repairs applied/);
  await report.getByRole('button', { name: 'Rehearse again' }).click();
  await heading(/Passed/);
  await takeScreenshots(vscode, 'rehearsal-passed');
  await clickText(page, 'containers');
  await page.keyboard.press('End');
  await page.keyboard.type(' #');
  await heading(/Out of date/);
  await shoot('rehearsal-stale-dark');
});

test('an upgrade from the last commit lists its effects, and replays one with its object selected', async ({
  page,
  folder,
  shoot,
}) => {
  const file = path.join(folder, 'kiosk', 'kiosk.yaml');
  mkdirSync(path.dirname(file));
  writeFileSync(file, deploymentText('kiosk', 2, 'nginx:1.27'));
  commitAll(path.dirname(file));
  writeFileSync(file, deploymentText('kiosk', 2, 'nginx:1.28'));
  await openFile(page, 'kiosk/kiosk.yaml');
  await runCommand(page, 'Kubelab: Rehearse an Upgrade…', 'The last commit');
  const report = await webview(page, '.rehearsal');
  await report
    .locator('.effect-group', { hasText: 'Pods replaced' })
    .getByRole('button', { name: 'Replay' })
    .click({ timeout });
  const picture = await webview(page, '.kl-picture [data-object="deployments/default/kiosk"]');
  await picture.locator('.card', { hasText: 'kiosk' }).waitFor();
  await shoot('rehearsal-effect-dark');
  await statusItem(page, 'Leave the rehearsal').click();
});
