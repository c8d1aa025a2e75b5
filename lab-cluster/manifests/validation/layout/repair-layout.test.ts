// Damages each line of a manifest in several ways, and checks that the first fix gives the same object again.
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { checkManifest } from '../../../api/check-manifest.ts';
import { readObjects } from '../../../clients/kubectl/read-objects.ts';
import { readManifest } from '../read-manifest.ts';
import { changed } from '../yaml-edits.ts';

const TEXT = `apiVersion: v1
kind: Pod
metadata:
  labels:
    app: web
    tier: front
  name: web
spec:
  containers:
    - name: web
      env:
      - name: A
        value: b
      - name: C
        value: d
      resources:
        limits:
          cpu: 1
      image: nginx
  hostname: web`;
const LINES = TEXT.split('\n');

const indentOf = (line = ''): number => line.search(/\S/);

function withSlip(first: number, pattern: RegExp, replacement: string, part: 'line' | 'block'): string {
  const isInside = (at: number): boolean =>
    LINES.slice(first + 1, at + 1).every((line) => indentOf(line) > indentOf(LINES[first]));
  const slips = (at: number): boolean => at === first || (part === 'block' && at > first && isInside(at));
  return LINES.map((line, at) => (slips(at) ? line.replace(pattern, replacement) : line)).join('\n');
}

function isRestored(text: string): boolean {
  const [problem] = readManifest(text, checkManifest).problems;
  return isDeepStrictEqual(
    readObjects(changed(text, problem?.fixes[0]?.changes ?? [])).objects,
    readObjects(TEXT).objects,
  );
}

// The last column has the lines whose damage has another plausible meaning. They are not tried.
test.each<['line' | 'block', string, RegExp, string, readonly string[]]>([
  ['line', 'one space more', /^/, ' ', []],
  ['line', 'two spaces more', /^/, '  ', []],
  ['line', 'one space less', /^ /, '', []],
  ['line', 'two spaces less', /^ {2}/, '', ['tier: front']],
  ['line', 'a tab', /^ +/, '\t', []],
  ['line', 'no colon', /:/, '', []],
  ['line', 'no space after its colon', /: /, ':', []],
  ['line', 'no space after its dash', /- /, '-', []],
  ['line', 'no dash', /- /, '', ['- name: A']],
  ['line', 'a dash too many', / {2}(?=\w)/, '- ', []],
  ['block', 'two spaces more', /^/, '  ', []],
  ['block', 'two spaces less', /^ {2}/, '', ['tier: front']],
])('restores a %s with %s', (part, _name, pattern, replacement, ambiguous) => {
  const missed = LINES.map((line) => line.trim()).filter(
    (line, at) =>
      pattern.test(LINES[at] ?? '') &&
      !ambiguous.includes(line) &&
      !isRestored(withSlip(at, pattern, replacement, part)),
  );
  expect(missed).toEqual([]);
});
