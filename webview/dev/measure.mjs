// Measures the view in Chromium during a rolling update of 1000 pods, and with an application of 100 workloads: first
// paint, frame rate and script time.
//   node webview/dev/measure.mjs OUT [WORD]: WORD selects the scenes whose name contains it.
import { mkdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { chromium } from 'playwright-core';

const here = path.dirname(fileURLToPath(import.meta.url));
const work = path.join(process.argv[2] ?? 'out/webview', 'page');
mkdirSync(work, { recursive: true });
await build({
  entryPoints: [path.join(here, 'dev.ts')],
  bundle: true,
  minify: true,
  format: 'esm',
  target: 'es2022',
  outdir: work,
  logLevel: 'error',
});
const server = createServer((request, response) => {
  const name = new URL(request.url ?? '/', 'http://x').pathname.slice(1);
  if (name === 'empty.html') {
    response.setHeader('content-type', 'text/html').end('<!doctype html><title>empty</title><body>empty</body>');
    return;
  }
  try {
    response.setHeader('content-type', name.endsWith('.html') ? 'text/html' : 'text/javascript');
    response.end(readFileSync(name === 'dev.html' ? path.join(here, name) : path.join(work, name)));
  } catch {
    response.writeHead(404).end();
  }
});
await new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(undefined)));
const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
const origin = `http://127.0.0.1:${port}`;
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--no-sandbox'],
});

for (const [label, address] of [
  ['empty page', 'empty.html'],
  ['1,000 pods rolling', 'dev.html#state=roll&theme=dark'],
  ['100 workloads, 2,000 pods, traffic', 'dev.html#state=workloads&theme=dark&tab=application'],
  ['100 workloads with beads, at the level Pods', 'dev.html#state=workloads&theme=dark&tab=application&level=pods'],
  ['ordinary', 'dev.html#state=ordinary&theme=dark'],
].filter(([name]) => name.includes(process.argv[3] ?? ''))) {
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
  await page.goto(`${origin}/${address}`);
  if (address !== 'empty.html') await page.waitForFunction(() => 'view' in globalThis, undefined, { timeout: 120_000 });
  await page.waitForTimeout(2000);
  const paint = await page.evaluate(() =>
    performance
      .getEntriesByType('paint')
      .map((entry) => `${entry.name} ${Math.round(entry.startTime)} ms`)
      .join(', '),
  );
  const session = await page.context().newCDPSession(page);
  // Time on the CPU depends less on other programs than time on the clock.
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const read = async () =>
    Object.fromEntries(
      (await session.send('Performance.getMetrics')).metrics.map((metric) => [metric.name, metric.value]),
    );
  const before = await read();
  const frames = await page.evaluate(
    () =>
      new Promise((resolve) => {
        const times = [];
        const tick = (now) => {
          times.push(now);
          if (now - times[0] < 5000) requestAnimationFrame(tick);
          else {
            const gaps = times
              .slice(1)
              .map((time, index) => time - times[index])
              .sort((a, b) => a - b);
            resolve({
              fps: (gaps.length / (times.at(-1) - times[0])) * 1000,
              count: gaps.length,
              worst: gaps.at(-1),
              p99: gaps[Math.floor(gaps.length * 0.99)],
            });
          }
        };
        requestAnimationFrame(tick);
      }),
  );
  const after = await read();
  const per = (name) => `${(((after[name] - before[name]) / 5) * 100).toFixed(1)} %`;
  console.log(
    `${label}: ${frames.fps.toFixed(1)} fps, p99 ${frames.p99.toFixed(1)} ms, worst ${frames.worst.toFixed(1)} ms; script ${per('ScriptDuration')}, layout ${per('LayoutDuration')}, style ${per('RecalcStyleDuration')}, main thread ${(((after.TaskDuration - before.TaskDuration) * 1000) / frames.count).toFixed(1)} ms a frame; ${paint}`,
  );
  await page.close();
}
await browser.close();
server.close();
