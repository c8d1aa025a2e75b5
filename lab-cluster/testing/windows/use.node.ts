// Uses the build in the current folder as a user of Windows does. `npm run tool -- windows` starts it with Node for
// Windows. Arguments: a manifest, and the hash of its history on the computer that built it. Prints
// `N passed, N failed` last.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { endServe, startServe } from '../fixtures/serve-process.ts';
import { rewindWhileWriting } from './rewind-while-writing.ts';

const COMMAND = path.resolve('dist/serve/kubelab.cjs');
const [sample = '', hash = ''] = process.argv.slice(2);
const home = path.resolve('Zuhause ä');
process.env['USERPROFILE'] = home;

const checks: Readonly<Record<string, () => void | Promise<void>>> = {
  'run gives the same history as on other systems, also for a file with CRLF'() {
    const { status, stdout } = kubelab('run', save('für später/my app.yaml', readFileSync(sample, 'utf8')));
    assert.deepEqual([status, /^trace hash: (\w+)/m.exec(stdout)?.[1]], [0, hash]);
  },

  'check expands a pattern, and finds the mistake in one of its files'() {
    save('prüfen/good.yaml', readFileSync(sample, 'utf8'));
    assert.equal(kubelab('check', 'prüfen\\*.yaml').status, 0);
    save('prüfen/wrong.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: Not_Valid\n');
    const { status, stdout } = kubelab('check', 'prüfen\\*.yaml');
    assert.equal(status, 1);
    assert.match(stdout, /wrong\.yaml:4:/);
  },

  'grade accepts a right script with CRLF, and rejects a wrong one'() {
    const grade = (script: string): number | null =>
      kubelab('grade', 'shop-does-not-start', '--submission', path.dirname(save('Abgabe Zoë/solution.sh', script)))
        .status;
    assert.deepEqual(
      [grade('kubectl set image deployment/shop shop=nginx:1.27\n'), grade('kubectl get pods\n')],
      [0, 1],
    );
  },

  async 'serve writes --kubeconfig ~\\.kube\\config below the home folder'() {
    const { child } = await startServe(COMMAND, [
      '--nodes',
      '1',
      '--data',
      '~\\first',
      '--kubeconfig',
      '~\\.kube\\config',
    ]);
    await endServe(child, 'SIGKILL');
    assert.match(readFileSync(path.join(home, '.kube/config'), 'utf8'), /current-context: .*kubelab/);
    assert.equal(existsSync('~'), false);
  },

  async 'a data directory is held while its server runs, and free when another process has its number'() {
    const dir = path.join(home, 'second');
    const first = await startServe(COMMAND, ['--nodes', '1', '--data', dir]);
    const { stderr } = kubelab('serve', '--port', '0', '--data', dir);
    await endServe(first.child, 'SIGKILL');
    assert.match(stderr, new RegExp(`is held by process ${first.pid}`));
    writeFileSync(path.join(dir, 'holder.pid'), `${process.pid} started:unknown\n`);
    await endServe((await startServe(COMMAND, ['--data', dir])).child, 'SIGKILL');
  },

  'the worker saves writes that continue through a bookmark, a rewind and a rewritten file': () =>
    rewindWhileWriting(path.resolve('dist/host/node.cjs'), path.join(home, 'workspace')),
};

let failed = 0;
for (const [name, check] of Object.entries(checks)) {
  try {
    await check();
    console.log(`ok   ${name}`);
  } catch (error) {
    failed++;
    console.log(`FAIL ${name}\n${error instanceof Error ? error.stack : String(error)}`);
  }
}
console.log(`Node ${process.version} for ${process.platform}, in ${process.cwd()}`);
console.log(`${Object.keys(checks).length - failed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);

function kubelab(...args: readonly string[]): {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
} {
  return spawnSync(process.execPath, [COMMAND, ...args], { encoding: 'utf8', timeout: 300_000 });
}

/** Saves a text as Notepad does, and returns the whole path. */
function save(name: string, text: string): string {
  mkdirSync(path.dirname(name), { recursive: true });
  writeFileSync(name, text.replaceAll('\n', '\r\n'));
  return path.resolve(name);
}
