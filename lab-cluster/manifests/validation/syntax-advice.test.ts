// Tests typing mistakes that make a manifest invalid YAML: each is underlined and explained, and its quick fix corrects
// it.
import { expect, test } from 'vitest';
import { checkManifest } from '../../index.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { finished, ManifestReader } from './manifest-reader.ts';
import type { Problem } from './manifest-types.ts';
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { expectCaseFile } from '../../testing/fixtures/case-file.ts';
import { problemLines } from '../../testing/fixtures/problem-lines.ts';
import { characterProblem, syntaxProblem } from './syntax-advice.ts';

const read = (text: string): readonly Problem[] => finished(new ManifestReader(checkManifest).read('f', text)).problems;

function applyFix(text: string, problem: Problem | undefined): string {
  const changes = [...(problem?.fixes[0]?.changes ?? [])].sort((a, b) => b.start - a.start);
  return changes.reduce(
    (result, { start, end, text: inserted }) => result.slice(0, start) + inserted + result.slice(end),
    text,
  );
}

const pod = `apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
    - name: web
      image: nginx
      ports:
        - containerPort: 80
      tty: true
`;

test.each([
  [
    'a field one space too far right',
    '      image: nginx',
    '       image: nginx',
    'image',
    /Unindent this line by 1 space.*next to `name`/,
  ],
  ['a field one space too far left', '      image: nginx', '     image: nginx', 'image', /Indent this line by 1 space/],
  [
    'a field too far right, with the lines below it',
    '      ports:\n        - c',
    '       ports:\n         - c',
    'ports',
    /Unindent 2 lines from here by 1 space/,
  ],
  ['a value with a colon in it', 'image: nginx', "image: web: it's up", "web: it's up", /in double quotes/],
  [
    'an indentation copied from a web page',
    '      image: nginx',
    '\u00a0     image: nginx',
    '\u00a0     ',
    /non-breaking spaces/,
  ],
  ['a space after a colon copied from a web page', 'kind: Pod', 'kind:\u00a0Pod', '\u00a0', /non-breaking spaces/],
  ['a line of Markdown', 'metadata:', '```yaml\nmetadata:', '```yaml', /belongs to Markdown/],
  ['tabs below `metadata:`', 'metadata:\n  name', 'metadata:\n\tname', '\t', /does not allow tabs/],
  ['a tab as indentation', '      image: nginx', '\t    image: nginx', '\t    ', /does not allow tabs/],
  ['a line with only a tab', 'spec:\n', 'spec:\n\t\n', '\t', /does not allow tabs/],
  [
    'a missing space after a colon',
    'name: web\nspec',
    'name:web\n  labels: {}\nspec',
    'name:',
    /Add a space after `name:`/,
  ],
])('explains and fixes %s', (_what, right, wrong, underlined, message) => {
  const text = pod.replace(right, wrong);
  const [problem, ...others] = read(text);
  expect(others).toEqual([]);
  expect(problem?.explanation).toMatch(message);
  expect(text.slice(problem?.start, problem?.end)).toBe(underlined);
  expect(readObjects(text).errors, 'kubectl rejects it too').toHaveLength(1);
  expect(read(applyFix(text, problem))).toEqual([]);
});

test('underlines an unclosed quote at its start', () => {
  const text = pod.replace('image: nginx', 'image: "nginx');
  const [problem] = read(text);
  expect(problem?.explanation).toBe('A quote in this line is never closed. Add the closing `"`.');
  expect(text.slice(problem?.start, problem?.end)).toBe('"nginx');
});

test('keeps the message of kubectl', () => {
  const [problem] = read(pod.replace('image: nginx', 'image: @nginx'));
  expect(problem?.original).toBe('yaml: found character that cannot start any token');
});

test('explains a syntax error without the help of a schema', () =>
  expectCaseFile(`${import.meta.dirname}/testdata/syntax.txt`, (line) => {
    const text = JSON.parse(line) as string;
    const failure = readDocument(text);
    if (failure.ok) return expect.fail(`${line} is valid`);
    const problem = characterProblem(text, failure) ?? syntaxProblem(text, failure);
    return [...problemLines(text, problem), problem.message];
  }));
