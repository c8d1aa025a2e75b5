// Tests what the packages say about themselves, the search for their dead links, and the refusals of an installation
// from Git.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { deadLinks } from '../lib/dead-links.mjs';
import { detailsPage, publicAddresses } from '../lib/details-page.mjs';
import { commandManifest, extensionManifest } from '../lib/package-manifests.mjs';
import { refusalOf } from '../lib/prepare-refusal.mjs';
import { readSource, root } from '../tidy/sources.ts';

const manifest = JSON.parse(readSource('package.json').text) as {
  readonly version: string;
  readonly bin: { readonly kubelab: string };
};
const filesOf = (texts: Readonly<Record<string, string>>): Map<string, Buffer> =>
  new Map(Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)]));

test('each package has its own description, and no field of the other package or of development', () => {
  const [extension, command] = [extensionManifest(manifest, undefined), commandManifest(manifest, undefined)] as [
    object,
    object,
  ];
  const fieldsOf = (fields: object, names: string): readonly string[] =>
    names.split(' ').filter((name) => name in fields);
  expect(fieldsOf(extension, 'private scripts devDependencies bin exports')).toEqual([]);
  expect(fieldsOf(command, 'private scripts devDependencies contributes browser icon')).toEqual([]);
  expect(extension).toMatchObject({ description: expect.stringContaining('VS Code') });
  expect(command).toMatchObject({
    description: expect.not.stringContaining('VS Code'),
    bin: { kubelab: 'dist/serve/kubelab.cjs' },
  });
});

test('no field of package.json is left out of the packages unnoticed', () => {
  const packed = { ...extensionManifest(manifest, undefined), ...commandManifest(manifest, undefined) } as object;
  expect(Object.keys(manifest).filter((name) => !(name in packed))).toEqual([
    'sideEffects',
    'imports',
    'scripts',
    'devDependencies',
  ]);
});

test("the npm package's README links to files of the repository, or has no link without its address", () => {
  const source = readSource('media/npm-readme.md').text;
  expect(detailsPage(source, undefined)).not.toContain('](');
  const links = [
    ...detailsPage(source, publicAddresses('https://example.com')).matchAll(/\]\(https:\/\/example\.com\/([^)#]+)/g),
  ];
  expect(links.filter(([, file = '']) => !existsSync(path.join(root, file)))).toEqual([]);
  expect(links.length).toBeGreaterThan(3);
});

test("the README's commands install the files of this version", () => {
  const versions = [...readSource('README.md').text.matchAll(/dist\/release\/kubelab-([\d.]+)\.(?:vsix|tgz|html)/g)];
  expect(versions.map(([, version]) => version)).toEqual([manifest.version, manifest.version, manifest.version]);
});

test('the changelog begins with this version', () => {
  expect(/^## (.*)$/m.exec(readSource('CHANGELOG.md').text)?.[1]).toBe(manifest.version);
});

test('finds dead links in pages, in the web app and in package.json', () => {
  const files = filesOf({
    'a/README.md':
      '[a](../b/c%20d.md#top) [b](../b) [c](https://example.com) [d](#top) `[e](code.md)` [f](gone.md) ![g](gone.png)',
    'b/c d.md': '',
    'index.html':
      '<a href="b/">b</a><a href="gone.txt">c</a><script>["packs/a.bin", "packs/gone.bin", \'<a href="code">\']</script>',
    'packs/a.bin': '',
    'package.json': JSON.stringify({ main: './dist/gone.cjs', icon: 'media/icon.png' }, undefined, 2),
    'media/icon.png': '',
  });
  expect(deadLinks(files)).toEqual([
    'a/README.md: gone.md',
    'a/README.md: gone.png',
    'index.html: gone.txt',
    'index.html: packs/gone.bin',
    'package.json: ./dist/gone.cjs',
  ]);
});

// As npm 11 sets them.
const IN_CLONE = { npm_command: 'install', _PACOTE_NO_PREPARE_: 'git+file:///kubelab#1', npm_package_resolved: 'null' };

test.each([
  ['an installation in a checkout', { npm_command: 'install' }, undefined],
  ['a global link to a checkout', { npm_command: 'install', npm_config_global: 'true' }, undefined],
  ['a dependency from Git', IN_CLONE, undefined],
  ['a global copy from Git', { ...IN_CLONE, npm_config_global: 'true', npm_package_resolved: root }, undefined],
  [
    'a global link to a temporary clone',
    { ...IN_CLONE, npm_config_global: 'true' },
    expect.stringContaining('Add --install-links'),
  ],
  ['publishing the checkout', { npm_command: 'publish' }, expect.stringContaining('npm run release')],
])('the script prepare allows or refuses %s', (_, env, refusal) => {
  expect(refusalOf(env)).toEqual(refusal);
});

test('an installation whose build was skipped has a command that says so', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-unbuilt-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const command = path.join(folder, manifest.bin.kubelab);
  cpSync(path.join(root, manifest.bin.kubelab), command);
  expect(spawnSync(process.execPath, [command], { encoding: 'utf8' })).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('kubelab is not built'),
  });
});

test('the notices credit the projects whose templates the product models', () => {
  for (const file of ['NOTICE', 'THIRD-PARTY-NOTICES.md'])
    expect(readSource(file).text).toMatch(/Helm Authors[^]*Sprig[^]*Go Authors/);
});
