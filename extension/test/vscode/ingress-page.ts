// Opens the page of an Ingress rule in a tab, and uses it. This needs no disk, so it also works in VS Code for the web.
import { expect } from '@playwright/test';
import { clusterView } from '../drive/cluster-page.ts';
import { axeFindings } from '../drive/lesson.ts';
import { takeScreenshots, type VscodeWindow } from '../drive/vscode-window.ts';
import { closeList, runCommand, webview } from '../drive/workbench-actions.ts';
import { INGRESS_NGINX } from '../shop-site.ts';

const PAGE =
  '<style>h1{color:green}</style><h1>Tea</h1><form action=find><input name=q aria-label=Search></form><script>document.write(1)</script>';
const SETUP = [
  `kubectl apply -f ${INGRESS_NGINX}`,
  'kubectl run tea --image=nginx:1.27 --port=80 --expose',
  'kubectl wait --for=condition=Ready pod/tea',
  'kubectl rollout status -n ingress-nginx deploy/ingress-nginx-controller',
  `echo '${PAGE}' | kubectl exec -i tea -- tee /usr/share/nginx/html/index.html`,
  'sleep 2',
  "kubectl create ingress tea --class=nginx --rule='tea.example/*=tea:80'",
  'sleep 3',
  'echo done-$?',
].join(' && ');

export async function useIngressPage(
  vscode: VscodeWindow,
  { hasPorts }: { readonly hasPorts: boolean },
): Promise<void> {
  const { page } = vscode;
  await runCommand(page, 'Kubelab: Open a Terminal');
  const terminal = page.locator('.part.panel .terminal-wrapper.active .xterm');
  await terminal.locator('.xterm-rows').filter({ hasText: '$' }).waitFor();
  await terminal.click();
  await page.keyboard.insertText(SETUP);
  await page.keyboard.press('Enter');
  await terminal.locator('.xterm-rows').filter({ hasText: 'done-0' }).waitFor();
  await runCommand(page, 'View: Toggle Panel Visibility');
  await runCommand(page, 'Kubelab: Open My App');
  const app = await webview(page, '.app-page');
  const shown = app.frameLocator('iframe');
  expect(await shown.locator('h1').evaluate((heading) => getComputedStyle(heading).color)).toBe('rgb(0, 128, 0)');
  expect(await shown.locator('body').evaluate((body) => [origin, body.textContent?.trim()])).toEqual(['null', 'Tea']);
  expect(await axeFindings(app)).toEqual([]);
  await app.getByRole('button', { name: 'answered by tea' }).click();
  await (await clusterView(page)).getByText('200 OK').filter({ visible: true }).first().waitFor();
  await takeScreenshots(vscode, hasPorts ? 'open-app' : 'web-open-app');
  const realBrowser = app.getByRole('button', { name: 'Open in your browser' });
  expect(await realBrowser.isVisible()).toBe(hasPorts);
  if (hasPorts) {
    const [tab] = await Promise.all([page.context().waitForEvent('page'), realBrowser.click()]);
    await tab.getByRole('heading', { name: 'Tea' }).waitFor();
    await tab.close();
  }
  await shown.getByLabel('Search').press('Enter');
  await app.locator('.status', { hasText: '404 Not Found' }).waitFor();
  expect(await app.getByLabel('Address').inputValue()).toBe('http://tea.example/find?q=');
  await shown.locator('h1', { hasText: '404' }).click();
  await page.keyboard.press('F1');
  await page.locator('.quick-input-widget:visible').waitFor();
  await closeList(page);
}
