// Uses the view with a real simulated cluster by mouse and keyboard, and reports what does not work.
// node webview/dev/walk.mjs OUT   (after shoot.mjs has built the page into OUT/page)
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';

const here = path.dirname(fileURLToPath(import.meta.url));
const out = process.argv[2] ?? 'out/webview';
const server = createServer((request, response) => {
  const name = new URL(request.url ?? '/', 'http://x').pathname.slice(1) || 'dev.html';
  try {
    response.setHeader('content-type', name.endsWith('.html') ? 'text/html' : 'text/javascript');
    response.end(readFileSync(name === 'dev.html' ? path.join(here, name) : path.join(out, 'page', name)));
  } catch {
    response.writeHead(404).end();
  }
});
await new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(undefined)));
const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium', args: ['--no-sandbox'] });
const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
const errors = [];
page.on('pageerror', (error) => errors.push(String(error)));
page.on('console', (message) => ['error', 'warning'].includes(message.type()) && errors.push(message.text()));
let failures = 0;
const check = (name, isTrue) => {
  failures += isTrue ? 0 : 1;
  console.log(`${isTrue ? 'ok  ' : 'FAIL'} ${name}`);
};
const state = () =>
  page.evaluate(() => {
    const { state } = globalThis.view.store;
    const scene = state.subject.scene ?? state.subject;
    return {
      subject: state.subject.kind,
      step: scene.number ?? 0,
      /** `Step 4 of 5`. */
      place: document.querySelector('.answer .navigation .number')?.textContent ?? '',
      answer: document.querySelector('.answer p')?.textContent ?? '',
      steps: state.trace?.steps.length ?? 0,
      title: state.trace?.title ?? '',
      goal: state.goal,
      playing: state.playing,
      revision: state.picture.revision,
      head: state.lab?.revision,
      paused: state.lab?.paused,
      pods: state.picture.pods.size,
      problem: state.problem,
      textView: state.textView,
      bookmarks: state.lab?.past?.bookmarks.length,
      timeUs: state.picture.timeUs,
      labUs: state.lab?.timeUs,
    };
  });
const has = (selector) =>
  page
    .locator(selector)
    .count()
    .then((count) => count > 0);

await page.goto(`http://127.0.0.1:${port}/dev.html#state=lab&theme=dark&do=deploy~3,service,wait~200`);
await page.waitForFunction(() => globalThis.view !== undefined, undefined, { timeout: 60_000 });
let glyphs = 0;
for (let count = 0; count < 20; count++) {
  glyphs = Math.max(glyphs, await page.locator('.message').count());
  await page.waitForTimeout(60);
}
check('messages move while the cluster works', glyphs > 0);
await page.waitForTimeout(5000);
const settled = await state();
check(`the picture has three pods (${settled.pods})`, settled.pods === 3);
check(
  'the trace has the newest request while the picture is live',
  settled.steps > 3 && settled.step === 0 && !(await has('.transport.past')),
);
await page.screenshot({ path: path.join(out, 'walk-1-live.png') });

await page.getByText(/^Replay its/).click();
const begin = Date.now();
await page.waitForTimeout(2000);
const playing = await state();
check(`the replay shows the steps that matter (${playing.place})`, playing.playing && /^Step 2 of \d$/.test(playing.place));
await page.evaluate(() => /** @type {HTMLElement} */ (document.activeElement)?.blur());
await page.keyboard.press('Space');
await page.waitForTimeout(2500);
const held = await state();
check(`Space pauses the replay, not the cluster (${held.place})`, !held.playing && held.paused === false && held.step === playing.step);
await page.keyboard.press('b');
await page.keyboard.press('Space');
await page.waitForFunction(() => !globalThis.view.store.state.playing, undefined, { timeout: 20_000 });
const seconds = (Date.now() - begin - 2500) / 1000;
const played = await state();
check(
  `the replay ends live by itself after ${seconds.toFixed(1)} s and says what the request led to (${played.answer})`,
  seconds < 10 && played.goal.at === 'live' && played.step === 0,
);

await page.keyboard.press('ArrowLeft');
await page.waitForTimeout(400);
await page.keyboard.press('ArrowLeft');
await page.waitForTimeout(500);
const back = await state();
check(
  `← steps back through the steps that matter (${back.place})`,
  back.step > 0 && back.goal.at === 'past' && (await has('.transport.past')),
);
await page.keyboard.press('[');
await page.waitForTimeout(400);
check('[ goes to the bookmark', (await state()).goal.at === 'past' && (await state()).bookmarks === 1);
await page.keyboard.press('End');
await page.waitForTimeout(400);
check('End returns to live', (await state()).goal.at === 'live' && !(await has('.transport.past')));

