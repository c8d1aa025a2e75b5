// Tests `kubelab confirm`, which answers a question of `kubelab try` in the repository's config.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { flowWorkload } from '../manifests/project/needs/testing.ts';
import { parseArguments } from './arguments.ts';
import { runCommand } from './run-command.ts';

const top = mkdtempSync(path.join(tmpdir(), 'kubelab-confirm-'));
afterAll(() => rmSync(top, { recursive: true, force: true }));

async function kubelab(...words: readonly string[]): Promise<{ code: number; text: string }> {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  const code = await runCommand(parseArguments(words), { out: print, err: print });
  return { code, text: lines.join('\n') };
}

function repository(config?: string | Buffer): { folder: string; file: string } {
  const folder = mkdtempSync(path.join(top, 'repository-'));
  const file = path.join(folder, '.kubelab', 'config.yaml');
  for (const name of ['.git', 'k8s']) mkdirSync(path.join(folder, name));
  writeFileSync(
    path.join(folder, 'k8s', 'web.yaml'),
    flowWorkload('web', { container: 'env: [{ name: A, valueFrom: { secretKeyRef: { name: login, key: token } } }]' }),
  );
  if (config !== undefined) {
    mkdirSync(path.dirname(file));
    writeFileSync(file, config);
  }
  return { folder, file };
}

test('the command that try prints answers its question for good', async () => {
  const { folder, file } = repository();
  const asked = await kubelab('try', path.join(folder, 'k8s'));
  expect(asked.code).toBe(2);
  const words = /run: kubelab (.*)/.exec(asked.text)?.[1]?.split(' ') ?? [];
  expect(await kubelab(...words)).toEqual({
    code: 0,
    text: expect.stringContaining('your cluster has Secret/default/login with the key token.'),
  });
  expect(readFileSync(file, 'utf8')).toBe('needs:\n  Secret/default/login: [token]\n');
  expect((await kubelab('try', path.join(folder, 'k8s'))).code).toBe(0);
});

test('a confirmation adds to an entry that names the object without its namespace', async () => {
  const { folder } = repository('needs:\n  Secret/login: [token]\n');
  await kubelab('confirm', 'Secret/default/login:password', '--in', folder);
  expect((await kubelab('try', path.join(folder, 'k8s'))).code).toBe(0);
});

test('finds the config from a folder below it, and keeps its byte order mark and its line ends', async () => {
  const { folder, file } = repository('\uFEFFprefer: [prod] # Ours\r\n');
  await kubelab('confirm', 'Service/shop/pay', '--in', path.join(folder, 'k8s'));
  expect(readFileSync(file, 'utf8')).toBe('\uFEFFprefer: [prod] # Ours\r\nneeds:\r\n  Service/shop/pay: true\r\n');
});

test.each([
  ['is not valid YAML', Buffer.from('needs: [\n'), 'valid YAML'],
  ['is in UTF-16', Buffer.from('\uFEFFprefer: [prod]\n', 'utf16le'), 'not in UTF-8'],
])('leaves a config alone that %s', async (_, config, reason) => {
  const { folder, file } = repository(config);
  expect(await kubelab('confirm', 'Secret/shop/db', '--in', folder)).toEqual({
    code: 1,
    text: expect.stringContaining(reason),
  });
  expect(readFileSync(file)).toEqual(config);
});

test('does not write through a symbolic link', async () => {
  const { folder } = repository();
  const elsewhere = mkdtempSync(path.join(top, 'elsewhere-'));
  symlinkSync(elsewhere, path.join(folder, '.kubelab'), 'junction');
  expect(await kubelab('confirm', 'Secret/shop/db', '--in', folder)).toEqual({
    code: 1,
    text: expect.stringContaining('symbolic link'),
  });
  expect(existsSync(path.join(elsewhere, 'config.yaml'))).toBe(false);
});

test.each([
  [[], 'name what your cluster has'],
  [['secret/db'], '"secret/db" must be KIND/NAMESPACE/NAME'],
  [['Service/shop/db:80'], 'must be a Secret or ConfigMap with a list of keys'],
  [['Secret/shop/db', '--in', path.join(top, 'none')], 'is not a folder'],
])('explains what is wrong with the arguments %j', async (words, problem) => {
  expect(await kubelab('confirm', ...words)).toEqual({ code: 1, text: expect.stringContaining(problem) });
});
