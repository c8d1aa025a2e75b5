// Tests the built CLI as a process: closed pipes, full disks, a damaged code cache and its own bugs.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { RELEASE } from '../base/release.ts';
import { requireFreshBuild } from '../testing/fresh-build.ts';
import { needs } from '../testing/skip.ts';

const DIST = path.join(import.meta.dirname, '../../dist');
const POD = 'apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: web, image: nginx}]}\n';
/** Descriptor 4 becomes a pipe whose reader has ended. */
const CLOSED_PIPE = 'mkfifo pipe; exec 3<>pipe 4>pipe 3<&-; rm pipe';

let folder = '';
const at = (name: string): string => path.join(folder, name);

function sh(script: string): { readonly status: number | null; readonly stdout: string; readonly stderr: string } {
  const words = ['-c', `kubelab() { "$0" dist/serve/kubelab.cjs "$@"; }; ${script}`, process.execPath];
  const env = { ...process.env, NODE_OPTIONS: '', KUBECONFIG: at('config') };
  const { status, stdout, stderr } = spawnSync('sh', words, {
    cwd: folder,
    env,
    encoding: 'utf8',
    maxBuffer: 1e8,
    timeout: 120_000,
  });
  return { status, stdout, stderr };
}

describe(
  'the built CLI',
  needs({ Linux: process.platform === 'linux', 'a build': existsSync(path.join(DIST, 'serve/kubelab.cjs')) }),
  () => {
    beforeAll(() => {
      folder = mkdtempSync(path.join(tmpdir(), 'kubelab-program-'));
      requireFreshBuild('dist/serve/program.cjs', 'npm run build');
      cpSync(DIST, at('dist'), { recursive: true });
      writeFileSync(at('good.yaml'), POD);
      writeFileSync(at('bad.yaml'), POD.replace('image', 'imag'));
      // The program of a development build then uses a cache, too.
      const program = at('dist/serve/program.cjs');
      writeFileSync(program, readFileSync(program, 'utf8').replace(/^\/\/# sourceMappingURL=.*/m, ''));
    });
    afterAll(() => rmSync(folder, { recursive: true }));

    test('renews a damaged code cache, and then uses it', () => {
      const cacheAfterRun = (): Buffer => {
        expect(sh('kubelab run good.yaml')).toMatchObject({ status: 0, stderr: '' });
        return readFileSync(at('dist/serve/run.v8'));
      };
      const damaged = cacheAfterRun().fill(0, 300 * 4096, 301 * 4096);
      writeFileSync(at('dist/serve/run.v8'), damaged);
      const renewed = cacheAfterRun();
      expect([renewed.equals(damaged), renewed.equals(cacheAfterRun())]).toEqual([false, true]);
    });

    test.each(['try', 'test --only start'])(
      '"%s" saves its code caches once it has a report, and then uses them',
      (line) => {
        const prefix = line.replace(/ .*/, '');
        const caches = (): readonly string[] =>
          readdirSync(at('dist/serve')).flatMap((name) =>
            name.startsWith(prefix) ? `${name} ${statSync(at(`dist/serve/${name}`)).ino}` : [],
          );
        expect([sh(`rm -f dist/serve/${prefix}*.v8; kubelab ${line} missing.yaml`).status, caches()]).toEqual([1, []]);
        writeFileSync(at('crash.yaml'), POD.replace('nginx', "busybox, command: ['false']"));
        expect(sh(`kubelab ${line} crash.yaml`).status).toBe(1);
        const saved = caches();
        expect(saved).toContainEqual(expect.stringMatching(`^${prefix}.v8`));
        expect([sh(`kubelab ${line} crash.yaml`).status, caches()]).toEqual([1, saved]);
      },
    );

    test('"check" also saves its code cache when it finds a mistake', () => {
      writeFileSync(at('typo.yaml'), POD.replace('image', 'imaage'));
      expect(sh('rm -f dist/serve/check*.v8; kubelab check typo.yaml').status).toBe(1);
      expect(readdirSync(at('dist/serve'))).toContain('check.v8');
    });

    test('prints to a standard output that fstat refuses', () => {
      const refusing = `const fs = require('fs'), { fstatSync } = fs;
fs.fstatSync = (file, options) => { if (file === 1) throw new Error('EINVAL: invalid argument, fstat'); return fstatSync(file, options); };`;
      writeFileSync(at('refusing.cjs'), refusing);
      expect(sh("export NODE_OPTIONS='-r ./refusing.cjs'; kubelab --version")).toEqual({
        status: 0,
        stdout: `${RELEASE}\n`,
        stderr: '',
      });
    });

    test.each([
      ['check bad.yaml', 1],
      ['run bad.yaml', 1],
      ['draw good.yaml', 0],
      ['serve --nodes 1 --kubeconfig config', 0],
    ])('"%s" into a closed pipe exits with %i', (line, status) => {
      expect([sh(`${CLOSED_PIPE}; kubelab ${line} >&4`).status, existsSync(at('config'))]).toEqual([status, false]);
    });

    test.each(['draw good.yaml', 'run good.yaml', 'serve --nodes 1', 'shell'])(
      '"%s" on a full disk fails with one line',
      (line) => {
        const stderr = 'error: standard output cannot be written: the disk is full\n';
        expect(sh(`echo 'echo a; sleep 1; echo b >&2' | kubelab ${line} > /dev/full`)).toMatchObject({
          status: 1,
          stderr,
        });
      },
    );

    test('fails if only a part of its output fits', () => {
      expect(sh('ulimit -f 1; kubelab serve --help > help.txt')).toMatchObject({
        status: 1,
        stderr: expect.stringMatching(/^error: .*\n$/),
      });
    });

    test.each(['true', 'ln app.svg other.svg'])(
      'keeps the earlier output if the new one does not fit, after "%s"',
      (before) => {
        writeFileSync(at('app.svg'), '<svg/>');
        expect(sh(`${before}; ulimit -f 1; kubelab draw good.yaml -o app.svg`).stderr).toContain('EFBIG');
        expect([
          readFileSync(at('app.svg'), 'utf8'),
          readdirSync(folder).filter((name) => name.endsWith('.tmp')),
        ]).toEqual(['<svg/>', []]);
      },
    );

    test.each(['', '> log; cat log'])('writes a trace to /dev/stdout between its lines: %s', (redirect) => {
      const { stdout } = sh(`kubelab run good.yaml --trace /dev/stdout ${redirect}`);
      expect(JSON.parse(/^cluster ready[^]*?\n(\{\n[^]*)trace hash/.exec(stdout)?.[1] ?? '')).toHaveProperty('spans');
    });

    test('writes to a named pipe', () => {
      expect(sh('mkfifo out.svg; timeout 60 cat out.svg & kubelab draw good.yaml -o out.svg >&2; wait').stdout).toMatch(
        /^<svg/,
      );
    });

    test.each(['run good.yaml', 'test good.yaml', 'serve', 'shell'])(
      '"%s" reports a bug with its version, command and seed',
      (line) => {
        // The random numbers of the simulation break as soon as the program has loaded.
        writeFileSync(
          at('break.cjs'),
          "process.on('newListener', (name) => name === 'uncaughtException' && delete Math.imul);",
        );
        const { status, stderr } = sh(`export NODE_OPTIONS='-r ./break.cjs'; kubelab ${line} --seed 7`);
        const report = `^error: TypeError.*\n +at [^]*a bug in kubelab[^]*version: ${RELEASE}.*\n.*kubelab ${line} --seed 7\n +seed: +7\n$`;
        expect([status, stderr]).toEqual([1, expect.stringMatching(new RegExp(report))]);
      },
    );

    test('gives scripts the bare version', () => {
      expect(sh('kubelab --version').stdout).toBe(`${RELEASE}\n`);
    });
  },
);
