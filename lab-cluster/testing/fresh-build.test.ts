// Tests how an old build is noticed.
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { requireFreshBuild } from './fresh-build.ts';

test('a build is old after a change to the product, but not after a change to a test', () => {
  const root = mkdtempSync(path.join(tmpdir(), 'kubelab-build-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const folder of ['container-images', 'extension', 'lab-cluster', 'walkthroughs', 'webview'])
    mkdirSync(path.join(root, folder));
  const save = (file: string, seconds: number): void => {
    writeFileSync(path.join(root, file), '');
    utimesSync(path.join(root, file), seconds, seconds);
  };
  const check = (): void => requireFreshBuild('built.js', 'npm run build', root);
  save('webview/main.ts', 100);
  save('built.js', 200);
  save('webview/main.test.ts', 300);
  expect(check).not.toThrow();
  save('webview/main.ts', 300);
  expect(check).toThrow('main.ts has changed since the last build. Run `npm run build` first.');
});
