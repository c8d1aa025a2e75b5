// Checks that the code which also runs in a browser assumes no disk. The project extension/tsconfig.json rejects Node's
// globals.
import { expect, test } from 'vitest';
import { importsOf, typescriptSources } from './sources.ts';

const DISK = /from 'node:|\.fsPath\b|Uri\.file\(|\bextensionPath\b|scheme [!=]== 'file'|workspace\.findFiles\(/;
/** These exchange paths with VS Code, in its own form. */
const EXCEPTIONS = ['extension/debug/breakpoint-list.ts', 'extension/editor/manifest-keys.ts'];

test('shared code of the extension reaches files only through the host', () => {
  const sources = new Map(typescriptSources().map((source) => [source.file, source]));
  const reached = new Set(['extension/web-main.ts', 'extension/editor/manifest-web-worker.ts']);
  for (const file of reached) {
    const source = sources.get(file);
    for (const { target } of source === undefined ? [] : importsOf(source))
      if (target.startsWith('extension/')) reached.add(target);
  }
  const assuming = [...reached].filter(
    (file) => !file.startsWith('extension/host/') && DISK.test(sources.get(file)?.text ?? ''),
  );
  expect(assuming.sort()).toEqual(EXCEPTIONS);
});
