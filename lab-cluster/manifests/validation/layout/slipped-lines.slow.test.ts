// Moves single lines of the sample manifests by a space or two, and checks which line is marked and what the fix moves.
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { checkManifest } from '../../../api/check-manifest.ts';
import { sliceOf } from '../../../testing/slice.ts';
import type { Problem } from '../manifest-types.ts';
import { readManifest } from '../read-manifest.ts';
import { changed } from '../yaml-edits.ts';

const SAMPLES = path.join(import.meta.dirname, '../../../../walkthroughs/samples');

const firstError = (text: string): Problem | undefined =>
  readManifest(text, checkManifest).problems.find(({ severity }) => severity === 'error');
const lineOf = (text: string, { start }: Problem): number => text.slice(0, start).split('\n').length - 1;

function withSlip(text: string, at: number, by: number): string {
  const lines = text.split('\n');
  const line = lines[at] ?? '';
  return lines.with(at, by > 0 ? ' '.repeat(by) + line : line.slice(-by)).join('\n');
}

function sampleDocuments(): readonly string[] {
  const documents = globSync('**/*.yaml', { cwd: SAMPLES })
    .toSorted()
    .flatMap((name) => readFileSync(path.join(SAMPLES, name), 'utf8').split(/^---\r?\n/m))
    .filter((text) => /^kind: /m.test(text) && !/\{\{|Kustomization|CustomResourceDefinition/.test(text));
  return [...new Set(documents)].filter((text) => firstError(text) === undefined);
}

function slipsOf(original: string) {
  return original.split('\n').flatMap((line, at) => {
    const shifts = /^ *[^\s#]/.test(line) ? [1, 2, -1, -2] : [];
    return shifts.filter((by) => line.search(/\S/) + by >= 0).map((by) => ({ original, at, by }));
  });
}

// The rest can be read in two ways. For example, a key that slips above its list looks like a whole block that has
// moved.
test('99 of 100 slips in the samples are marked on their own line, and the fix undoes 97 of them exactly', () => {
  const results = sliceOf('slipped lines', sampleDocuments().flatMap(slipsOf)).flatMap(({ original, at, by }) => {
    const text = withSlip(original, at, by);
    const problem = firstError(text);
    // YAML allows some slips, such as that of an only child.
    if (problem === undefined) return [];
    return {
      isMarked: lineOf(text, problem) === at,
      isUndone: changed(text, problem.fixes[0]?.changes ?? []) === original,
    };
  });
  expect(results.length).toBeGreaterThan(500);
  expect(results.filter(({ isMarked }) => isMarked).length / results.length).toBeGreaterThan(0.99);
  expect(results.filter(({ isUndone }) => isUndone).length / results.length).toBeGreaterThan(0.97);
});

const SERVICE = `apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  type: NodePort
  ports:
    - port: 80
      targetPort: 8080
      name: http
  selector:
    app: web
`;

test.each([
  [2, 5, 1, 'Unindent this line by 1 space: `type` belongs under `spec`.'],
  [2, 7, -1, 'Indent this line by 1 space: the item belongs under `ports`.'],
  [4, 5, 2, 'Unindent this line by 2 spaces: `type` belongs under `spec`.'],
])('in a file that indents by %i, line %i is blamed if it slips by %i', (step, at, by, sentence) => {
  const original = step === 2 ? SERVICE : SERVICE.replace(/^(?: {4}| {2})/gm, '$&$&');
  const text = withSlip(original, at, by);
  const problem = firstError(text);
  expect([problem && lineOf(text, problem), problem?.explanation]).toEqual([at, sentence]);
  expect(changed(text, problem?.fixes[0]?.changes ?? [])).toBe(original);
});
