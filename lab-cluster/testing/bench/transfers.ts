// Measures a file of 100 MiB through `kubectl cp` in both directions and through `kubectl port-forward`. Arguments: the
// built command, the kubectl. Prints one line of JSON.
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { performance } from 'node:perf_hooks';
import { request } from 'undici';
import { forwardPort } from '../clients/kubectl-forward.ts';
import { runKubectl } from '../clients/kubectl.ts';
import { endServe, startServe } from '../fixtures/serve-process.ts';

const [command = '', kubectl = ''] = process.argv.slice(2);
const MEBIBYTES = 100;
const REMOTE = 'web:/usr/share/nginx/html/large';

const dir = mkdtempSync(path.join(tmpdir(), 'kubelab-bench-'));
const options = { kubeconfig: path.join(dir, 'kubeconfig'), cacheDir: path.join(dir, 'cache') };
const local = path.join(dir, 'large');
const copy = path.join(dir, 'copy');
const data = randomBytes(MEBIBYTES * 1024 * 1024);
writeFileSync(local, data);

const server = await startServe(command, ['--data', dir]);
await runKubectl(kubectl, ['run', 'web', '--image=nginx'], options);
await runKubectl(kubectl, ['wait', '--for=condition=Ready', 'pod/web'], options);
const intoPodS = await secondsOf(() => runKubectl(kubectl, ['cp', local, REMOTE], options));
const outOfPodS = await secondsOf(() => runKubectl(kubectl, ['cp', REMOTE, copy], options));
mustEqual(readFileSync(copy));
const forward = await forwardPort(kubectl, ['pod/web', ':80'], options);
const forwardedS = await secondsOf(async () => {
  const { body } = await request(`http://127.0.0.1:${forward.port}/large`);
  mustEqual(Buffer.from(await body.arrayBuffer()));
});
forward.stop();
await endServe(server.child, 'SIGTERM');
rmSync(dir, { recursive: true, force: true });
console.log(JSON.stringify({ mebibytes: MEBIBYTES, intoPodS, outOfPodS, forwardedS }));
process.exit(0);

async function secondsOf(act: () => Promise<unknown>): Promise<number> {
  const started = performance.now();
  await act();
  return (performance.now() - started) / 1000;
}

function mustEqual(received: Buffer): void {
  if (!received.equals(data)) throw new Error(`${received.length} bytes arrived changed`);
}
