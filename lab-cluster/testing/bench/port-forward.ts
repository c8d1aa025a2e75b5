// Measures HTTP requests through `kubectl port-forward`, beside a bare Node server. Arguments: the built command, the
// kubectl, the duration in ms. Prints one line of JSON.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { performance } from 'node:perf_hooks';
import { Client } from 'undici';
import { forwardPort } from '../clients/kubectl-forward.ts';
import { runKubectl } from '../clients/kubectl.ts';
import { endServe, startServe } from '../fixtures/serve-process.ts';

const [command = '', kubectl = '', durationText = '4000'] = process.argv.slice(2);
const durationMs = Number(durationText);
const CONNECTIONS = 20;
const PAGE_BYTES = 615;
const BARE = `require('node:http').createServer((_, response) => response.end('x'.repeat(${PAGE_BYTES})))
  .listen(0, '127.0.0.1', function () { console.log(this.address().port); });`;

const dir = mkdtempSync(path.join(tmpdir(), 'kubelab-bench-'));
const options = { kubeconfig: path.join(dir, 'kubeconfig'), cacheDir: path.join(dir, 'cache') };
const server = await startServe(command, ['--data', dir]);
await runKubectl(kubectl, ['run', 'web', '--image=nginx'], options);
await runKubectl(kubectl, ['wait', '--for=condition=Ready', 'pod/web'], options);
const forward = await forwardPort(kubectl, ['pod/web', ':80'], options);
const forwardedPerSecond = await requestsPerSecond(forward.port);
forward.stop();
await endServe(server.child, 'SIGTERM');
rmSync(dir, { recursive: true, force: true });

const bare = spawn(process.execPath, ['-e', BARE], { stdio: ['ignore', 'pipe', 'inherit'] });
const [port] = (await once(bare.stdout, 'data')) as [Buffer];
const barePerSecond = await requestsPerSecond(Number(port.toString()));
bare.kill();
console.log(JSON.stringify({ forwardedPerSecond, barePerSecond, connections: CONNECTIONS }));
process.exit(0);

/** Each connection sends one request at a time. */
async function requestsPerSecond(to: number): Promise<number> {
  const started = performance.now();
  let count = 0;
  const ask = async (): Promise<void> => {
    const client = new Client(`http://127.0.0.1:${to}`);
    while (performance.now() - started < durationMs) {
      const { statusCode, body } = await client.request({ method: 'GET', path: '/' });
      await body.text();
      if (statusCode !== 200) throw new Error(`HTTP ${statusCode}`);
      count++;
    }
    await client.close();
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, ask));
  return count / ((performance.now() - started) / 1000);
}
