// Tests downloads in Chromium, from a server on loopback: the question, and the drop of a file that the browser cannot
// get.
import type { IncomingHttpHeaders } from 'node:http';
import { gzipSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { startLoopbackInternet } from '../../../lab-cluster/testing/downloads/loopback-internet.node.ts';
import { BLOCK_BYTES, padded, writeHeader } from '../../../lab-cluster/unix/archive/tar-header.ts';
import { axeFindings } from '../../test/drive/lesson.ts';
import type { PageTab } from '../../test/web-app/driver.ts';
import { answer, button, ready } from '../../test/web-app/file-steps.ts';
import { onTestFinished, test } from '../../test/web-app/page-tests.ts';

const manifest = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;

function tar(files: Readonly<Record<string, string>>): string {
  const facts = {
    type: 'file',
    mode: 0o644,
    uid: 0,
    gid: 0,
    userName: '',
    groupName: '',
    target: '',
    modifiedAt: 0,
  } as const;
  const entries = Object.entries(files).map(
    ([name, text]) => writeHeader({ ...facts, name, sizeBytes: text.length }) + padded(text),
  );
  return entries.join('') + '\0'.repeat(2 * BLOCK_BYTES);
}

async function drop({ page }: PageTab, name: string, content: string | Buffer): Promise<void> {
  const file = `new File([new Uint8Array([${Buffer.from(content).join()}])], '${name}')`;
  const dataTransfer = await page.evaluateHandle(`{ const data = new DataTransfer(); data.items.add(${file}); data }`);
  await page.locator('.file-drop').dispatchEvent('drop', { dataTransfer });
}

test('downloads only after consent, and keeps a dropped file over a reload', async ({ openPage }) => {
  const received: IncomingHttpHeaders[] = [];
  const internet = await startLoopbackInternet(({ url, headers }, response) => {
    received.push(headers);
    response.writeHead(200, {
      'set-cookie': 'a=b; Secure; SameSite=None',
      ...(url === '/open' && { 'access-control-allow-origin': '*' }),
    });
    response.end(manifest('served'));
  });
  onTestFinished(() => internet.close());
  const origin = `https://127.0.0.1:${internet.port}`;
  const tab = await ready(openPage('#/playground', { ignoreHTTPSErrors: true }));
  const { page } = tab;
  const dialog = page.locator('dialog');
  const isInProgram = await page.evaluate(
    `kubelabFiles.read('page/main.js').then((bytes) => /Allow Once|Drop the saved file/.test(new TextDecoder().decode(bytes)))`,
  );
  expect(isInProgram, 'the code of downloads loads at the start').toBe(false);
  await page.keyboard.press('F1');
  for (const text of ['Web App', 'Settings', 'privateAddresses', '127.0.0.1']) await answer(tab, text);
  await tab.type(`kubectl apply -f ${origin}/open`);
  await dialog.getByText(`${origin}/open`).waitFor();
  await page.keyboard.press('Control+c');
  await tab.untilTerminalShows('did not allow');
  for (const frame of page.mainFrame().childFrames()) await frame.evaluate(`fetch('${origin}/open').catch(String)`);
  expect(received).toEqual([]);
  await tab.type(`kubectl apply -f ${origin}/open; kubectl apply -f ${origin}/closed`);
  await button(tab, 'Allow Once').click();
  await dialog.getByText('does not let web pages read').waitFor();
  await tab.untilTerminalShows('configmap/served created');
  expect(await axeFindings(page.mainFrame())).toEqual([]);
  await drop(tab, 'a.yaml', manifest('dropped'));
  await tab.untilTerminalShows('configmap/dropped created');
  await page.reload();
  await tab.type(`kubectl create --dry-run=client -f ${origin}/closed`);
  await tab.untilTerminalShows(/Using the cached copy.*configmap\/dropped created \(dry run\)/);
  expect(received.map(({ cookie, referer }) => cookie ?? referer)).toEqual([undefined, undefined]);
});

test('clones from a dropped archive, and installs a chart from a trusted name', async ({ openPage, profile }) => {
  const chart = gzipSync(
    tar({ 'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n', 'web/templates/a.yaml': manifest('chart') }),
  );
  const urls = ['https://github.com/me/charts/releases/download/v1/web-1.0.0.tgz'];
  const index = JSON.stringify({
    apiVersion: 'v1',
    entries: { web: [{ apiVersion: 'v2', name: 'web', version: '1.0.0', urls }] },
  });
  const requested: string[] = [];
  await (await profile({ serviceWorkers: 'block' })).route(/^https:/, (route) => {
    requested.push(route.request().url());
    return route.fulfill({ body: index, headers: { 'access-control-allow-origin': '*' } });
  });
  const tab = await ready(openPage('#/playground'));
  const dialog = tab.page.locator('dialog');
  await tab.type('git clone -b v1 https://github.com/me/app && kubectl apply -f app/a.yaml');
  expect(await dialog.getByRole('link').getAttribute('href')).toBe('https://github.com/me/app/archive/v1.tar.gz');
  await drop(tab, 'app.zip', 'PK');
  await dialog.getByText('app.zip is not a .tar.gz archive').waitFor();
  await drop(tab, 'app.tar', tar({ 'app-1/a.yaml': manifest('cloned') }));
  await tab.untilTerminalShows('configmap/cloned created');
  const install = 'helm repo add my https://charts.test && helm install web my/web';
  await tab.type(install);
  await button(tab, 'Trust and Download').waitFor();
  await tab.page.keyboard.press('Enter');
  await tab.untilTerminalShows('did not allow');
  expect(requested).toEqual([]);
  await tab.type(install);
  await button(tab, 'Trust and Download').click();
  await drop(tab, 'web-1.0.0.tgz', chart);
  await tab.untilTerminalShows('STATUS: deployed');
  expect(requested).toEqual(['https://charts.test/index.yaml']);
});