const box = await page.locator('.scrubber').boundingBox();
await page.mouse.move(box.x + 750, box.y + 14);
await page.mouse.down();
for (let x = 750; x > 450; x -= 20) await page.mouse.move(box.x + x, box.y + 14);
await page.waitForTimeout(400);
const dragged = await state();
check(
  `dragging the scrubber shows the past (revision ${dragged.revision} of ${dragged.head})`,
  dragged.goal.at === 'past' && dragged.revision < dragged.head,
);
await page.mouse.up();
await page.screenshot({ path: path.join(out, 'walk-2-scrub.png') });
await page.keyboard.press('Escape');
await page.keyboard.press('End');
await page.waitForTimeout(400);

await page.locator('.pod-row').first().click();
await page.waitForTimeout(500);
check('a click selects a pod and the inspector follows', (await state()).answer.includes('web-'));
await page.screenshot({ path: path.join(out, 'walk-3-pod.png') });
await page.locator('.chain .why').first().click();
await page.waitForTimeout(500);
const cause = await state();
await page.keyboard.press('Escape');
check(`a cause has its own answer (${cause.answer})`, cause.subject === 'cause' && cause.answer !== '');
await page.locator('.pod-row').first().click();
await page.waitForTimeout(300);
await page.keyboard.press('ArrowUp');
await page.waitForTimeout(100);
check(
  'arrow keys move between the parts of the picture',
  await page.evaluate(() => document.activeElement?.hasAttribute('data-col') === true),
);
await page.keyboard.press('f');
await page.waitForTimeout(800);
const found = await state();
check(`F follows the request that made the selected pod (${found.title})`, found.step > 0 && /Deployment web/.test(found.title));
await page.keyboard.press('Escape');
await page.keyboard.press('End');
await page.keyboard.press('Escape');
await page.waitForTimeout(300);

const sentPacket = () => page.evaluate(() => globalThis.view.store.state.subject.walk?.span ?? 0);
await page.locator('[data-object="deployments/default/web"]').click();
await page.getByText('Send a packet to Service web').click();
await page.waitForTimeout(800);
const firstPacket = await sentPacket();
await page.getByText('Send again').click();
await page.waitForTimeout(800);
check('a packet can be sent again from its answer', firstPacket > 0 && (await sentPacket()) > firstPacket);
await page.keyboard.press('Escape');

await page.locator('[data-component="kubelet/node-2"]').click();
await page.waitForTimeout(500);
check('the explanation of a component has its role', await has('.telling'));
await page.getByText('Kill this process').click();
await page.waitForTimeout(1500);
check('a killed kubelet has a cross on its line', await has('.cut'));
check('the answer offers to restart it', (await page.locator('.answer .text-button', { hasText: 'Restart' }).count()) === 1);
await page.keyboard.press('w');
check('W does nothing while the explanation is always open', await page.evaluate(() => !globalThis.view.store.state.isExplained));
await page.screenshot({ path: path.join(out, 'walk-4-killed.png') });
await page.keyboard.press('Shift+ArrowRight');
await page.waitForTimeout(600);
await page.keyboard.press('Shift+ArrowRight');
for (let count = 0; count < 5; count++) {
  await page.waitForTimeout(500);
  await page.keyboard.press('Shift+ArrowRight');
}
await page.waitForTimeout(800);
check('after 50 s without heartbeats the node is NotReady', (await page.locator('.node.down').count()) === 1);
await page.screenshot({ path: path.join(out, 'walk-5-notready.png') });
await page.keyboard.press('Escape');
await page.keyboard.press('Escape');
await page.keyboard.press('t');
await page.waitForTimeout(300);
check('T shows the text view', await has('.text-view'));
await page.keyboard.press('t');
const before = await state();
await page.getByTitle('Undo last change').click();
await page.waitForTimeout(1500);
const undone = await state();
check(
  `undo rewinds to before the last input (${Math.round((before.labUs - undone.labUs) / 1e6)} s back)`,
  undone.labUs < before.labUs && undone.problem === '' && (await page.locator('.node.down').count()) === 0,
);
await page.evaluate(() => /** @type {HTMLElement} */ (document.activeElement)?.blur());
await page.keyboard.press('Space');
await page.waitForTimeout(2500);
const paused = await state();
const polls = await page.evaluate(
  () =>
    new Promise((resolve) => {
      let calls = 0;
      const live = globalThis.live;
      const post = live.postMessage.bind(live);
      live.postMessage = (message) => {
        calls++;
        post(message);
      };
      setTimeout(() => resolve(calls), 3000);
    }),
);
check(`a paused cluster gets no requests (${polls} in 3 s)`, paused.paused === true && polls === 0);
check(`there is no error message (${(await state()).problem})`, (await state()).problem === '');
check(`no errors in the console (${errors.length})`, errors.length === 0);
for (const error of errors) console.log(`     ${error}`);
await browser.close();
server.close();
process.exitCode = failures > 0 ? 1 : 0;
