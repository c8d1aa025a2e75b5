// Tests the shortcuts of the build: none may give a stale or an incomplete bundle.
import { mkdirSync, mkdtempSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { build } from 'esbuild';
import { expect, onTestFinished, test } from 'vitest';
import { openBuildRecord } from './build-record.mjs';
import { createLiveBundle } from './live-bundle.mjs';
import { narrowIndex } from './narrow-index.mjs';
import { watchFolders } from './watch-folders.mjs';

function folderWith(files: Readonly<Record<string, string>>): (name: string) => string {
  const folder = realpathSync.native(mkdtempSync(path.join(tmpdir(), 'kubelab-build-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const at = (name: string): string => path.join(folder, name);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(at(name)), { recursive: true });
    writeFileSync(at(name), text);
  }
  return at;
}

test('a file is built again only after a change of a source, a setting or the file itself', async () => {
  const at = folderWith({ 'source/deep/a.ts': 'a' });
  let count = 0;
  const builds = (settings = 'usual'): Promise<unknown> =>
    openBuildRecord(at('dist'), [at('source')], settings).once('a.js', () => {
      writeFileSync(at('dist/a.js'), 'built');
      return ++count;
    });
  expect([await builds(), await builds()]).toEqual([1, 1]);
  for (const file of ['source/deep/a.ts', 'source/new.ts', 'dist/a.js', 'dist/build-record.json']) {
    const next = count + 1;
    writeFileSync(at(file), 'changed');
    expect([file, await builds(), await builds()]).toEqual([file, next, next]);
  }
  rmSync(at('dist/a.js'));
  expect([await builds(), await builds('other')]).toEqual([6, 7]);
});

test.each([
  ["import { a, type b } from './index.ts';\nexport const used = a;", ['a.ts']],
  ["import type { a } from './index.ts';\nexport { renamed as used } from './index.ts';", ['b.ts']],
  ["import * as all from './index.ts';\nexport const used = all;", ['a.ts', 'b.ts']],
])('esbuild reads only the modules of an index that this needs: %j', async (main, read) => {
  const at = folderWith({
    'main.ts': main,
    'index.ts': "export { a } from './a.ts';\nexport {\n  b,\n  b as renamed,\n} from './b.ts';",
    'a.ts': 'export const a = 1;',
    'b.ts': 'export const b = 2;',
  });
  const plugins = [narrowIndex(at('index.ts'))];
  const { metafile } = await build({
    entryPoints: [at('main.ts')],
    bundle: true,
    write: false,
    metafile: true,
    plugins,
  });
  const names = Object.keys(metafile.inputs).map((file) => path.basename(file));
  expect(names.filter((name) => /^[ab]\.ts$/.test(name))).toEqual(read);
});

test('a live bundle depends on its sources and on the bundles that it loads, and after an error on every file', async () => {
  const at = folderWith({ 'main.ts': "import './a.ts';\nrequire('../lazy.cjs');", 'a.ts': '', 'b.ts': '' });
  const places = { absWorkingDir: at('.'), entryPoints: ['main.ts'], outfile: at('dist/one/main.cjs') };
  const bundle = await createLiveBundle({
    ...places,
    bundle: true,
    metafile: true,
    external: ['*.cjs'],
    logLevel: 'silent',
  });
  onTestFinished(bundle.dispose);
  const dependencies = (): readonly string[] =>
    ['a.ts', 'b.ts', 'dist/lazy.cjs'].filter((name) => bundle.dependsOn(at(name)));
  await bundle.rebuild();
  expect(dependencies()).toEqual(['a.ts', 'dist/lazy.cjs']);
  writeFileSync(at('main.ts'), "import './missing.ts';");
  await expect(bundle.rebuild()).rejects.toThrow('missing.ts');
  expect(dependencies()).toHaveLength(3);
  writeFileSync(at('main.ts'), "import './b.ts';");
  await bundle.rebuild();
  expect(dependencies()).toEqual(['b.ts']);
});

test('the watch reports a file that an editor replaces, also twice and in a new folder', async () => {
  const at = folderWith({ 'deep/a.ts': '' });
  const seen = new Set<string>();
  onTestFinished(watchFolders([at('.')], (file: string) => seen.add(file)));
  mkdirSync(at('new'));
  for (const file of ['deep/a.ts', 'deep/a.ts', 'new/b.ts'].map(at)) {
    seen.clear();
    const replace = (): boolean => {
      writeFileSync(`${file}~`, 'saved');
      renameSync(`${file}~`, file);
      return seen.has(file);
    };
    await expect.poll(replace, { timeout: 30_000 }).toBe(true);
  }
});
