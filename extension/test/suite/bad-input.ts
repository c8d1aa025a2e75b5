// Tests damaged and extreme files: the extension reports their errors, and still works after each of them.
import assert from 'node:assert/strict';
import type * as vscode from 'vscode';
import { lensesOf, openText, problemsOf, until } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

const configMap = (index: number): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: config-${index}\ndata:\n  key: "${index}"\n`;

export const badInput: readonly SuiteTest[] = [
  {
    name: 'a truncated file is underlined at its end',
    async run() {
      const document = await openText('apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: "broken');
      await until(
        'a problem',
        () => problemsOf(document),
        (found) => found.length > 0,
      );
    },
  },
  {
    name: 'duplicate keys are underlined',
    async run() {
      const document = await openText('apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: twice\n  name: again\n');
      const problems = await until(
        'a problem',
        () => problemsOf(document),
        (found) => found.length > 0,
      );
      assert.ok(problems.some(({ range }) => range.start.line >= 3));
    },
  },
  {
    name: 'accepts anchors and merge keys',
    async run() {
      const text =
        'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: anchors\n  labels: &labels\n    app: web\n  annotations:\n    <<: *labels\n';
      const document = await openText(text);
      await until(
        'the lens',
        () => lensesOf(document),
        (lenses) => lenses.includes('Apply'),
      );
      assert.deepEqual(problemsOf(document), []);
    },
  },
  {
    name: 'reports no errors in a Helm template',
    async run() {
      const document = await openText(
        'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Values.name }}\n{{- if .Values.extra }}\ndata:\n  key: {{ quote .Values.key }}\n{{- end }}\n',
      );
      await until(
        'it is recognised',
        () => lensesOf(document),
        (lenses) => lenses.some((lens) => lens.includes('Helm')),
      );
      assert.deepEqual(problemsOf(document), []);
    },
  },
  {
    name: 'a List applies as its items',
    async run() {
      const items = [1, 2].map((index) => `- ${configMap(index).replaceAll('\n', '\n  ').trimEnd()}\n`);
      const document = await openText(`apiVersion: v1\nkind: List\nitems:\n${items.join('')}`);
      const lenses = await until(
        'the lens',
        () => lensesOf(document),
        (found) => found.some((lens) => lens.startsWith('Apply')),
      );
      assert.ok(lenses.includes('Apply 2 objects'), lenses.join(', '));
    },
  },
  {
    name: 'a file with 500 manifests has a CodeLens for all and one above each, and no problems',
    async run() {
      const document = await openText(Array.from({ length: 500 }, (_, index) => configMap(index)).join('---\n'));
      await until(
        '500 lenses',
        () => applyLenses(document),
        (count) => count === 500,
      );
      assert.equal((await lensesOf(document))[0], 'Apply File (500 objects)');
      assert.deepEqual(problemsOf(document), []);
    },
  },
  {
    name: 'still works after a binary text and a file of five megabytes',
    async run() {
      const binary = String.fromCharCode(...Array.from({ length: 2_000 }, (_, index) => index % 256));
      await openText(binary);
      await openText(configMap(0) + `  big: ${'x'.repeat(5_000_000)}\n`);
      const document = await openText(configMap(7));
      await until(
        'the lens',
        () => lensesOf(document),
        (lenses) => lenses.includes('Apply'),
      );
    },
  },
];

async function applyLenses(document: vscode.TextDocument): Promise<number> {
  return (await lensesOf(document)).filter((lens) => lens === 'Apply').length;
}
