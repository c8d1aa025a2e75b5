// Visits a site of the cluster in the web app: its links, forms and failures, and pages that name a real address.
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect } from '@playwright/test';
import type { PageTab } from '../test/web-app/driver.ts';
import { openText, ready, runCommand } from '../test/web-app/file-steps.ts';
import { onTestFinished, test } from '../test/web-app/page-tests.ts';
import { audit, tabTo, untilFocused } from '../test/web-app/window.ts';
import { shopSite } from '../test/shop-site.ts';

const INSIDE = { 'inside.html': '<img alt="A cup" src="//tea.default.svc/cup.svg">' };

async function openShop(opening: Promise<PageTab>, files?: Record<string, string>) {
  const tab = await ready(opening);
  await openText(tab, 'tea.yaml', shopSite(files));
  await tab.type('kubectl apply -f tea.yaml && kubectl rollout status deploy/tea && sleep 2 && echo is-$?');
  await tab.untilTerminalShows('is-0');
  await tab.editor.getByRole('button', { name: 'Open My App', exact: true }).first().click();
  const app = tab.page.frameLocator('iframe[data-view="kubelab.app"]');
  const shown = app.frameLocator('iframe');
  await shown.getByRole('heading', { name: 'Tea & Crème' }).waitFor();
  const goTo = async (address: string): Promise<void> => {
    await app.getByLabel('Address').fill(address);
    await app.getByLabel('Address').press('Enter');
    await app.locator('main[aria-busy=false]').waitFor();
  };
  return { tab, app, shown, goTo };
}

test('a site works with its styles, images, links, forms and cookies, also by keyboard, and a failure has its cause', async ({
  openPage,
}) => {
  const { tab, app, shown, goTo } = await openShop(openPage('#/playground'), INSIDE);
  const { keyboard } = tab.page;
  const back = () => app.getByRole('button', { name: 'Back' }).press('Enter');
  expect(await shown.locator('h1').evaluate((heading) => getComputedStyle(heading).color)).toBe('rgb(0, 100, 0)');
  await expect
    .poll(() => shown.getByAltText('A cup').evaluate((image: HTMLImageElement) => image.naturalWidth))
    .toBe(48);
  await app.getByText(/not reachable from outside the cluster/).waitFor();
  await audit(tab, 'a page');

  await app.getByLabel('Address').focus();
  await tabTo(tab, shown.getByRole('link', { name: 'Log in' }));
  await keyboard.press('Enter');
  await app.getByText(/^GET .* \/echo .*cookie=user=ada$/).waitFor();
  await untilFocused(app.locator('pre'));
  await audit(tab, 'a text');
  await keyboard.press('Alt+ArrowLeft');
  await tabTo(tab, shown.getByLabel('Search'));
  await keyboard.type('earl grey\n');
  await app.getByText('/echo?name=earl+grey').waitFor();
  await back();
  await shown.getByRole('link', { name: 'Order' }).click();
  await shown.getByRole('button', { name: 'Buy' }).click();
  await app.getByText(/^POST .* length=20 /).waitFor();
  await back();
  await shown.getByRole('link', { name: 'Stock' }).click();
  await app.getByText('{"tea": "<b>green</b>"}').waitFor();
  await goTo('/inside.html');
  await app.getByText('1 file not loaded').press('Enter');
  await app.getByText('reachable only inside the cluster').waitFor();
  await back();
  await goTo('/loop');
  await app.getByText('After 10 redirects, it still').waitFor();
  await back();
  await app.getByRole('button', { name: /answered by tea-/ }).press('Enter');
  await tab.cluster
    .getByText(/stock\.json/)
    .filter({ visible: true })
    .first()
    .waitFor();

  // The Service typo has a node port, so it is the main address.
  await runCommand(tab, 'Open My App');
  await app.getByLabel('Why it failed').getByText('targetPort: 3000').waitFor();
  await audit(tab, 'a failure');
  expect(tab.errors).toEqual([]);
});

