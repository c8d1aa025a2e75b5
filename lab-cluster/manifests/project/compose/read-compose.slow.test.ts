// Tests how Compose files are read. If docker-compose is installed, its "config" must give the same result.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { repositoryOf } from '../images/testing.ts';
import { usualComposeFiles } from './compose-files.ts';
import { textAt, textsAt } from './entries.ts';
import { readCompose } from './read-compose.ts';
import { portsOf, splitCommand } from './service-settings.ts';

type Files = Readonly<Record<string, string>>;

interface Service {
  readonly environment?: Readonly<Record<string, string>> | undefined;
  readonly command?: readonly string[] | undefined;
  readonly ports?: readonly number[] | undefined;
  readonly profiles?: readonly string[] | undefined;
}

const hasCompose = spawnSync('docker-compose', ['version']).status === 0;

const CASES: readonly (readonly [string, Files, Readonly<Record<string, Service>>])[] = [
  [
    'the syntax of an env file',
    {
      '.env': `\ufeffA=one # note\r\nB="two \${A}\\n\\$A"\r\nC='$A \\''\nexport D = four\nE: five\nF=a#b\nG="two\nlines"\nH\nI=\n`,
      'compose.yaml': 'services: {web: {image: nginx, env_file: .env}}',
    },
    {
      web: {
        environment: { A: 'one', B: 'two one\n$A', C: "$A '", D: 'four', E: 'five', F: 'a#b', G: 'two\nlines', I: '' },
      },
    },
  ],
  [
    'defaults, alternatives and numbers',
    {
      '.env': 'SET=x\nEMPTY=',
      'compose.yaml': `services:
  web:
    image: nginx
    environment:
      A: \${EMPTY-a}\${EMPTY:-b}\${NONE-c}\${SET:+d}\${EMPTY:+e}\${EMPTY+f}\${NONE:-\${SET}}
      B: $$SET $SET $ $1 \${NONE}
      C: 1.10
      D: 010
      E: yes
      SET:`,
    },
    { web: { environment: { A: 'bcdfx', B: '$SET x $ $1 ', C: '1.1', D: '8', E: 'yes', SET: 'x' } } },
  ],
  [
    'environment over env_file, and a later file over an earlier one',
    {
      'a.env': 'A=1\nB=1\nC=1',
      'b.env': 'B=2$A\nC=2',
      'raw.env': 'D="$A"',
      'compose.yaml': `services:
  web: {image: nginx, environment: [C=3], env_file: [a.env, b.env, {path: raw.env, format: raw}, {path: no.env, required: false}]}`,
    },
    { web: { environment: { A: '1', B: '21', C: '3', D: '"$A"' } } },
  ],
  [
    'an override file',
    {
      'compose.yaml': `services:
  web: {image: nginx, command: [a, b], ports: ["80:80"], environment: [A=1, B=1]}
  api: {image: nginx, ports: [1], environment: {A: 1}}`,
      'compose.override.yaml': `services:
  web: {command: 'sh -c "c \\"d\\"" e\\ f && g', ports: ["8000-8001:81-82/udp"], environment: {B: 2}}
  api: {ports: !override [2], environment: !reset {}}`,
    },
    {
      web: { command: ['sh', '-c', 'c "d"', 'e f'], ports: [80, 81, 82], environment: { A: '1', B: '2' } },
      api: { ports: [2] },
    },
  ],
  [
    'anchors, extends, include and profiles',
    {
      'base/base.yaml': 'services: {base: {image: nginx, env_file: own.env}}',
      'base/own.env': 'A=1',
      'db/compose.yaml': 'services: {db: {image: redis, environment: {A: $A$B}}}',
      'db/.env': 'A=inner\nB=inner',
      '.env': 'A=outer',
      'compose.yaml': `include: [db/compose.yaml]
x-usual: &usual {image: nginx, command: [a], profiles: [debug]}
services:
  web: {extends: {file: base/base.yaml, service: base}, environment: {B: 2}}
  tool: {<<: *usual, command: [b]}`,
    },
    {
      db: { environment: { A: 'outerinner' } },
      web: { environment: { A: '1', B: '2' } },
      tool: { command: ['b'], profiles: ['debug'] },
    },
  ],
];

function ours(files: Files): Readonly<Record<string, Service>> {
  const paths = usualComposeFiles(Object.keys(files)).map((name) => `/shop/${name}`);
  const { services, privateValues } = readCompose(repositoryOf(files), paths);
  const filled = <T>(list: readonly T[]): readonly T[] | undefined => (list.length === 0 ? undefined : list);
  return Object.fromEntries(
    services.map(({ name, entry, variables }) => {
      const line = textAt(entry, 'command');
      const pairs = filled([...variables].map(([key, { text }]) => [key, privateValues.revealed(text)] as const));
      const command = filled(line === undefined ? textsAt(entry, 'command') : splitCommand(line).words);
      const [ports, profiles] = [filled(portsOf(entry).map(({ port }) => port)), filled(textsAt(entry, 'profiles'))];
      return [name, { environment: pairs && Object.fromEntries(pairs), command, ports, profiles }];
    }),
  );
}

function theirs(files: Files): Readonly<Record<string, Service>> {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-compose-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  const options = { cwd: folder, encoding: 'utf8', env: { PATH: process.env['PATH'] } } as const;
  const { stdout } = spawnSync('docker-compose', ['--profile', '*', 'config', '--format', 'json'], options);
  rmSync(folder, { recursive: true });
  // It escapes dollar signs, so that its output is a Compose file again.
  const { services } = JSON.parse(stdout.replaceAll('$$', '$')) as {
    services: Record<string, Omit<Service, 'ports'> & { ports?: { target: number }[] }>;
  };
  return Object.fromEntries(
    Object.entries(services).map(([name, { environment, command, ports, profiles }]) => [
      name,
      { environment, command: command ?? undefined, ports: ports?.map(({ target }) => target), profiles },
    ]),
  );
}

describe.each(CASES)('%s', (_, files, expected) => {
  test('is read as the specification says', () => expect(ours(files)).toEqual(expected));
  test.skipIf(!hasCompose)('is read in the same way by docker-compose', () => expect(theirs(files)).toEqual(expected));
});
