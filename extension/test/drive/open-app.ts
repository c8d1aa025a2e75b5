// Opens the page of an Ingress rule in a tab, and uses it. The step needs no disk, so it also runs in VS Code for the
// web.
import assert from 'node:assert/strict';
import { INGRESS_NGINX } from '../shop-site.ts';
import { clusterView } from './cluster-page.ts';
import { axeFindings } from './lesson.ts';
import { type Step, takeScreenshots } from './step.ts';
import { closeList, runCommand, webview } from './workbench-actions.ts';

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

export function openApp({ hasPorts }: { readonly hasPorts: boolean }): readonly Step[] {
  const act: Step['act'] = async (context) => {
    const { page } = context;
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
    assert.equal(await shown.locator('h1').evaluate((heading) => getComputedStyle(heading).color), 'rgb(0, 128, 0)');
    assert.deepEqual(await shown.locator('body').evaluate((body) => [origin, body.textContent?.trim()]), [
      'null',
      'Tea',
    ]);
    assert.deepEqual(await axeFindings(app), []);
    await app.getByRole('button', { name: 'answered by tea' }).click();
    await (await clusterView(page)).getByText('200 OK').filter({ visible: true }).first().waitFor();
    await takeScreenshots(context, hasPorts ? 'open-app' : 'web-open-app');
    const realBrowser = app.getByRole('button', { name: 'Open in your browser' });
    assert.equal(await realBrowser.isVisible(), hasPorts);
    if (hasPorts) {
      const [tab] = await Promise.all([page.context().waitForEvent('page'), realBrowser.click()]);
      await tab.getByRole('heading', { name: 'Tea' }).waitFor();
      await tab.close();
    }
    await shown.getByLabel('Search').press('Enter');
    await app.locator('.status', { hasText: '404 Not Found' }).waitFor();
    assert.equal(await app.getByLabel('Address').inputValue(), 'http://tea.example/find?q=');
    await shown.locator('h1', { hasText: '404' }).click();
    await page.keyboard.press('F1');
    await page.locator('.quick-input-widget:visible').waitFor();
    await closeList(page);
    await runCommand(page, 'View: Close All Editors');
  };
  return [
    {
      name: 'Open My App shows the page of an Ingress rule without its script, sends its form, and leads to its path',
      act,
    },
  ];
}
