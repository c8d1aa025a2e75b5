// Tests the output of `kubelab explain`, on the manifests of the course and on awkward YAML.
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseAllDocuments, Scalar, visit } from 'yaml';
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../clients/kubectl/yaml-text.ts';
import { commentedFile } from './commented-file.ts';
import { everyField, explained, FILE } from '../../testing/fixtures/explained-text.ts';

function commented(text: string): string {
  const result = commentedFile('web.yaml', text);
  if ('errors' in result) expect.fail(result.errors.join('\n'));
  return result.text;
}

/** As kubectl reads them, and as another parser does. */
function objectsOf(text: string): unknown {
  return [
    splitDocuments(text).map((segment) => readDocument(segment.text)),
    parseAllDocuments(text, { version: '1.1' }).map((document): unknown => document.toJS()),
  ];
}

function restyled(text: string, style: 'flow' | 'block' | 'wrapped'): string {
  return parseAllDocuments(text, { version: '1.1' })
    .map((document) => {
      visit(document, {
        Collection(_, node, path) {
          node.flow = style === 'flow' && path.length > 1;
        },
        Scalar(key, node) {
          if (style === 'block' && key !== 'key' && typeof node.value === 'string') node.type = Scalar.BLOCK_LITERAL;
        },
      });
      return document.toString({
        directives: false,
        ...(style === 'wrapped' && { lineWidth: 24, minContentWidth: 0 }),
      });
    })
    .join('---\n');
}

const courseFiles = globSync('walkthroughs/**/*.yaml')
  .map((file) => readFileSync(file, 'utf8'))
  .filter((text) => /^apiVersion:/m.test(text) && text.length < 20_000 && 'text' in commentedFile('web.yaml', text));

test.each<readonly [string, (text: string) => string]>([
  ['as they are', (text) => text],
  ['with CRLF', (text) => text.replaceAll('\n', '\r\n')],
  ['with comments', (text) => text.replace(/^(?:kind|apiVersion): \S+$/gm, '$& # mine')],
  ['in flow style', (text) => restyled(text, 'flow')],
  ['with block scalars', (text) => restyled(text, 'block')],
  ['with scalars of several lines', (text) => restyled(text, 'wrapped')],
])('the manifests of the course keep their objects and lines, %s', (_, restyle) => {
  expect(courseFiles.length).toBeGreaterThan(50);
  for (const text of [everyField(), ...courseFiles].map(restyle)) {
    const result = commented(text);
    expect(objectsOf(result)).toEqual(objectsOf(text));
    const [before, after] = [text.split(/\r?\n/), result.split(/\r?\n/)];
    expect(after.map((line, index) => line.slice(0, before[index]?.length))).toEqual(before);
    // Without this, a document that lost all its notes would pass.
    expect(result.match(/# Use version /g)?.length).toBeGreaterThanOrEqual(text.match(/^apiVersion:/gm)?.length ?? 0);
  }
});

test('in the course’s files of ordinary size, nine in ten lines with a value get a note', () => {
  const lines = courseFiles.flatMap((text) => {
    const noted = new Set(
      explained(text)
        .notesOf(FILE)
        .map(({ line }) => line),
    );
    return text
      .split('\n')
      .flatMap((line, index) => (/^ *(?:(?:- )?[\w./-]+: +[^\s#]|- [^:]+$)/.test(line) ? [noted.has(index + 1)] : []));
  });
  expect(lines.filter(Boolean).length / lines.length).toBeGreaterThan(0.9);
});

const POD =
  'apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\nspec:\n  containers:\n    - name: web\n      image: nginx\n';

test.each(['\\n', '\\r', '\\N', '\\L', '\\P', '\\e', '\\0'])('a value with %s stays inside its comment', (sign) => {
  const text = `${POD}      workingDir: "/a${sign}hostPID: true${sign}---"\n`;
  const result = commented(text);
  expect(result).toContain('# Start the program in the folder /a hostPID: true ---.\n');
  expect(objectsOf(result)).toEqual(objectsOf(text));
});

test('a note follows the user’s own comment, but not one that a tool reads', () => {
  const result = commented(POD.replace('kind: Pod', '$& # mine').replace('nginx', '$& # kubelab-ignore: root-user'));
  expect(result).toMatch(/kind: Pod # mine +# A Pod runs/);
  expect(result).toContain('image: nginx # kubelab-ignore: root-user\n');
});

test('explaining the output again adds nothing', () => {
  const once = commented(everyField());
  expect(commented(once)).toBe(once);
});

test.each([
  ['an empty file', '# nothing\n', 'web.yaml: This file is empty'],
  ['a binary file', '\0\0', 'web.yaml: This isn’t a text file.'],
  ['JSON', '{"apiVersion":"v1"}', 'JSON can’t have comments'],
  ['other YAML', 'a: 1\n', 'web.yaml:1: This is not a Kubernetes object'],
  ['a template', POD.replace('nginx', '{{ .Values.image }}'), 'This is a template. Render it first'],
  ['a syntax error', POD.replace('  name: web', '\tname: web'), 'web.yaml:4: '],
  ['an invalid field', POD.replace('image:', 'imag:'), 'web.yaml:8: '],
  ['a mark that turns text around', `${POD}      workingDir: /a\u202eb\n`, 'web.yaml:9: This control character'],
])('%s is refused', (_, text, error) => {
  expect(commentedFile('web.yaml', text)).toEqual({ errors: expect.arrayContaining([expect.stringContaining(error)]) });
});
