// Runs the café's source in the real Python and Redis on 127.0.0.1, and compares their answers with those of the
// simulation.
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startHeadless } from '../lab-cluster/features/course/lesson-run.ts';
import { cafeMilestone } from '../lab-cluster/testing/course/cafe.ts';

const missing = ['python3', 'redis-server', 'curl', 'bash'].filter(
  (program) => spawnSync(program, ['--version']).status !== 0,
);
const lesson = cafeMilestone(5);
const PASSWORD = 'only-for-practice';
/** $v1, $v2 and $v3 are the addresses of the three versions. */
const VISITS = `
ask() { curl -sS -w '%{http_code} %{content_type}\\n' "$@"; }
ask $v1/healthz; ask $v1/
ask -d 'drink=Latte&name=Zo%C3%AB+%3Cb%3E' $v1/order; ask -d 'drink=Cappuccino&name=' $v2/order
for guest in 3 4 5 6; do ask -d name=$guest $v1/order; done
ask $v1/order/1; ask $v2/order/99; ask $v2/order/x; ask $v3/healthz; ask -d name=Ada $v3/order`;

test('the café gives the same answers in the real programs', { timeout: 120_000 }, async ({ skip }) => {
  skip(missing.length > 0, `not on the PATH: ${missing.join(', ')}`);
  const storePort = await freePort();
  await start(
    'redis-server',
    ['--bind', '127.0.0.1', '--port', String(storePort), '--requirepass', PASSWORD],
    {},
    /Ready to accept/,
  );
  const api = await serve('api', '', { STORE_ADDRESS: `127.0.0.1:${storePort}`, STORE_PASSWORD: PASSWORD });
  const settings = { API_URL: api.url, CAFE_NAME: 'The Rolling Bean' };
  const pages = await Promise.all(['1', '2', '3'].map((version) => serve('web', version, settings)));
  const addresses = pages.map(({ url }, index) => `v${index + 1}=${url}`).join('; ');
  const real = spawnSync('bash', ['-c', addresses + VISITS], {
    encoding: 'utf8',
    env: { ...process.env, no_proxy: '*' },
  }).stdout;
  expect(real).toContain('Thank you! No. 1: Latte for Zoë &lt;b>');
  expect(withoutPod(simulatedAnswers())).toBe(withoutPod(real));
  for (const { child } of [api, ...pages]) {
    child.kill('SIGTERM');
    expect(await once(child, 'exit')).toEqual([0, null]);
  }
});

function simulatedAnswers(): string {
  const run = startHeadless(lesson);
  run.type(`for v in 1 2 3; do
    kubectl run v$v --image=registry.lab.example/public/cafe-web:$v --env=API_URL=http://api:8000 --env='CAFE_NAME=The Rolling Bean'
    kubectl expose pod v$v --type=LoadBalancer --port=80 --target-port=8080
  done; sleep 60`);
  const addresses = [1, 2, 3].map(
    (v) => `v${v}=$(kubectl get service v${v} -o jsonpath='{.status.loadBalancer.ingress[0].ip}')`,
  );
  return run.type(addresses.join('; ') + VISITS).output;
}

/** In a folder with the files that the Dockerfile gives the image. */
async function serve(
  tier: string,
  version: string,
  settings: Record<string, string>,
): Promise<{ child: ChildProcess; url: string }> {
  const own = Object.entries(lesson.files).filter(([name]) => name.startsWith(`${tier}/`));
  const files = { ...Object.fromEntries(own.map(([name, text]) => [path.basename(name), text])), version };
  const env = { ...settings, LISTEN: '127.0.0.1:0' };
  const { child, found } = await start(
    'python3',
    ['-u', `${tier}.py`],
    { files, env },
    /(?<=Listening on port )\d+(?=\n)/,
  );
  return { child, url: `http://127.0.0.1:${found}` };
}

function start(
  program: string,
  args: readonly string[],
  { files = {}, env = {} }: { files?: Record<string, string>; env?: Record<string, string> },
  ready: RegExp,
): Promise<{ child: ChildProcess; found: string }> {
  const cwd = mkdtempSync(path.join(tmpdir(), 'kubelab-cafe-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(cwd, name), text);
  const child = spawn(program, args, { cwd, env: { ...process.env, ...env, no_proxy: '*' } });
  onTestFinished(() => {
    child.kill('SIGKILL');
    rmSync(cwd, { recursive: true, force: true });
  });
  return new Promise((resolve, reject) => {
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (bytes: Buffer) => {
        const [found] = ready.exec((output += bytes.toString())) ?? [];
        if (found !== undefined) resolve({ child, found });
      });
    child.on('exit', () => reject(new Error(`${program} has ended: ${output}`)));
  });
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

function withoutPod(text: string): string {
  return text.replaceAll(/served by [^<]+/g, 'served by POD');
}
