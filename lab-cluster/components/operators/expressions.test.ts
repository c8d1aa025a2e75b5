// Tests the templates of operators, and the functions that their expressions can call.
import { expect, test } from 'vitest';
import { CelError, fromJson } from '../../api/cel/values.ts';
import type { Task } from '../../base/sim/sim.ts';
import { compile, COST_LIMIT, filled, guarded, templateProblems } from './expressions.ts';
import { Handle } from './functions.ts';
import { coversObject, toJson } from './json-values.ts';
import { type OperatorDefinition, rulesFor } from './operator-definition.ts';
import { isName } from './pass-reads.ts';

const pod = new Handle('Pod', {
  name: 'p',
  namespace: 'team',
  argv: ['--a=1', '--b', '2', '--a=3', '--ab=4'],
  rng: { suffix: (length: number) => 'x'.repeat(length) },
  variable: (name: string) => `value of ${name}`,
  kustomize: (_: unknown, folder: string) => `{apiVersion: v1, kind: Built, metadata: {name: ${folder}}}`,
});

function evaluate(expression: string, data?: unknown): unknown {
  const program = compile(expression, ['pod', 'data']);
  if (typeof program === 'string') return program;
  const value = guarded(() => program((name) => (name === 'pod' ? pod : fromJson(data)), COST_LIMIT).value);
  return value instanceof CelError ? `error: ${value.message}` : toJson(value);
}

const BAD_LENGTH = 'error: the length must be from 0 to 4096';

test.each<[string, unknown]>([
  ['[pod.getName(), pod.getNamespace(), pod.env("A"), pod == pod]', ['p', 'team', 'value of A', true]],
  ['["a", "b", "c"].map(name, pod.option(name, "none"))', ['3', '2', 'none']],
  ['[pod.random(0), pod.random(2), size(pod.random(4096))]', ['', 'xx', 4096]],
  ['pod.random(-1)', BAD_LENGTH],
  ['pod.random(4097)', BAD_LENGTH],
  ['[range(0), range(3), size(range(4096))]', [[], [0, 1, 2], 4096]],
  ['range(-1)', BAD_LENGTH],
  ['range(4097)', BAD_LENGTH],
  ['[base64("ä"), fromBase64("w6Q=")]', ['w6Q=', 'ä']],
  ['fromBase64("?")', 'error: not base64'],
  ['toJson({"b": 1, "c": 2, "a": 3})', '{"a":3,"b":1,"c":2}'],
  ['hash({"b": 1, "a": 2}) == hash({"a": 2, "b": 1})', true],
  ['merge({"a": {"b": 1, "c": 2}, "d": [1]}, {"a": {"b": null}, "d": [2]})', { a: { c: 2 }, d: [2] }],
  ['[selects({"matchLabels": {"a": "b"}}, {"a": "b"}), selects({"matchLabels": {"a": "b"}}, {})]', [true, false]],
  [
    '[timestamp("2026-01-01T00:00:01.9Z"), duration("90s"), 7u, b"a", optional.none(), optional.of(1)]',
    ['2026-01-01T00:00:01Z', '1m30s', 7, 'YQ==', 1],
  ],
  ['{"a": optional.none(), "b": null}', { b: null }],
  ['pod.newKey("DSA")', 'error: the algorithm must be RSA or ECDSA'],
  [
    'signCertificate({"notBefore": "2026-01-02T00:00:00Z", "notAfter": "2026-01-01T00:00:00Z"}).error',
    'notBefore and notAfter must be times, in this order',
  ],
])('%s is %j', (expression, expected) => {
  expect(evaluate(expression)).toStrictEqual(expected);
});

const object = (name: string): string => `{apiVersion: v1, kind: A, metadata: {name: ${name}}}`;
const files = {
  'app/a.yaml': `${object('a')}\n--- # next\n{kind: List, items: [${object('b')}]}\n---\nreplicas: 3`,
  'app/deep/c.json': object('c'),
  'app/notes.txt': object('text'),
  'built/kustomization.yaml': '',
  'bad/a.yml': '{apiVersion: v1, kind: A}',
};

