// Tests that YAML bodies are read like goyaml.v2, with its errors. Other texts are compared with another YAML library.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseAllDocuments, stringify } from 'yaml';
import { parseBody } from '../../../components/apiserver/encoding/body-text.ts';
import { readYaml } from './yaml-reader.ts';
import { yamlText } from './yaml-text.ts';
import { readRecording } from '../../../testing/oracle/oracle-golden.ts';

const read = (text: string): unknown => {
  const parsed = parseBody(text, 'application/yaml', { kind: 'ConfigMap' });
  return parsed.ok
    ? parsed.value.value
    : /: yaml: (.*) \([0-9a-f.]*(?: \.\.\.)?\)$/s.exec(parsed.status.message ?? '')?.[1];
};

test('an alias stands for the last anchor with its name', () => {
  expect(read('a: &x 1\nb: *x\nc: &x {d: 2}\ne: [*x, *x]')).toEqual({
    a: 1,
    b: 1,
    c: { d: 2 },
    e: [{ d: 2 }, { d: 2 }],
  });
  expect(read('a: *x')).toBe("unknown anchor 'x' referenced");
  expect(read('a: &x [1, *x]')).toBe("anchor 'x' value contains itself");
  expect(read('a: &x {b: *x}')).toBe("anchor 'x' value contains itself");
});

test('an escape may name every character, but no surrogate', () => {
  expect(read(String.raw`a: "\ud7ff\ue000\U0010ffff"`)).toEqual({ a: '\ud7ff\ue000\u{10ffff}' });
  for (const code of ['ud800', 'udfff', 'U00110000'])
    expect(read(`a: "\\${code}"`)).toContain('found invalid Unicode character escape code');
});

test('a merge key adds the fields of other maps, of which the first takes precedence', () => {
  expect(read('a: &x {k: 1, l: 2}\nb: {<<: *x, l: 3}')).toEqual({ a: { k: 1, l: 2 }, b: { k: 1, l: 3 } });
  expect(read('a: &x {k: 1}\nb: &y {k: 2, l: 3}\nc: {<<: [*x, *y]}')).toMatchObject({ c: { k: 1, l: 3 } });
  expect(read('b: {<<: {k: 1}}\n"<<": 2')).toEqual({ b: { k: 1 }, '<<': 2 });
  expect(read('b: {<<: 1}')).toBe('map merge requires map or sequence of maps as the value');
});

test('keys are converted to texts, and maps and lists are rejected as keys', () => {
  expect(read('1: a\ntrue: b\n1.5: c')).toEqual({ 1: 'a', true: 'b', 1.5: 'c' });
  expect(read('a: {{ b }}')).toBe('invalid map key: map[interface {}]interface {}{"b":interface {}(nil)}');
  expect(read('? [1, x]\n: a')).toBe('invalid map key: []interface {}{1, "x"}');
});

test('numbers with colons and dates are texts', () => {
  expect(read('a: 1:30\nb: 2020-01-01\nc: 0x10\nd: 010')).toEqual({ a: '1:30', b: '2020-01-01', c: 16, d: 8 });
});

test('only the first of several documents is read', () => {
  expect(read('---\na: b\n---\nc: d')).toEqual({ a: 'b' });
  expect(read('# c\n%YAML 1.1\n---\na: b\n...\n[')).toEqual({ a: 'b' });
  expect(read('%YAML 1.2\n---\na: b')).toBe('found incompatible YAML document');
});

test('scalars are folded, trimmed and unescaped like upstream', () => {
  expect(read("a: one\n  two\n\n  three # not\nb: \"x\\\n  y \\x41\\u00e9\n\n z\"\nc: 'it''s\n  so'")).toEqual({
    a: 'one two\nthree',
    b: 'xy Aé\nz',
    c: "it's so",
  });
  expect(
    read('a: |\n  x\n   y\n\nb: |-\n  x\n\nc: |+\n  x\n\nd: >\n  x\n  y\n\n  z\n   w\n  v\ne: |2\n    x\n'),
  ).toEqual({
    a: 'x\n y\n',
    b: 'x',
    c: 'x\n\n',
    d: 'x y\nz\n w\nv\n',
    e: '  x\n',
  });
});

test('missing values are null, and tags decide the type of a scalar', () => {
  expect(read('a:\nb: [c: d, ? e, {f, g: , "h":1}]\n? i\n: - j\n  -\nk:\n- l\n-\n')).toEqual({
    a: null,
    b: [{ c: 'd' }, { e: null }, { f: null, g: null, h: 1 }],
    i: ['j', null],
    k: ['l', null],
  });
  expect(read('a: !!str 1\nb: !!float 1\nc: ! 1\nd: !<tag:yaml.org,2002:int> "3"\ne: !own 1')).toEqual({
    a: '1',
    b: 1,
    c: 1,
    d: 3,
    e: '1',
  });
  expect(read('a: !!int x')).toBe('cannot decode !!str `x` as a !!int');
  expect(read('a: !x!y z')).toBe('found undefined tag handle');
});

