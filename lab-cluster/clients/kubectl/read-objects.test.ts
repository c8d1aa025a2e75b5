// Tests which objects a manifest file contains, how errors are reported, and that no file can crash the reader.
import { describe, expect, test } from 'vitest';
import { readObjects } from './read-objects.ts';

const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
const names = (text: string): readonly unknown[] =>
  readObjects(text).objects.map((object) => (object as { metadata: { name: unknown } }).metadata.name);

describe('readObjects', () => {
  test('returns the objects up to the first document that cannot be read, like kubectl', () => {
    const text = `${configMap('a')}---\n# only words\n---\n${configMap('b')}---\nfoo:\n  bar: c: d\n---\n${configMap('e')}`;
    expect(names(text)).toEqual(['a', 'b']);
    expect(readObjects(text, 'web.yaml').errors).toEqual([
      'error: error parsing web.yaml: error converting YAML to JSON: yaml: line 2: mapping values are not allowed in this context (line 14 of the file)',
    ]);
  });

  test('accepts a byte order mark, Windows line ends, and comments after a separator', () => {
    const text = `${configMap('a')}---\n${configMap('b')}`;
    for (const form of [
      `\ufeff${text}`,
      `\ufeff# words\n---\n${text}`,
      text.replaceAll('\n', '\r\n'),
      text.replace('---', '--- # next'),
    ])
      expect(names(form)).toEqual(['a', 'b']);
  });

  test('stops where kubectl stops: at `...`, at text after a separator, and at a directive', () => {
    expect(names(`${configMap('a')}...\nfoo: [\n`)).toEqual(['a']);
    expect(readObjects(`${configMap('a')}--- x\n`).errors[0]).toContain(
      'error parsing STDIN: invalid Yaml document separator: x',
    );
    expect(readObjects(`%YAML 1.1\n---\n${configMap('a')}`).errors[0]).toContain(
      'did not find expected <document start>',
    );
  });

  test('reads YAML 1.1 like Kubernetes, where `n` and `on` are booleans', () => {
    const { objects } = readObjects('a: {name: n, on: yes}\nmode: 0644\nnew: 0o400\nport: !!str 5\nport: !!str 6\n');
    expect(objects).toEqual([{ a: { name: false, true: true }, mode: 420, new: 256, port: '6' }]);
  });

  test('keeps keys that are special in JavaScript', () => {
    const { objects, errors } = readObjects('constructor: a\n__proto__: b\ntoString: c\n');
    expect(errors).toEqual([]);
    expect(Object.entries(objects[0] as object)).toEqual([
      ['constructor', 'a'],
      ['__proto__', 'b'],
      ['toString', 'c'],
    ]);
  });

  test('returns no objects for empty files, templates, binary data and values that are not maps', () => {
    for (const text of ['', '# words\n', '---\n---\n']) expect(readObjects(text)).toEqual({ objects: [], errors: [] });
    expect(readObjects('a: {{ .Values.x }}\n').errors[0]).toMatch(
      /yaml: invalid map key: .*render it first \(helm template\)/,
    );
    expect(readObjects('a\0b').errors).toEqual(['error: error parsing STDIN: the file does not look like text']);
    expect(readObjects('- a\n').errors[0]).toMatch(/error validating data: invalid object to validate/);
  });

  test('does not crash on recursive anchors, a billion aliases or thousands of brackets', () => {
    const bomb = `a: &a [x,x,x,x,x,x,x,x,x]\nb: &b [*a,*a,*a,*a,*a,*a,*a,*a]\nc: &c [*b,*b,*b,*b,*b,*b,*b,*b]\nd: [*c,*c,*c,*c,*c,*c,*c,*c]\n`;
    for (const text of ['a: &m {b: *m}\n', bomb, `a: ${'['.repeat(5000)}${']'.repeat(5000)}\n`]) {
      const { objects, errors } = readObjects(text);
      expect(objects).toEqual([]);
      expect(errors).toHaveLength(1);
      expect(errors[0]).toMatch(/contains itself|alias|max depth/);
    }
    for (let depth = 100; depth < 6000; depth += 300) {
      readObjects(`a: ${'['.repeat(depth)}${']'.repeat(depth)}\n`);
      readObjects(`a: &a 1\nb: ${'{c: '.repeat(depth)}*a${'}'.repeat(depth)}\n`);
    }
  });
});
