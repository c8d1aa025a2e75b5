// Measures how many ConfigMaps per second `kubelab serve` creates with and without saving the cluster. Arguments: the
// built command, the number of requests in each round, and optionally the command of another version. Prints one line
// of JSON.
import { closeSync, fdatasyncSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { performance } from 'node:perf_hooks';
import type { Client } from 'undici';
import { endServe, startServe } from '../fixtures/serve-process.ts';

const [command = '', countText = '300', before] = process.argv.slice(2);
const count = Number(countText);
const ROUNDS = 7;
const MANY = 32;

interface Variant {
  readonly name: string;
  readonly clients: readonly Client[];
  /** Requests per second in each round, with one client and with many. */
  readonly alone: number[];
  readonly together: number[];
  end(): Promise<void>;
}

const dir = mkdtempSync(path.join(tmpdir(), 'kubelab-bench-'));
try {
  const variants = [await start('unsaved', command), await start('saved', command, '--data', path.join(dir, 'saved'))];
  if (before !== undefined) variants.push(await start('before', before, '--data', path.join(dir, 'before')));
  const flushes: number[] = [];
  // The variants take turns, because other programs also use this computer. The first round is a warm-up.
  for (let round = 0; round <= ROUNDS; round++) {
    flushes.push(flushMs());
    for (const { clients, alone, together } of variants) {
      alone.push(await rate(clients.slice(0, 1), `alone-${round}`));
      together.push(await rate(clients, `together-${round}`));
    }
  }
  const rates = variants.map(({ name, alone, together }) => [
    name,
    { alone: median(alone.slice(1)), together: median(together.slice(1)) },
  ]);
  console.log(JSON.stringify({ clients: MANY, flushMs: median(flushes), ...Object.fromEntries(rates) }));
  for (const variant of variants) await variant.end();
} finally {
  rmSync(dir, { recursive: true, force: true });
}

async function start(name: string, program: string, ...flags: readonly string[]): Promise<Variant> {
  const server = await startServe(program, ['--nodes', '1', ...flags]);
  const clients = Array.from({ length: MANY }, () => server.connect());
  const end = async (): Promise<void> => {
    for (const client of clients) await client.destroy();
    await endServe(server.child, 'SIGTERM');
  };
  return { name, clients, alone: [], together: [], end };
}

/** Returns the requests per second. Each client sends one request at a time. */
async function rate(clients: readonly Client[], name: string): Promise<number> {
  const begun = performance.now();
  let next = 0;
  const createAll = async (client: Client): Promise<void> => {
    while (next < count) await create(client, `${name}-${next++}`);
  };
  await Promise.all(clients.map(createAll));
  return count / ((performance.now() - begun) / 1000);
}

async function create(client: Client, name: string): Promise<void> {
  const body = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { key: 'value' } });
  const headers = { 'content-type': 'application/json' };
  const answer = await client.request({ method: 'POST', path: '/api/v1/namespaces/default/configmaps', headers, body });
  const text = await answer.body.text();
  if (answer.statusCode !== 201) throw new Error(text);
}

/** The median time to write and flush a small file on this computer. */
function flushMs(): number {
  const file = openSync(path.join(dir, 'flush'), 'w');
  const times: number[] = [];
  for (let i = 0; i < 50; i++) {
    const begun = performance.now();
    writeSync(file, 'x'.repeat(900));
    fdatasyncSync(file);
    times.push(performance.now() - begun);
  }
  closeSync(file);
  return median(times);
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;
}
