// Tests downloads in Chromium, from a server on loopback: the question, and the drop of a file that the browser cannot get.
import type { IncomingHttpHeaders } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { startLoopbackInternet } from '../../../lab-cluster/testing/downloads/loopback-internet.node.ts';
import { axeFindings } from '../../test/drive/lesson.ts';
import { answer, button, ready } from '../../test/page/file-steps.ts';
import { needsPage, usePage } from '../../test/page/page-tests.ts';

const { openPage } = usePage();
const manifest = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;

test('downloads only after consent, and keeps a dropped file over a reload', needsPage, async () => {
  const received: IncomingHttpHeaders[] = [];
  const internet = await startLoopbackInternet(({ url, headers }, response) => {
    received.push(headers);
    response.writeHead(200, { 'set-cookie': 'a=b; Secure; SameSite=None', ...(url === '/open' && { 'access-control-allow-origin': '*' }) });
    response.end(manifest('served'));
  });
  onTestFinished(() => internet.close());
  const origin = `https://127.0.0.1:${internet.port}`;
  const tab = await ready(openPage('#playground', { ignoreHTTPSErrors: true }));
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
  const dataTransfer = await page.evaluateHandle(
    `{ const data = new DataTransfer(); data.items.add(new File([${JSON.stringify(manifest('dropped'))}], 'a.yaml')); data }`,
  );
  await dialog.dispatchEvent('drop', { dataTransfer });
  await tab.untilTerminalShows('configmap/dropped created');
  await page.reload();
  await tab.type(`kubectl create --dry-run=client -f ${origin}/closed`);
  await tab.untilTerminalShows(/Using the cached copy.*configmap\/dropped created \(dry run\)/);
  expect(received.map(({ cookie, referer }) => cookie ?? referer)).toEqual([undefined, undefined]);
});
