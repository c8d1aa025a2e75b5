// Tests which containers run a command as a process, and which get the described program of their image.
import { describe, expect, test } from 'vitest';
import { ImageCatalogue } from '../images/image-catalogue.ts';
import { readImage } from '../images/image-file.ts';
import type { ContainerConfig } from './cri.ts';
import { type EntryPoint, entryPointOf } from './entry-point.ts';
import { namedCommands } from './named-commands.ts';
import { lifetimeUs } from './program.ts';
import { plainConfig } from './testing.ts';

const catalogue = new ImageCatalogue(
  [
    { image: 'example/cache', writes: ['/var/cache/nginx/a', '/run/pid'].map((path) => ({ path, error: '{reason}' })) },
    { image: 'example/ticker', server: ['sh', '-c', 'while :; do echo tick; sleep 5; done'] },
    { image: 'example/db', requiredEnv: { anyOf: ['MYSQL_ROOT_PASSWORD'], after: '700ms' } },
  ].flatMap((file) => {
    const read = readImage(file);
    return read.ok ? [read.image] : [];
  }),
);

function entryOf(name: string, config: Partial<ContainerConfig>): EntryPoint {
  const found = catalogue.find(name);
  if (found === undefined || 'missing' in found) throw new Error(`no image ${name}`);
  return entryPointOf(found.definition, plainConfig(name, config));
}

/** `process`, or how long the described program runs. */
function kindOf({ program }: EntryPoint): string {
  if (program === undefined) return 'process';
  const lifetime = lifetimeUs(program);
  return lifetime === undefined ? 'runs on' : `${Math.round(lifetime / 1e6)} s, code ${program.exitCode}`;
}

describe('an entry point', () => {
  test.each([
    ['busybox', { command: ['sleep', '10'] }, 'process'],
    ['busybox', { args: ['sh', '-c', 'echo hello'] }, 'process'],
    ['busybox', {}, 'process'],
    ['example/ticker', {}, 'process'],
    ['example/ticker', { runsToEnd: true }, 'process'],
    ['busybox', { command: ['notexist'] }, 'process'],
    ['nginx', { command: ['/app/start.sh'] }, 'process'],
    ['example/tool', { args: ['sh', '-c', 'exit 4'] }, 'process'],
    ['example/shop', { command: ['/scripts/run'], mounts: [{ volume: 'v', path: '/scripts' }] }, 'process'],
    ['example/shop', { command: ['sh', '/scripts/run.sh'], mounts: [{ volume: 'v', path: '/scripts' }] }, 'process'],
    ['example/shop', { command: ['/usr/bin/env', 'bash', '/app/start.sh'], ports: [80] }, 'runs on'],
    ['example/some', { command: ['some-server', '--port', '8080'] }, 'runs on'],
    ['example/migrate', { runsToEnd: true }, '2 s, code 0'],
    ['example/migrate', { command: ['./migrate', 'up'], runsToEnd: true }, '2 s, code 0'],
    ['redis', { args: ['--appendonly', 'yes'] }, 'process'],
    ['redis', { args: ['redis-cli', '-h', 'redis'] }, 'process'],
    ['mysql:8', { args: ['mysql', '-h', 'mysql', '-psecret'] }, 'process'],
    ['nginx', { command: ['nginx', '-g', 'daemon off;'] }, 'process'],
    ['polinux/stress', { command: ['stress'], args: ['--vm', '1', '--vm-bytes', '250M'] }, 'process'],
    ['vish/stress', { args: ['-cpus', '2'] }, 'process'],
    ['postgres', { env: [{ name: 'POSTGRES_PASSWORD', value: 'x' }], memoryLimitBytes: 1e6 }, '3 s, code 137'],
    ['python:3', { command: ['python3', '-m', 'http.server'] }, 'process'],
    ['python:3', { command: ['python3', 'app.py'] }, 'process'],
    ['example/app', { command: ['python3', 'app.py'] }, 'runs on'],
    ['example/app', { command: ['python3', '-c', 'print(1)'] }, 'process'],
    ['example/app', { command: ['python3', '/code/app.py'], mounts: [{ volume: 'v', path: '/code' }] }, 'process'],
    ['perl:5.34.0', { command: ['perl', '-wle', 'print 1'], runsToEnd: true }, 'process'],
    ['perl:5.34.0', { command: ['perl', 'job.pl'], runsToEnd: true }, 'process'],
    ['example/jobs', { command: ['perl', 'job.pl'], runsToEnd: true }, '2 s, code 0'],
    ['example/cache', { isRootReadOnly: true }, '0 s, code 1'],
    ['example/cache', { user: { uid: 1000, groups: [] } }, '0 s, code 1'],
    ['example/cache', { isRootReadOnly: true, mounts: [{ volume: 'c', path: '/var/cache/nginx' }] }, '0 s, code 1'],
    [
      'example/cache',
      { isRootReadOnly: true, mounts: ['/var/cache/nginx', '/var/run'].map((path) => ({ volume: 'v', path })) },
      'runs on',
    ],
    ['nginxinc/nginx-unprivileged', { user: { uid: 1000, groups: [] } }, 'runs on'],
    ['node:22', {}, 'process'],
    ['node:22', { command: ['node', 'server.js'] }, 'process'],
    ['example/app', { command: ['node', 'server.js'] }, 'runs on'],
    ['example/app', { command: ['node', '-e', '1'] }, 'process'],
    ['example/db', {}, '1 s, code 1'],
    ['example/db', { env: [{ name: 'MYSQL_ROOT_PASSWORD', value: 'x' }] }, 'runs on'],
  ])('%s %j: %s', (image, config, kind) => {
    expect(kindOf(entryOf(image, config))).toBe(kind);
  });

  test('without a known program listens on the ports that the pod declares', () => {
    expect(entryOf('example/app', { command: ['node', 'server.js'], ports: [3000] }).program?.ports).toEqual([3000]);
  });

  test('listens on the usual ports if its pod declares none and has no other container', () => {
    expect(entryOf('example/shop', { hasOwnNetwork: true }).program?.ports).toContain(8080);
    expect(entryOf('example/shop', {}).program?.ports).toEqual([]);
    expect(entryOf('example/shop', { hasOwnNetwork: true, ports: [4000] }).program?.ports).toEqual([4000]);
  });
});

test.each([
  [
    ['sh', '-c', 'cd /app && ./migrate up; exec server --port 80'],
    ['cd', './migrate', 'server'],
  ],
  [
    ['bash', '-ec', 'if check; then\n  FOO=1 run\nfi\nwait-for db:80 | tee log'],
    ['check', 'run', 'wait-for', 'tee'],
  ],
  [['/usr/bin/env', 'A=b', 'tool'], ['/usr/bin/env']],
  [['pg_isready', '-U', 'me'], ['pg_isready']],
])('the command line %j names the commands %j', (words, names) => {
  expect(namedCommands(words)).toEqual(names);
});