/** Each has the heading `Loaded`. The test clicks all elements of the class `use`. */
function pagesThatName(real: string): Record<string, string> {
  const run = `document.body.dataset.ran=1;fetch('${real}');top.location='${real}'`;
  const hints = [
    'preconnect',
    'dns-prefetch',
    'prefetch',
    'prerender',
    'preload',
    'modulepreload',
    'icon',
    'manifest',
    'stylesheet',
  ];
  const pages = {
    scripts: `<script>${run}</script><script src="${real}"></script><img src="gone.png" onerror="${run}"><p class="use" onclick="${run}">a</p>
      <a class="use" href="javascript:${run}">b</a><svg onload="${run}"><script>${run}</script></svg>
      <script type="speculationrules">{"prefetch":[{"urls":["${real}"]}]}</script>`,
    refresh: `<meta http-equiv="refresh" content="0;url=${real}">${hints.map((rel) => `<link rel="${rel}" as="image" href="${real}">`).join('')}`,
    styles: `<style>@import "${real}a";@font-face{font-family:f;src:url(${real})}h1{font-family:f;background:url(${real}b);position:fixed;inset:-99px 0 0}</style>
      <style>@\\69mport "${real}";body{background:u\\72l(${real})}html{background:image-set("${real}" 1x)}</style><p style="background:url('${real}')">a</p>`,
    images: `<img src="${real}"><img srcset="${real} 1x"><picture><source srcset="${real}"><img></picture><input type="image" src="${real}">
      <table background="${real}"><td>a</table><video src="${real}" poster="${real}"></video><img src="outer.svg"><noscript><img src="${real}"></noscript>
      <svg><image href="${real}"/><use xlink:href="${real}#a"/><filter id="f"><feImage href="${real}"/></filter><rect width="9" height="9" filter="url(#f)" fill="url(${real}#a)"/></svg>`,
    frames: `<iframe src="${real}"></iframe><object data="${real}"></object><embed src="${real}"><img name="createElementNS"><form><input name="localName"></form>`,
    link: `<base href="${real}" target="_top"><img src="a.png"><a class="use" href="next" ping="${real}" download>a</a>`,
    drawing: `<svg><a xlink:href="${real}" target="_blank"><rect class="use" width="50" height="50"/></a></svg>`,
    form: `<form action="${real}" method="post" target="_top"><button class="use" formaction="${real}">a</button></form>`,
  };
  return Object.fromEntries(
    Object.entries(pages).map(([name, html]) => [`${name}.html`, `${html}<h1>Loaded ${name}.html</h1>`]),
  );
}

test('in the single file, no page runs a script, reaches a real address or moves the window, and 50 MB get a message', async ({
  openPage,
  site,
}) => {
  let connections = 0;
  const listener = createServer((socket) => {
    connections++;
    socket.destroy();
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void listener.close());
  await once(listener, 'listening');
  const real = `http://127.0.0.1:${(listener.address() as AddressInfo).port}/`;
  const pages = pagesThatName(real);
  const files = {
    ...pages,
    'outer.svg': `<svg xmlns="http://www.w3.org/2000/svg"><image href="${real}" width="9" height="9"/></svg>`,
  };
  const { tab, app, shown, goTo } = await openShop(openPage(`${site.singleFileUrl}#/playground`), files);
  const [home, windowUrl] = [await app.getByLabel('Address').inputValue(), tab.page.url()];
  for (const name of Object.keys(pages)) {
    await goTo(home + name);
    await shown.getByText(`Loaded ${name}`).waitFor();
    await app.getByRole('button', { name: 'Reload' }).click({ trial: true });
    expect(
      await shown
        .locator('script, link, meta, base, iframe, object, embed, [onclick], [ping], [srcset], [data-ran]')
        .count(),
    ).toBe(0);
    const used = await shown.locator('.use').all();
    for (const element of used) await element.click();
    if (name === 'scripts.html') await app.getByText('This page has scripts').waitFor();
    else if (used.length > 0) await app.getByText('No page arrived').waitFor();
  }

  await goTo(home);
  const abilities = await shown.locator('main').evaluate((main) => {
    main.append(Object.assign(document.createElement('script'), { textContent: 'document.title = "ran"' }));
    return [origin, frameElement, document.title];
  });
  expect(abilities).toEqual(['null', null, 'Tea shop']);

  await tab.type(`kubectl exec deploy/tea -- dd if=/dev/zero of=/tmp/large.html bs=1M count=50; echo made-$?`);
  await tab.untilTerminalShows('made-0');
  await goTo('/large.html');
  await app.getByText('This page is too large to show').waitFor();
  expect([connections, tab.page.url(), tab.page.context().pages().length]).toEqual([0, windowUrl, 1]);

  // The listener does notice this browser.
  await (await tab.page.context().newPage()).goto(real).catch(() => undefined);
  expect(connections).toBeGreaterThan(0);
});
