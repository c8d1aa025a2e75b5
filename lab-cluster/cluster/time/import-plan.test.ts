// Tests which objects an import leaves out, how it changes the others, and their order. The cases are in testdata/.
import path from 'node:path';
import { expect, test } from 'vitest';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { expectCaseFile } from '../../testing/fixtures/case-file.ts';
import { readObjectLine } from '../../testing/fixtures/object-line.ts';
import { StoreObserver } from '../observe/observe-store.ts';
import { planImport } from './import-plan.ts';

const flow = (value: object): string => JSON.stringify(value).replaceAll('"', '').replaceAll(',', ' ').slice(1, -1);

test('an import adapts objects to this cluster, and creates them in waves', () => {
  const { store } = bootedCluster({ workers: 1 }).parts;
  return expectCaseFile(path.join(import.meta.dirname, 'testdata', 'imports.txt'), (line) => {
    const items = line.split(' | ').map((part) => readObjectLine(part).first);
    const { waves, leftOut } = planImport(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }), 'file', store);
    const planned = waves.flatMap((wave, index) =>
      wave.flatMap(({ path: object, manifest, notes, owners }) => {
        const { apiVersion: _, kind: __, metadata, ...content } = manifest;
        const { name: ___, namespace: ____, ...more } = metadata;
        const head = `${index + 1}. ${object} ${flow({ ...more, ...content }).replace(/^spec:\{\}$/, '')}`;
        return [head.trim(), ...owners.map((owner) => `   owner ${owner.path}`), ...notes.map((note) => `   ${note}`)];
      }),
    );
    return [...planned, ...leftOut.map(({ object, reason }) => `left out ${object}: ${reason}`)];
  });
});

test.each(['', 'a: b', '{kind: List, apiVersion: v1, items: [1, {kind: Pod}]}'])('%j has nothing to import', (text) => {
  expect(() => planImport(text, 'file', new StoreObserver(() => undefined))).toThrow(
    /no Kubernetes objects|apiVersion not set/,
  );
});
