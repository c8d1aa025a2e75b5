// Tests how `npm start` installs, chooses a port, and opens VS Code, with a stand-in for its command.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { desktopCommand } from '../lib/desktop.mjs';
import { serveSite } from '../lib/local-site.mjs';
import { buildPackages } from '../lib/packages.mjs';
import { importsOf, readSource, root } from '../tidy/sources.ts';
import { lastingPort } from './browser.mjs';
import { obstacleOfVersion } from './editor-version.mjs';
import { openDesktop } from './open-vscode.mjs';
import { shortDataPath } from './short-path.mjs';

const quiet = (): void => {};

function newFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab start & '));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test.each([
  ['linux', 'bin', { DISPLAY: ':0' }, true],
  ['darwin', 'bin', {}, true],
  ['linux', 'bin', {}, false],
  ['darwin', 'bin', { SSH_CONNECTION: 'some' }, false],
  ['linux', 'bin', { DISPLAY: ':0', VSCODE_IPC_HOOK_CLI: 'some' }, false],
  ['linux', 'bin', { DISPLAY: ':0', WSL_DISTRO_NAME: 'Debian' }, false],
  ['linux', 'remote-cli', { DISPLAY: ':0' }, false],
] as const)('on %s, %s/code with %j is a desktop: %s', (platform, name, env, isDesktop) => {
  const PATH = path.join(newFolder(), name);
  mkdirSync(PATH);
  for (const file of ['code', 'code.cmd']) writeFileSync(path.join(PATH, file), '');
  expect(desktopCommand({ ...env, PATH }, platform) !== '').toBe(isDesktop);
});

test('VS Code gets the extension and one sample, and the next start keeps what the user changed', async () => {
  const folder = newFolder();
  const at = (name: string): string => path.join(folder, name);
  const code = { script: at('code.cjs') };
  writeFileSync(code.script, "require('fs').writeFileSync(__dirname + '/words', process.argv.slice(2).join('\\n'))");
  expect(await openDesktop(code, folder, quiet)).toBe(true);
  const words = readFileSync(at('words'), 'utf8').split('\n');
  expect(words).toEqual(
    expect.arrayContaining([`--extensionDevelopmentPath=${root}`, shortDataPath(at('user-data')), at('playground')]),
  );
  expect(readdirSync(at('playground'))).toEqual(['.vscode', 'first-app.yaml']);
  expect(readSource('package.json').text).toContain(
    `"workspaceContains:.vscode/${readdirSync(at('playground/.vscode')).join()}"`,
  );

  const changed = [at('playground/first-app.yaml'), at('user-data/User/settings.json')];
  for (const file of changed) writeFileSync(file, 'mine');
  writeFileSync(code.script, 'process.exit(1)');
  expect(await openDesktop(code, folder, quiet)).toBe(false);
  expect(changed.map((file) => readFileSync(file, 'utf8'))).toEqual(['mine', 'mine']);
});

test.each(['codium', 'cursor', 'code-insiders'])('finds %s', (name) => {
  const PATH = newFolder();
  for (const file of [name, `${name}.cmd`]) writeFileSync(path.join(PATH, file), '');
  expect(path.parse(desktopCommand({ DISPLAY: ':0', PATH }, 'linux')).name).toBe(name);
});

test.each([
  ['1.99.3\nabc\nx64', 'Your VS Code is version 1.99, but the extension needs 1.100 or newer.'],
  ['1.100.0\nabc\nx64', ''],
  ['a warning\n1.151.0-insider', ''],
  ['no version', ''],
])('if code --version prints %j, the obstacle is "%s"', (printed, obstacle) => {
  expect(obstacleOfVersion(printed, '^1.100.0')).toBe(obstacle);
});

test('a deep data folder gets one short link, except on Windows', () => {
  const deep = path.join(newFolder(), 'ü'.repeat(40));
  mkdirSync(deep);
  const link = shortDataPath(deep);
  if (link !== deep) onTestFinished(() => rmSync(path.dirname(link), { recursive: true }));
  expect(Buffer.byteLength(`${link}/1.10-main.sock`) < 103).toBe(process.platform !== 'win32');
  expect([realpathSync(link), shortDataPath(deep)]).toEqual([realpathSync(deep), link]);
});

test('the usual port is used unless it is taken', async () => {
  const site = await serveSite(quiet);
  const usual = Number(new URL(site.url).port);
  const lines: unknown[] = [];
  expect(await lastingPort(usual, (line) => void lines.push(line))).not.toBe(usual);
  expect(lines).toEqual([expect.stringContaining(`Port ${usual} is in use`)]);
  site.close();
  expect(await lastingPort(usual)).toBe(usual);
});

test.each(['scripts/start/start.mjs', 'scripts/release/package.mjs'])(
  '%s loads before the npm packages are installed',
  (script) => {
    const reached = new Set([script]);
    for (const file of reached) {
      // Only the statements at the top count. Comments name the types of packages.
      const text = file.endsWith('.mjs') ? (readSource(file).text.split(/\r?\n\r?\n/)[0] ?? '') : '';
      for (const { target } of importsOf({ file, text, isTest: false })) reached.add(target);
    }
    expect([...reached].filter((file) => !file.endsWith('.mjs'))).toEqual(['node:*']);
  },
);

test('the short installation has each package that the bundles contain, and no test runner', () => {
  const { devDependencies } = JSON.parse(readSource('package.json').text) as { readonly devDependencies: object };
  const notices = readSource('THIRD-PARTY-NOTICES.md').text;
  const bundled = Object.keys(devDependencies).filter(
    (name) => notices.includes(`| ${name} |`) || notices.includes(`\`${name}\``),
  );
  expect(bundled).toContain('yaml');
  expect(buildPackages).toEqual(expect.arrayContaining(['esbuild', ...bundled]));
  expect(buildPackages).not.toContain('vitest');
});