test.each([
  ['app', false, ['a', 'b'], ''],
  ['app', true, ['a', 'b', 'c'], ''],
  ['', false, [], ''],
  ['built', false, ['built'], ''],
  ['bad', false, [], 'bad/a.yml: an object needs apiVersion, kind and metadata.name'],
])(
  'the manifests of the folder "%s" (recursive: %s) are %j, with the error "%s"',
  (folder, isRecursive, names, error) => {
    const objects = names.map((name) => ({ metadata: { name } }));
    expect(evaluate(`pod.readManifests(data, "${folder}", ${isRecursive})`, files)).toMatchObject({
      objects,
      error,
      isKustomized: folder === 'built',
    });
  },
);

test.each<[unknown, unknown]>([
  [' ${[1]} ', [1]],
  ['a ${[1]}${"b"}${optional.none()}', 'a [1]b'],
  ['${1}${2}', '12'],
  ['$${1} ${2}', '${1} 2'],
  ['${{"a": "}"}.a + \'\\\'}\'}', "}'}"],
  [{ a: '${optional.none()}', b: ['${optional.none()}', 1, 'plain'] }, { b: [1, 'plain'] }],
])('the template %j becomes %j', (template, expected) => {
  const task = filled(template, function* (expression): Task<unknown> {
    yield* [];
    return evaluate(expression);
  });
  expect([templateProblems(template, [], ''), task.next().value]).toStrictEqual([[], expected]);
});

test('problems of a template have the path of their field', () => {
  const nested = (depth: number): unknown => (depth === 0 ? 1 : [nested(depth - 1)]);
  const problems = templateProblems({ a: ['${1', '${unknown}'], deep: nested(49), deeper: nested(50) }, [], 'create');
  expect(problems).toEqual([
    ['create.a[0]', 'has a ${ without its }; write $${ for the text ${'],
    ['create.a[1]', expect.stringContaining("undeclared reference to 'unknown'")],
    [`create.deeper${'[0]'.repeat(50)}`, 'must not be nested more than 50 times'],
  ]);
});

test.each<[unknown, unknown, boolean]>([
  [{ a: 1, more: 2 }, { a: 1, b: null, status: { c: 1 } }, true],
  [{}, { a: '', b: 0, c: false, d: {}, e: [] }, true],
  [{}, { a: 'x' }, false],
  [{ a: 'x' }, { a: '' }, false],
  [{ a: '1' }, { a: '1000m' }, true],
  [{ a: '1' }, { a: 2 }, false],
  [{ a: 1 }, { a: '1' }, false],
  [{ a: [{ n: 2 }, { n: 1, more: 1 }] }, { a: [{ n: 1 }] }, true],
  [{ a: [{ n: 2 }] }, { a: [{ n: 1 }, { n: 2 }] }, false],
  [{ a: ['x', 'y'] }, { a: ['x'] }, false],
  [{ a: ['x', 'y'] }, { a: ['y', 'x'] }, false],
  [{ kind: 'Secret', data: { k: 'YQ==' } }, { kind: 'Secret', stringData: { k: 'a' } }, true],
  [{ kind: 'Other', data: { k: 'YQ==' } }, { kind: 'Other', stringData: { k: 'a' } }, false],
  [null, {}, false],
])('%j covers %j: %s', (stored, wanted, expected) => {
  expect(coversObject(stored, wanted)).toBe(expected);
});

test('a rule applies by the words of the command line', () => {
  const rules = [{}, { argument: 'serve' }, { argument: 'other' }, { unlessArguments: ['-v'] }].map((rule) => ({
    unlessArguments: [],
    ...rule,
  }));
  expect(rulesFor({ rules } as unknown as OperatorDefinition, ['/bin/serve', '-v'])).toEqual(rules.slice(0, 2));
});

test('a name is one segment of a path', () => {
  expect(['a.b', '', '.', '..', 'a/b', 'a?b'].map(isName)).toEqual([true, false, false, false, false, false]);
});
