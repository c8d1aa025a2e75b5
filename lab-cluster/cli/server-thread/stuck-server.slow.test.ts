// Tests that the built `kubelab serve` ends on a signal, even while its simulation is stuck.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { ClusterUser } from '../../testing/clients/credentials.ts';
import type { Ready } from '../../testing/fixtures/served-command.ts';
import { requireFreshBuild } from '../../testing/fresh-build.ts';
import { needs } from '../../testing/skip.ts';

const CLI = path.join(import.meta.dirname, '../../../dist/serve/kubelab.cjs');
const MAPS = '/api/v1/namespaces/default/configmaps';

/** Once the file `stick` exists, the thread that has the server's port enters an endless loop. */
const STICKING = `const fs = require('fs'), { Server } = require('net'), { listen } = Server.prototype;
Server.prototype.listen = function (...given) {
  setInterval(() => { if (fs.existsSync('stick')) { fs.renameSync('stick', 'stuck'); for (;;); } }, 50).unref();
  return listen.apply(this, given);
};`;

function newFolder(): string {
  requireFreshBuild('dist/serve/program.cjs', 'npm run build');
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-stuck-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  writeFileSync(path.join(folder, 'sticking.cjs'), STICKING);
  mkdirSync(path.join(folder, 'tmp'));
  return folder;
}

async function serveIn(folder: string, ...flags: readonly string[]) {
  const env = { ...process.env, NODE_OPTIONS: '-r ./sticking.cjs', TMPDIR: path.join(folder, 'tmp') };
  const child = spawn(process.execPath, [CLI, 'serve', '--nodes', '1', ...flags], { cwd: folder, env });
  onTestFinished(() => void child.kill('SIGKILL'));
  let errors = '';
  child.stderr.on('data', (chunk) => (errors += String(chunk)));
  const [line] = (await once(child.stdout, 'data')) as [Buffer];
  return {
    user: new ClusterUser(JSON.parse(line.toString()) as Ready),
    async getStuck(): Promise<void> {
      writeFileSync(path.join(folder, 'stick'), '');
      await expect.poll(() => existsSync(path.join(folder, 'stuck')), { timeout: 30_000 }).toBe(true);
    },
    async end(signal: NodeJS.Signals) {
      child.kill(signal);
      const [exitCode] = (await once(child, 'close')) as [number | null];
      return { exitCode, errors };
    },
  };
}

describe('a stuck server', needs({ signals: process.platform !== 'win32', 'a build': existsSync(CLI) }), () => {
  const stopped = { exitCode: 0, errors: expect.stringContaining('the simulation did not respond') };

  test('ends on SIGTERM, and the next one has what it acknowledged', async () => {
    const folder = newFolder();
    const stuck = await serveIn(folder, '--data', 'data');
    await stuck.user.call('POST', MAPS, { metadata: { name: 'order' }, data: { drink: 'tea' } });
    await stuck.getStuck();
    expect(await stuck.end('SIGTERM')).toEqual(stopped);
    const next = await serveIn(folder, '--data', 'data');
    expect(await next.user.call('GET', `${MAPS}/order`)).toMatchObject({ data: { drink: 'tea' } });
    expect(await next.end('SIGTERM')).toEqual({ exitCode: 0, errors: '' });
  });

  test('ends on SIGINT, and removes its keys and its entries in the kubeconfig', async () => {
    const folder = newFolder();
    const stuck = await serveIn(folder, '--kubeconfig', 'config');
    const traces = () => [existsSync(path.join(folder, 'config')), readdirSync(path.join(folder, 'tmp')).length];
    expect(traces()).toEqual([true, 1]);
    await stuck.getStuck();
    expect(await stuck.end('SIGINT')).toEqual(stopped);
    expect(traces()).toEqual([false, 0]);
  });
});
