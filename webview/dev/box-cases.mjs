// The states of open boxes that view.browser.test.ts checks, and what it does in them as a user.
import assert from 'node:assert/strict';
import { act, shell } from './cluster-stories.mjs';
import { back, choose } from './frame-actions.mjs';

const pod = { kind: 'pod', name: '', follows: 'deployments/default/web' };
const tile = '.in-picture svg [data-object^="pods/default/web-"]';
const crumb = (page, text) => page.locator('.crumb-here').filter({ hasText: text }).waitFor();
const moment = (page) => page.evaluate(() => globalThis.view.store.state.goal);

async function runContainer(page) {
  // The computer and its containers end with the last terminal.
  const terminal = {
    terminal: 1000,
    columns: 80,
    rows: 9,
    history: [],
    folder: { key: 'page', name: 'page', isLesson: true },
  };
  await page.evaluate((params) => globalThis.live.call('openTerminal', params), terminal);
  await act(page, [shell('docker run -d -p 8080:80 nginx:1.27')]);
}

export const inBoxes = [
  { name: 'open-button', do: ['deploy~2', 'service', 'skip~30000'], select: 'kube-scheduler' },
  {
    name: 'inside: the first box loads the script of boxes, says that it is damaged, and the next one tries again',
    async use(page) {
      await page.route('**/boxes.js', (route) => route.fulfill({ body: '' }), { times: 1 });
      const open = () => page.evaluate((box) => globalThis.view.conductor.boxes.open(box), pod);
      await open();
      await page.getByRole('alert').filter({ hasText: 'The inside did not load' }).getByRole('button').click();
      await open();
      await crumb(page, 'Pod web-');
    },
  },
  { name: 'inside-pod', box: pod },
  { name: 'inside-text', box: { ...pod, isLinux: true }, text: true },
  { name: 'inside-node', box: { kind: 'node', name: 'node-1' } },
  { name: 'inside-controller', box: { kind: 'controller', name: 'replicaset' } },
  {
    name: 'inside: the pointer opens a pod of the Application tab, drags the handle, and returns at that moment',
    tab: 'application',
    async use(page) {
      await page.locator(tile).first().hover();
      await page.getByRole('button', { name: /^Look Inside web-/ }).click();
      await crumb(page, 'Pod web-');
      const { x, y, width, height } = await page.getByRole('slider').boundingBox();
      await page.mouse.move(x + width / 2, y + height / 2);
      await page.mouse.down();
      await page.mouse.move(x + width / 3, y + height / 2, { steps: 3 });
      await page.mouse.up();
      await page.locator('.clock-chip.replay').waitFor();
      const held = await moment(page);
      await back(page);
      await page.locator('kl-application').waitFor();
      assert.deepEqual(await moment(page), held);
    },
  },
  {
    name: 'inside: the keyboard opens a pod, switches to Linux, and gets the focus back',
    async use(page) {
      const object = await page.locator(tile).first().getAttribute('data-object');
      await page.locator(tile).first().press('Enter');
      await page.getByRole('button', { name: /^Look Inside web-/ }).waitFor();
      await page.keyboard.press('o');
      await page.locator('.box-part:focus').waitFor();
      await choose(page, 'Linux');
      await page.locator('kl-box text', { hasText: 'What it sees' }).first().waitFor();
      await page.locator('.box-part').first().press('Escape');
      await crumb(page, 'Pod web-');
      await page.keyboard.press('Escape');
      await page.locator(`[data-object="${object}"]:focus`).waitFor();
    },
  },
  {
    name: 'inside-docker: a new container appears in the open box',
    box: { kind: 'container', name: '' },
    async use(page) {
      await runContainer(page);
      await page.locator('kl-box text', { hasText: '172.17.0.2' }).first().waitFor();
    },
  },
  { name: 'inside-docker', before: runContainer, box: { kind: 'container', name: '' } },
];
