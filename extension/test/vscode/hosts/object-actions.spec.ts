// Uses the tree beside an add-on: its order and folds, the menus of its rows, and the table of events.
import { expect } from '@playwright/test';
import { card, clusterPage } from '../../drive/cluster-page.ts';
import { axeFindings } from '../../drive/lesson.ts';
import { takeScreenshots } from '../../drive/vscode-window.ts';
import {
  chooseInMenu,
  expandRow,
  openSideBar,
  reload,
  runCommand,
  treeRow,
  treeRowNamed,
  treeRows,
  webview,
} from '../../drive/workbench-actions.ts';
import { INGRESS_NGINX } from '../../shop-site.ts';
import { test } from '../fixtures.ts';

const SETUP = [
  `kubectl apply -f ${INGRESS_NGINX}`,
  'kubectl create namespace shop',
  'for name in api web; do kubectl -n shop create deploy $name --image=nginx:1.27 --replicas=2 --port=80; kubectl -n shop expose deploy $name; done',
  'kubectl -n shop create secret generic login --from-literal=WORD=sesame',
  'kubectl rollout status -n ingress-nginx deploy/ingress-nginx-controller',
  'sleep 2',
  "kubectl -n shop create ingress door --class=nginx --rule='shop.example/*=web:80' --rule='shop.example/api*=api:80'",
  'kubectl -n shop set resources deploy/web --requests=cpu=64',
  'echo done-$?',
].join(' && ');
const WITHOUT_CONTROLLER = [
  'kubectl -n shop rollout undo deploy/web',
  'kubectl -n shop delete ingress door',
  `kubectl delete -f ${INGRESS_NGINX}`,
  "kubectl -n shop create ingress gate --rule='shop.example/*=web:80'",
].join(' && ');
const DEPLOYMENT_MENU = [
  'Why?',
  'Look Inside',
  'Follow Logs',
  'Edit',
  'Scale',
  'Restart',
  'Inject a Fault…',
  'Delete',
  'More',
];
const TERMINAL = '.part.panel .terminal-wrapper.active .xterm';

test.use({ viewport: { width: 1366, height: 768 } });

test('the tree of a shop leads to its menus, events, Secret and Ingress', async ({ vscode, page, shoot }) => {
  await test.step("the tree begins with the user's objects, and a Deployment has a short menu", async () => {
    await openSideBar(page, 'Kubelab');
    await runCommand(page, 'Kubelab: Open a Terminal');
    await page.locator(`${TERMINAL} .xterm-rows`, { hasText: '$' }).waitFor();
    await page.locator(TERMINAL).click();
    await page.keyboard.insertText(SETUP);
    await page.keyboard.press('Enter');
    await treeRow(page, /shop.*1 problem/).waitFor();
    expect((await treeRows(page)).join('\n')).toMatch(/^shop .*\napi Deployment/);
    expect(await treeRowNamed(page, 'ingress-nginx').getAttribute('aria-expanded')).toBe('false');
    await treeRowNamed(page, 'Events').click();
    await runCommand(page, 'Open Cluster View');
    await card(await clusterPage(page, 'Application'), 'Request at most').waitFor();
    await treeRowNamed(page, 'api').click({ button: 'right' });
    const entries = page.locator('.monaco-menu .action-menu-item .action-label');
    await entries.first().waitFor();
    expect(await entries.allTextContents()).toEqual(DEPLOYMENT_MENU);
    await shoot('objects-menu');
    await page.keyboard.press('Escape');
    await chooseInMenu(page, treeRowNamed(page, 'web'), 'Why?');
    await chooseInMenu(page, treeRowNamed(page, 'api'), 'Follow Logs');
    await page.locator(`${TERMINAL} .xterm-rows`, { hasText: '[api-' }).waitFor();
    await shoot('objects-logs');
    await (await clusterPage(page, 'Application')).locator('.explain-button').click();
    await runCommand(page, 'View: Toggle Panel Visibility');
  });
  await test.step('the table of events sorts, filters and leads to the object', async () => {
    const table = await webview(page, '.events');
    await takeScreenshots(vscode, 'objects-events');
    expect(await axeFindings(table)).toEqual([]);
    await table.getByRole('button', { name: 'Object' }).click();
    await table.locator('tbody tr:first-child', { hasText: 'Deployment api' }).waitFor();
    await table.getByLabel('Filter').fill('insufficient');
    await table.locator('tbody tr:first-child', { hasText: 'FailedScheduling' }).getByRole('button').click();
    await card(await clusterPage(page, 'Application'), 'Pod web-').waitFor();
  });
  await test.step('a Secret reveals its values, and a reload keeps what the user has folded and unfolded', async () => {
    await expandRow(page, 'Configuration');
    await chooseInMenu(page, treeRowNamed(page, 'login'), 'Reveal Secret');
    await page.locator('.view-line', { hasText: 'sesame' }).waitFor();
    await treeRowNamed(page, 'web').locator('.monaco-tl-twistie').click();
    await treeRow(page, 'ReplicaSet').waitFor({ state: 'hidden' });
    await shoot('objects-secret');
    await reload(page);
    await treeRowNamed(page, 'login').waitFor();
    await treeRow(page, /web.*waiting/).waitFor();
    expect(await treeRowNamed(page, 'web').getAttribute('aria-expanded')).toBe('false');
  });
  await test.step('a Secret is edited as text from its row', async () => {
    const rows = page.locator('.quick-input-list .monaco-list-row');
    await chooseInMenu(page, treeRowNamed(page, 'login'), 'Edit Secret as Text');
    await rows.filter({ hasText: 'WORD' }).click();
    await page.locator('.quick-input-message', { hasText: 'The value of WORD' }).waitFor();
    expect(await page.locator('.quick-input-box input').inputValue()).toBe('sesame');
    await shoot('objects-secret-text');
    await page.locator('.quick-input-box input').fill('open sesame');
    await page.keyboard.press('Enter');
    await rows.filter({ hasText: '11 characters' }).waitFor();
    await page.keyboard.press('Escape');
  });
  await test.step('the card of an Ingress without a controller installs Traefik', async () => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await runCommand(page, 'Kubelab: Open a Terminal');
    await page.locator(`${TERMINAL} .xterm-rows`, { hasText: '$' }).waitFor();
    await page.locator(TERMINAL).click();
    await page.keyboard.insertText(WITHOUT_CONTROLLER);
    await page.keyboard.press('Enter');
    await page.locator(`${TERMINAL} .xterm-rows`, { hasText: 'gate created' }).waitFor();
    await runCommand(page, 'View: Toggle Panel Visibility');
    await runCommand(page, 'Open Cluster View');
    await treeRowNamed(page, 'gate').click();
    const install = (await clusterPage(page, 'Application')).getByRole('button', { name: 'Install Traefik' });
    await install.waitFor();
    await takeScreenshots(vscode, 'objects-no-controller');
    await install.click();
    await treeRow(page, /gate.*198\.51\.100\./).waitFor();
    await takeScreenshots(vscode, 'objects-traefik');
  });
});
