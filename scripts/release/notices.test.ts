// Tests the licences of what the extension and the command contain. Each build renews THIRD-PARTY-NOTICES.md from its
// bundles.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { build } from 'esbuild';
import { expect, onTestFinished, test } from 'vitest';
import { bundledPackages, noticesText } from '../lib/notices.mjs';
import { listFiles, root } from '../tidy/sources.ts';

const read = (file: string): string => readFileSync(path.join(root, file), 'utf8').replaceAll('\r\n', '\n');
const notices = read('THIRD-PARTY-NOTICES.md');
const rows = [...notices.matchAll(/^\| (\S+) \| (\d\S*) \| (.+) \|$/gm)].map(([, name, version, licence]) => ({
  name,
  version,
  licence,
}));

test('the bundled packages have only licences that permit their use in an Apache-2.0 product', () => {
  expect([...new Set(rows.map(({ licence }) => licence))].sort()).toEqual([
    '0BSD',
    'Apache-2.0',
    'BSD-2-Clause',
    'BSD-3-Clause',
    'ISC',
    'MIT',
  ]);
});

test('the notices have the licence text of each package, in the version of the lock file', () => {
  const { packages } = JSON.parse(read('package-lock.json')) as {
    readonly packages: Record<string, { readonly version: string }>;
  };
  const locked = Object.entries(packages).map(
    ([folder, { version }]) => `${folder.replace(/^.*node_modules\//, '')} ${version}`,
  );
  const listed = rows.map(({ name, version }) => `${name} ${version}`);
  expect(locked).toEqual(expect.arrayContaining(listed));
  expect([...notices.matchAll(/^### (.+)\n\n````text\n[^`]{200}/gm)].map(([, id]) => id)).toEqual(listed);
  expect(rows.map(({ name }) => name)).toEqual(expect.arrayContaining(['yaml', 'lit-html', '@grpc/grpc-js']));
});

test('a bundle counts with the packages that its own packages need', async () => {
  const stdin = { contents: "export { default } from 'markdown-it';", resolveDir: root };
  const { metafile } = await build({ absWorkingDir: root, stdin, bundle: true, write: false, metafile: true });
  expect(bundledPackages(metafile).map((folder) => path.posix.basename(folder))).toEqual(
    expect.arrayContaining(['markdown-it', 'mdurl']),
  );
});

test('a bundled package without a licence text stops the build', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-notices-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(path.join(folder, 'package.json'), '{ "name": "bare", "version": "1.0.0", "license": "ISC" }');
  expect(() => noticesText([folder])).toThrow('bare 1.0.0 is bundled, but has no licence text');
});

test('each sample has a source, and the notices credit the adapted ones', () => {
  const samples = listFiles().filter((file) => /^walkthroughs\/samples\/.*\.yaml$/.test(file));
  const sources = read('walkthroughs/samples/README.md');
  expect(samples.filter((file) => !sources.includes(`| \`${file.slice('walkthroughs/samples/'.length)}\` |`))).toEqual(
    [],
  );
  const credited = [...notices.matchAll(/^\| `(walkthroughs\/\S+)` \|/gm)].map(([, file]) => file);
  expect(credited.sort()).toEqual(samples.filter((file) => /^# Adapted /m.test(read(file))).sort());
});

test.each([
  ['.vscodeignore', '!'],
  ['.npmignore', '!/'],
])('%s lets both notices into the package', (file, prefix) => {
  expect(read(file).split('\n')).toEqual(
    expect.arrayContaining([`${prefix}NOTICE`, `${prefix}THIRD-PARTY-NOTICES.md`]),
  );
});
