// Checks that a user without a chart, an overlay or a download loads none of their code. The build cuts the imports of
// each loader.
import { expect, test } from 'vitest';
import { importsOf, typescriptSources } from './sources.ts';

const PROGRAMS = [
  'extension/host/browser-host.ts',
  'extension/main.ts',
  'extension/editor/manifest-worker.ts',
  'lab-cluster/host/node/worker.ts',
  'lab-cluster/cli/program.ts',
];
const LAZY =
  /^lab-cluster\/(?:clients\/(?:helm|go-template)\/|manifests\/sources\/(?:chart\/|source-reader|checked-source))/;
const DOWNLOADS = /^(?:extension|lab-cluster\/host(?:\/node)?)\/downloads\/(?!load-)/;
const LOADER = /\/load-[\w-]+\.ts$/;

test('no program imports Helm, the checks of charts or downloads, except through a loader', () => {
  const sources = new Map(typescriptSources().map((source) => [source.file, source]));
  const reached = new Set(PROGRAMS);
  for (const file of reached) {
    const source = LOADER.test(file) ? undefined : sources.get(file);
    for (const { target, isTypeOnly } of source === undefined ? [] : importsOf(source))
      if (!isTypeOnly) reached.add(target);
  }
  expect([...reached].filter((file) => LAZY.test(file))).toEqual(['lab-cluster/clients/helm/load-helm.ts']);
  expect([...reached].filter((file) => DOWNLOADS.test(file))).toEqual([]);
  expect(reached).toContain('lab-cluster/manifests/sources/load-sources.ts');
});
