// Tests that the volumes of the built `kubelab serve --data` survive a restart and `kill -9`, and a session file of
// `kubelab save`.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { FILLS, MIB, podWithClaim } from '../testing/fixtures/large-volume.ts';
import { endServe, startServe } from '../testing/fixtures/serve-process.ts';
import { requireFreshBuild } from '../testing/fresh-build.ts';
import { sliceOf } from '../testing/slice.ts';

const COMMAND = path.join(import.meta.dirname, '../../dist/serve/kubelab.cjs');
const SLOW = { timeout: 600_000 };
const root = mkdtempSync(path.join(tmpdir(), 'kubelab-served-volumes-'));
const ON_CLAIM = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
const MOUNTS = [{ name: 'data', mountPath: '/data' }];
let pods = 0;

beforeAll(() => requireFreshBuild('dist/serve/program.cjs', 'npm run build'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

async function serve(...flags: readonly string[]) {
  const kubeconfig = path.join(mkdtempSync(path.join(root, 'client-')), 'kubeconfig');
  const { child, connect } = await startServe(
    COMMAND,
    ['--kubeconfig', kubeconfig, '--speed', '20', ...flags],
    (started) => onTestFinished(() => endServe(started, 'SIGKILL')),
  );
  const client = connect();
  async function ask(method: 'GET' | 'POST', resource: string, object?: object): Promise<string> {
    const request = { path: `/api/v1/namespaces/default/${resource}`, headers: { 'content-type': 'application/json' } };
    return (
      await client.request({ method, ...request, body: object === undefined ? null : JSON.stringify(object) })
    ).body.text();
  }
  /** Returns the log of a pod, once its end is saved. */
  async function run(
    script: string,
    container: object = { image: 'busybox:1.36', volumeMounts: MOUNTS },
  ): Promise<string> {
    const name = `job-${++pods}`;
    const containers = [{ name: 'main', command: ['sh', '-c', script], ...container }];
    await ask('POST', 'pods', { metadata: { name }, spec: { restartPolicy: 'Never', containers, volumes: ON_CLAIM } });
    await expect.poll(() => ask('GET', `pods/${name}`), SLOW).toMatch(/"phase":"(?:Succeeded|Failed)"/);
    return (await ask('GET', `pods/${name}/log`)).trim();
  }
  const end = async (signal: 'SIGTERM' | 'SIGKILL'): Promise<void> => {
    await client.destroy();
    await endServe(child, signal);
  };
  return { ask, run, end, kubeconfig, claim: () => ask('POST', 'persistentvolumeclaims', podWithClaim('data')[0]) };
}

const newDirectory = (): readonly string[] => ['--nodes', '1', '--data', mkdtempSync(path.join(root, 'data-'))];

test.each(sliceOf('served volumes', Object.entries(FILLS), 2))(
  '%s survive kill -9, a restart and a session file, and are saved once',
  SLOW,
  async (_, fill) => {
    const flags = newDirectory();
    const stateFile = () => statSync(path.join(flags[3] ?? '', 'state.jsonl'));
    const READ =
      'cd /data; cat note; find large -type f | sort | xargs cat | md5sum; find large -type f | xargs cat | wc -c';
    const first = await serve(...flags);
    await first.claim();
    await first.run(fill);
    const filled = stateFile();
    const contents = await first.run(`echo keep > /data/note; ${READ}`);
    expect(contents).toMatch(/^keep\n[\da-f]{32} {2}-\n104857600$/);
    await first.end('SIGKILL');

    const second = await serve(...flags);
    expect(await second.run(READ)).toBe(contents);
    await second.end('SIGTERM');

    const third = await serve(...flags);
    expect(await third.run(READ)).toBe(contents);
    // All three servers have only added to one file, mostly the heartbeats of the nodes.
    expect([stateFile().ino, stateFile().size - filled.size < 10 * MIB]).toEqual([filled.ino, true]);
    const session = path.join(root, 'volumes.kubelab');
    rmSync(session, { force: true });
    execFileSync(process.execPath, [COMMAND, 'save', session, '--kubeconfig', third.kubeconfig], { stdio: 'pipe' });
    await third.end('SIGTERM');

    expect(await (await serve('--session', session)).run(READ)).toBe(contents);
  },
);

test('PostgreSQL keeps 10,000 rows of a kilobyte each in a restart', SLOW, async () => {
  const flags = newDirectory();
  const env = [
    { name: 'POSTGRES_PASSWORD', value: 'pw' },
    { name: 'PGPASSWORD', value: 'pw' },
    { name: 'PGDATA', value: '/data/pg' },
  ];
  const postgres = { image: 'postgres:16', env };
  const psql = 'until pg_isready -q -h db; do sleep 1; done; psql -h db -U postgres -Atq';
  const first = await serve(...flags);
  await first.claim();
  await first.ask('POST', 'services', {
    metadata: { name: 'db' },
    spec: { selector: { app: 'db' }, ports: [{ port: 5432 }] },
  });
  await first.ask('POST', 'pods', {
    metadata: { name: 'db', labels: { app: 'db' } },
    spec: { containers: [{ name: 'db', ...postgres, volumeMounts: MOUNTS }], volumes: ON_CLAIM },
  });
  const insert = `insert into notes select g, '${'n'.repeat(1000)}' from generate_series(1, 10000) g`;
  await first.run(`${psql} -c 'create table notes (i int, s text)' -c "${insert}"`, postgres);
  await first.end('SIGTERM');
  expect(await (await serve(...flags)).run(`${psql} -c 'select count(*) from notes'`, postgres)).toBe('10000');
});
