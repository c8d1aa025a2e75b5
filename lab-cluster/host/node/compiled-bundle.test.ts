// Tests when saved compiled code is used.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, it } from 'vitest';
import { runBundle, runCachedBundles } from './compiled-bundle.ts';

const root = mkdtempSync(path.join(tmpdir(), 'kubelab-compiled-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function createBundle() {
  const folder = mkdtempSync(path.join(root, 'bundle-'));
  const file = path.join(folder, 'one.cjs');
  const write = (word: string): void =>
    writeFileSync(file, `require('node:fs').appendFileSync(__dirname + '/runs', '${word} ');`);
  write('old');
  return {
    folder,
    file,
    write,
    compiled: path.join(folder, 'one.v8'),
    runs: () => readFileSync(path.join(folder, 'runs'), 'utf8'),
  };
}

it('uses the code that an earlier run has saved', () => {
  const { file, runs } = createBundle();
  runBundle(file).saveCache?.();
  expect(runBundle(file).saveCache).toBeUndefined();
  expect(runs()).toBe('old old ');
});

it('ignores the code of another bundle of the same length', () => {
  const { file, write, runs } = createBundle();
  runBundle(file).saveCache?.();
  write('new');
  expect(runBundle(file).saveCache).toBeDefined();
  expect(runs()).toBe('old new ');
});

it('gives a lazy bundle a cache of its own, and runs it only once', () => {
  const { folder, runs } = createBundle();
  const main = path.join(folder, 'main.cjs');
  writeFileSync(main, "require('./one.cjs'); require('./one.cjs');");
  runCachedBundles(main, (save) => save());
  expect(
    readdirSync(folder)
      .filter((name) => name.endsWith('.v8'))
      .sort(),
  ).toEqual(['main.v8', 'one.v8']);
  runCachedBundles(main, () => expect.fail('a cache was not used'));
  expect(runs()).toBe('old old ');
});

/** Changes the version in V8's header, and corrects the checksum, so that only V8 can notice it. */
function fromOtherV8(cache: Buffer): Buffer {
  const code = cache.subarray(0, -8).fill(7, 4, 8);
  return Buffer.concat([cache.subarray(0, -4), gzipSync(code).subarray(-8, -4)]);
}

it.each<[string, (cache: Buffer) => Buffer]>([
  ['is damaged', (cache) => cache.fill(7, 100, 140)],
  ['has no checksums', (cache) => cache.subarray(0, -8)],
  ['is empty', () => Buffer.alloc(0)],
  ['V8 rejects', fromOtherV8],
])('ignores and renews a cache that %s', (_, change) => {
  const first = createBundle();
  runBundle(first.file).saveCache?.();
  // V8 reads no cache for a file that this process has already compiled.
  const { file, compiled } = createBundle();
  writeFileSync(compiled, change(readFileSync(first.compiled)));
  const save = runBundle(file).saveCache;
  expect(save).toBeDefined();
  save?.();
  expect(runBundle(file).saveCache).toBeUndefined();
});

it('leaves no file behind if it cannot save', () => {
  const { folder, file, compiled } = createBundle();
  mkdirSync(compiled);
  runBundle(file).saveCache?.();
  expect(readdirSync(folder).sort()).toEqual(['one.cjs', 'one.v8', 'runs']);
});

it('lets Node load a bundle with a source map, and saves no cache for it', () => {
  const { file } = createBundle();
  writeFileSync(file, 'exports.isKnownToNode = __filename in require.cache;\n//# sourceMappingURL=one.cjs.map\n');
  expect(runBundle(file)).toEqual({ exports: { isKnownToNode: true } });
});