test.each([
  ['a: b: c', 'mapping values are not allowed in this context'],
  ['a: b\nc: d: e', 'line 2: mapping values are not allowed in this context'],
  ['a:\n\t- b', 'line 2: found character that cannot start any token'],
  ['a: b\n c: d', 'line 2: mapping values are not allowed in this context'],
  ['a:\n  b: c\n d: e', 'line 2: did not find expected key'],
  ['a: - b', 'block sequence entries are not allowed in this context'],
  ['- a\nb: c', "line 1: did not find expected '-' indicator"],
  ['a: b\nc\nd: e', "line 3: could not find expected ':'"],
  ['a: @b', 'found character that cannot start any token'],
  ['a: "\\q"', 'found unknown escape character'],
  ['a: "\\ud83d"', 'found invalid Unicode character escape code'],
  ['a: &', 'did not find expected alphabetic or numeric character'],
  ['a: \u0001', 'control characters are not allowed'],
  ["a: {b: 'c}", 'found unexpected end of stream'],
  ['a: |x\n  y', 'did not find expected comment or line break'],
  ['a: {b: [}', 'did not find expected node content'],
  [`a: ${'['.repeat(20_000)}`, 'exceeded max depth of 10000'],
  [`${'- '.repeat(20_000)}a`, 'exceeded max depth of 10000'],
])('%j is rejected with the message of libyaml', (text, problem) => {
  expect(read(text)).toBe(problem);
});

test('repeated keys are reported with their line, and the last value counts', () => {
  expect(readYaml('a: 1\nb:\n  c: 1\n  c:\n    d: 1\na: 2\n1: x\n"1": z')).toEqual({
    ok: true,
    value: { a: 2, b: { c: { d: 1 } }, '1': 'z' },
    duplicates: ['  line 5: key "c" already set in map', '  line 6: key "a" already set in map'],
  });
});

const texts = fc.oneof(
  fc.string({ unit: fc.constantFrom(...Array.from('ab:#- \n\'"{}[],&*!|>%@`?\\\t~1.0')), maxLength: 12 }),
  fc.string({ unit: 'binary', maxLength: 8 }).map((text) => text.replace(/[^\t\n -~\u00a0-\ud7ff]/g, '')),
  fc.constantFrom(
    'yes',
    'n',
    '~',
    '0x1',
    '1e3',
    '010',
    '1_0',
    '.5',
    '=',
    '---',
    '...',
    '- a',
    'a: b',
    ' a ',
    '2020-01-01',
    '1:30',
  ),
);
const values = fc.letrec((tie) => ({
  value: fc.oneof(
    { depthSize: 'small' },
    fc.constant(null),
    fc.boolean(),
    fc.integer(),
    texts,
    tie('list'),
    tie('map'),
  ),
  list: fc.array(tie('value'), { maxLength: 4 }),
  map: fc.dictionary(texts, tie('value'), { maxKeys: 4, noNullPrototype: true }),
}));

test('texts written by another library and by this server are read back unchanged', async () => {
  const written = fc.record({
    value: values.map,
    how: fc.constantFrom(
      'server',
      'BLOCK_LITERAL',
      'BLOCK_FOLDED',
      'PLAIN',
      'QUOTE_DOUBLE',
      'QUOTE_SINGLE',
      'flow',
      'json',
    ),
  });
  await fc.assert(
    fc.property(written, ({ value, how }) => {
      // Upstream does not see the indentation of a block that begins with a tab. In flow style, `?` and `:` begin keys
      // and values in YAML 1.1, but not for the other library.
      fc.pre(!how.startsWith('BLOCK') || !JSON.stringify(value).includes('\\t'));
      fc.pre(how !== 'flow' || !/[?:]/.test(JSON.stringify(value).replaceAll('":', '"')));
      const text = printed(value, how);
      expect(readYaml(text), text).toEqual({ ok: true, value, duplicates: [] });
    }),
    { numRuns: 2_000, seed: 7 },
  );
});

function printed(value: unknown, how: string): string {
  if (how === 'server') return yamlText(value);
  if (how === 'json') return JSON.stringify(value);
  const shared = { version: '1.1', aliasDuplicateObjects: false } as const;
  if (how === 'flow') return stringify(value, { ...shared, collectionStyle: 'flow' });
  return stringify(value, { ...shared, defaultStringType: how as 'PLAIN' });
}

test('recorded manifests are read like another library reads them', () => {
  const bodies = readRecording().cases.flatMap(({ body }) => (body === undefined ? [] : [body]));
  expect(bodies.length).toBeGreaterThan(100);
  let read = 0;
  for (const body of bodies) {
    const [document] = parseAllDocuments(body, { version: '1.1', merge: true, uniqueKeys: false }) as {
      errors: unknown[];
      toJS(): unknown;
    }[];
    if (document === undefined || document.errors.length > 0) continue;
    expect(readYaml(body)).toMatchObject({ ok: true, value: document.toJS() });
    read++;
  }
  expect(read).toBeGreaterThan(100);
});
