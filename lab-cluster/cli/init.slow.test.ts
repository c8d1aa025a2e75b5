// Tests `kubelab init` in real folders: what it writes, what it leaves alone, and what Git would commit.
import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseArguments } from './arguments.ts';
import { runCommand } from './run-command.ts';

const top = mkdtempSync(path.join(tmpdir(), 'kubelab-init-'));
afterAll(() => rmSync(top, { recursive: true, force: true }));

async function kubelab(...words: readonly string[]): Promise<{ code: number; text: string }> {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  const code = await runCommand(parseArguments(words), { out: print, err: print });
  return { code, text: lines.join('\n') };
}

function git(folder: string, ...words: readonly string[]): string {
  return execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', ...words], {
    cwd: folder,
    encoding: 'utf8',
  });
}

function repository(files: Readonly<Record<string, string>>): string {
  const folder = path.join(mkdtempSync(path.join(top, 'repository-')), 'shop');
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  git(folder, 'init', '-q');
  git(folder, 'add', '-A');
  return folder;
}

const NOTES = {
  Dockerfile: 'FROM node:22-alpine\nCOPY server.js .\nEXPOSE 3000\nCMD ["node", "server.js"]\n',
  'server.js': "require('http').createServer((q, s) => s.end('ok')).listen(3000);\n",
  'compose.yaml': `services:
  api:
    build: .
    ports: ["8080:3000"]
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: plum}
    volumes: [data:/var/lib/postgresql/data]
volumes: {data: }
`,
};

test('try offers init in a folder that has only a Compose file, and the new manifests pass', async () => {
  const folder = repository(NOTES);
  expect(await kubelab('try', folder)).toEqual({
    code: 1,
    text: expect.stringMatching(/This folder has compose.yaml. To create manifests from it, run: kubelab init \S*shop/),
  });
  expect(await kubelab('init', folder)).toEqual({ code: 0, text: expect.stringContaining('2 of 2 workloads up') });
  expect(readdirSync(path.join(folder, 'k8s'))).toEqual(['api.yaml', 'db.yaml']);
  expect([(await kubelab('check', folder, '--strict')).code, (await kubelab('try', folder)).code]).toEqual([0, 0]);
});

test('writes nothing if one of its files exists, or if k8s is a link', async () => {
  const folder = repository({ ...NOTES, 'k8s/db.yaml': 'mine' });
  expect(await kubelab('init', folder)).toEqual({
    code: 1,
    text: expect.stringContaining('k8s/db.yaml already exists'),
  });
  expect([readdirSync(path.join(folder, 'k8s')), readFileSync(path.join(folder, 'k8s/db.yaml'), 'utf8')]).toEqual([
    ['db.yaml'],
    'mine',
  ]);
  const [linked, target] = [repository(NOTES), mkdtempSync(path.join(top, 'elsewhere-'))];
  symlinkSync(target, path.join(linked, 'k8s'));
  expect([(await kubelab('init', linked)).text, readdirSync(target)]).toEqual([
    expect.stringContaining('k8s is a link'),
    [],
  ]);
});

test('names the file and the line of a mistake, and creates no folder', async () => {
  const folder = repository({ 'compose.yaml': 'services:\n  web:\n    image: nginx\n    ports: [eighty]\n' });
  expect(await kubelab('init', folder)).toEqual({
    code: 1,
    text: expect.stringMatching(/^error: compose.yaml:4: a port must/),
  });
  expect(existsSync(path.join(folder, 'k8s'))).toBe(false);
});

test('no value of an ignored file reaches the output, or a file that Git would commit', async () => {
  const folder = repository({
    '.gitignore': '.env\nlocal.conf\ncompose.override.yaml\n',
    '.env': 'PASSWORD=hush-1\nTAG=hush-2\nPORT=47113\nFOLDER=./hush-3\nUSER_ID=47114\nADDRESS=web:47115\n',
    'local.conf': 'hush-4',
    'compose.override.yaml': 'services: {db: {environment: {EXTRA: hush-5}}}',
    'compose.yaml': `services:
  db:
    image: postgres:17
    environment: ["POSTGRES_PASSWORD=\${PASSWORD}"]
  web:
    image: ghcr.io/acme/web:\${TAG:-1.0}
    command: serve --token \${PASSWORD} && echo \${TAG}
    env_file: .env
    environment: {DATABASE_URL: "postgres://postgres:\${PASSWORD}@db/postgres", "SELF": "\${ADDRESS}"}
    ports: ["\${PORT}:\${PORT}", 80]
    user: \${USER_ID}
    labels: ["\${TAG}=\${TAG}"]
    volumes: ["\${FOLDER}:/data", "./local.conf:/etc/local.conf", "./linked.conf:/etc/linked.conf"]
    configs: [settings]
    healthcheck: {test: [CMD, curl, -f, "http://localhost:\${PORT}/\${TAG}"]}
  tool:
    build: {context: ., args: [PASSWORD, "TAG=\${TAG}"], target: "\${TAG}"}
    image: tool:\${TAG}
configs: {settings: {content: "key=\${PASSWORD}"}}
`,
  });
  symlinkSync('local.conf', path.join(folder, 'linked.conf'));
  const { code, text } = await kubelab('init', folder);
  git(folder, 'add', '-A');
  const committed = git(folder, 'diff', '--cached');
  expect([code, `${text}\n${committed}`.match(/.*(?:hush|4711\d\b).*/g)]).toEqual([0, null]);
  expect(committed).toMatch(/secrets\.yaml\.example[^]*PASSWORD: ""/);
  expect(readFileSync(path.join(folder, 'k8s/secrets.yaml'), 'utf8')).toMatch(/PASSWORD: hush-1[^]*local.conf: hush-4/);
});

test("try reads the user's own secrets.yaml, and asks a teammate who has none", async () => {
  const folder = repository({
    '.gitignore': '.env',
    '.env': 'PASSWORD=hush-1',
    'compose.yaml': 'services: {db: {image: "postgres:17", environment: {POSTGRES_PASSWORD: $PASSWORD}}}',
  });
  await kubelab('init', folder);
  git(folder, 'add', '-A');
  git(folder, 'commit', '-qm', 'Add manifests');
  expect([(await kubelab('try', folder)).code, (await kubelab('try', folder, '--from', 'HEAD')).code]).toEqual([0, 0]);
  rmSync(path.join(folder, 'k8s/secrets.yaml'));
  expect(await kubelab('try', folder)).toEqual({
    code: 2,
    text: expect.stringContaining('Secret shop-env with the key PASSWORD'),
  });
});

test('refuses a Compose file that Git ignores', async () => {
  const folder = repository({ ...NOTES, '.gitignore': 'compose.yaml' });
  expect(await kubelab('init', folder)).toEqual({ code: 1, text: expect.stringContaining('Git ignores compose.yaml') });
});
