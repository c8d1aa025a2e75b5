// Tests the built worker of a cluster in Chromium and Firefox: where it starts, its lazy parts, and the browser's
// storage.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';
import { type Browser, type BrowserContext, expect, type Frame, type Page, test } from '@playwright/test';
import { requireFreshBuild } from '../../lab-cluster/testing/fresh-build.ts';
import { createScript, FILLS, podWithClaim } from '../../lab-cluster/testing/fixtures/large-volume.ts';
import { findChromium, launchChromium } from '../../scripts/lib/chromium.mjs';
import { findFirefox, launchFirefox } from '../../scripts/lib/firefox.mjs';
import { serveSite } from '../../scripts/lib/local-site.mjs';
import { out, root } from '../../scripts/lib/paths.mjs';

const POLICY = `default-src 'none'; script-src 'unsafe-inline' blob:; worker-src blob:; connect-src 'self' blob:`;
const singleFile = path.join(out, 'worker-page.html');
const shipped = (name: string): string => readFileSync(path.join(root, name), 'utf8');
const call = (page: Page | Frame, ...args: readonly unknown[]) => page.evaluate(`call(...${JSON.stringify(args)})`);
const type = (page: Page | Frame, line: string) => page.evaluate<string>(`type(${JSON.stringify(line)})`);
const keep = (page: Page | Frame) => call(page, 'keep', { dir: '/cluster', holder: 'window' });
const start = (page: Page | Frame) => call(page, 'start', { workers: 1, speed: 'max' });
let site: Awaited<ReturnType<typeof serveSite>>;

test.beforeAll(async () => {
  requireFreshBuild('dist/host/worker.cjs', 'npm run build');
  const { outputFiles } = await build({
    entryPoints: [path.join(root, 'extension/test/worker-page.ts')],
    bundle: true,
    write: false,
  });
  const html = (files: string): string =>
    `<meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${POLICY}"><script>const files = ${files};${outputFiles[0]?.text}</script>`;
  const names = [
    'dist/host/worker.cjs',
    'dist/web/loader.js',
    'dist/web/parts.json',
    ...(JSON.parse(shipped('dist/web/parts.json')) as string[]),
  ];
  const whole = html(
    JSON.stringify(Object.fromEntries(names.map((name) => [name, shipped(name)]))).replaceAll('<', '\\u003c'),
  );
  mkdirSync(out, { recursive: true });
  writeFileSync(singleFile, whole);
  const pages: Record<string, string> = {
    '/': html('undefined'),
    '/whole': whole,
    '/frame': '<iframe sandbox="allow-scripts" src="/whole"></iframe>',
  };
  site = await serveSite((url: string) => {
    const name = names.find((each) => url.startsWith(`/${each}`));
    return name === undefined ? pages[url] : url.endsWith('.gz') ? gzipSync(shipped(name)) : shipped(name);
  });
});
test.afterAll(() => site.close());

for (const [name, program, launch] of [
  ['Chromium', await findChromium(), launchChromium],
  ['Firefox', findFirefox(), launchFirefox],
] as const) {
  test.describe(name, () => {
    test.skip(program === undefined, `need ${name}`);
    let browser: Browser | undefined;
    let context: BrowserContext;
    test.beforeEach(async () => void (context = await (browser ??= await launch()).newContext()));
    test.afterEach(() => context.close());
    test.afterAll(() => browser?.close());
    const open = async (url: string): Promise<Page> => {
      const page = await context.newPage();
      await page.goto(url, { timeout: 180_000 });
      return page;
    };

    for (const [place, url] of [
      ['a server, without Web Locks', () => `${site.url}/#without-locks`],
      ['one file', () => String(pathToFileURL(singleFile))],
    ] as const) {
      test(`keeps the cluster for one tab, and after a reload, from ${place}`, async () => {
        const page = await open(url());
        expect(await keep(page)).toEqual({ outcome: 'kept' });
        await start(page);
        const uid = /[0-9a-f-]{36}/.exec(
          await type(page, 'kubectl create configmap kept -o jsonpath={.metadata.uid}'),
        )?.[0];
        expect(await keep(await open(url()))).toMatchObject({ outcome: 'held' });
        await page.reload({ timeout: 180_000 });
        await expect.poll(() => keep(page)).toMatchObject({ outcome: 'kept', options: { workers: 1 } });
        await start(page);
        expect(
          await call(page, 'api', { method: 'GET', path: '/api/v1/namespaces/default/configmaps/kept' }),
        ).toMatchObject({
          body: { metadata: { uid } },
        });
      });
    }

    test('keeps 100 MiB in a volume after a reload', async () => {
      const page = await open(site.url);
      const checksum = async (): Promise<string | undefined> => {
        const output = await type(
          page,
          'until kubectl exec a -- sh -c "wc -c < /data/large; md5sum /data/large"; do sleep 1; done',
        );
        return /104857600\s+([\da-f]{32})/.exec(output)?.[1];
      };
      // At the speed `max`, the clock stands still while only a long computation is left.
      const startFast = () => call(page, 'start', { workers: 1, speed: 50 });
      await keep(page);
      await startFast();
      await type(page, `${createScript(podWithClaim('a'))}; kubectl exec a -- sh -c '${FILLS['one large file']}'`);
      const before = await checksum();
      await call(page, 'unkeep', null);
      await page.reload({ timeout: 180_000 });
      expect(await keep(page)).toMatchObject({ outcome: 'kept' });
      await startFast();
      expect([await checksum(), before]).toEqual([before, expect.any(String)]);
    });

    test('loads helm, openssl, yq and the descriptions of fields from the server on first use', async () => {
      const page = await open(site.url);
      await start(page);
      const output = await type(
        page,
        'helm create c && helm template c | yq .kind; openssl genrsa 2048 | head -1; kubectl explain pod.spec.nodeName',
      );
      expect(output).toMatch(/Deployment.*BEGIN PRIVATE KEY.*DESCRIPTION:\s+NodeName/s);
    });

    test('runs a pod in a sandboxed frame, and says that its storage is blocked', async () => {
      const frame = (await open(`${site.url}/frame`)).frames()[1] as Frame;
      expect(await keep(frame)).toEqual({ outcome: 'failed', problem: 'the browser blocks its storage for this page' });
      await start(frame);
      const line =
        'kubectl run web --image=nginx:1.27 && kubectl wait --for=condition=Ready pod/web && kubectl exec web -- curl -s localhost';
      expect(await type(frame, line)).toContain('Welcome to nginx');
    });
  });
}
