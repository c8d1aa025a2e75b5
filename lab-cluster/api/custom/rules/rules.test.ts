// The expected texts and costs are those of a real API server 1.34.
import { BASE_RELEASE } from '../../shared/releases/release.ts';
import { describe, expect, it } from 'vitest';
import type { JSONSchemaProps, ValidationRule } from '../../apiextensions/custom-resource-definition/types.ts';
import { type FieldError, printFieldErrors, required } from '../../shared/errors/field-errors.ts';
import { compileErrors, ruleFieldErrors } from './check-rules.ts';
import { compileRules } from './compile-rules.ts';
import { defaultRuleErrors, runRules } from './run-rules.ts';

const INTEGER = { type: 'integer' };
const text = (maxLength: number): JSONSchemaProps => ({ type: 'string', maxLength });
const list = (items: JSONSchemaProps, maxItems?: number): JSONSchemaProps => ({
  type: 'array',
  items,
  ...(maxItems && { maxItems }),
});
const object = (properties: Record<string, JSONSchemaProps>): JSONSchemaProps => ({ type: 'object', properties });
const keyed = (items: JSONSchemaProps): JSONSchemaProps => ({
  ...list(items, 6),
  'x-kubernetes-list-type': 'map',
  'x-kubernetes-list-map-keys': ['k'],
});

function ruled(schema: JSONSchemaProps, ...rules: readonly (string | ValidationRule)[]): JSONSchemaProps {
  return { ...schema, 'x-kubernetes-validations': rules.map((rule) => (typeof rule === 'string' ? { rule } : rule)) };
}

const lines = (errors: readonly FieldError[]): readonly string[] => errors.map((error) => printFieldErrors([error]));

function run(schema: JSONSchemaProps, spec: unknown, old?: unknown): readonly string[] {
  const { errors, warnings } = runRules(object({ spec: schema }), { spec }, old === undefined ? old : { spec: old }, {
    release: BASE_RELEASE,
    errorsSoFar: [],
  });
  return [...lines(errors), ...warnings.map((warning) => `warning ${warning}`)];
}

const SPEC = object({
  s: text(70),
  l: list(text(20), 7),
  m: { type: 'object', maxProperties: 11, additionalProperties: text(13) },
  set: { ...list(text(5), 4), 'x-kubernetes-list-type': 'set' },
  parts: keyed(object({ k: text(30), vs: list(text(17), 3) })),
  numbers: list(INTEGER),
  real: { type: 'number' },
  wait: { type: 'string', format: 'duration' },
  day: { type: 'string', format: 'date' },
  data: { type: 'string', format: 'byte' },
  port: { 'x-kubernetes-int-or-string': true },
  empty: { type: 'string', nullable: true },
  pod: { type: 'object', 'x-kubernetes-embedded-resource': true, 'x-kubernetes-preserve-unknown-fields': true },
  'my-key': INTEGER,
  namespace: INTEGER,
});
const VALUE = {
  s: 'abc',
  set: ['a', 'b'],
  parts: [{ k: 'a' }, { k: 'b' }],
  real: 2,
  wait: '3 days',
  day: '2024-06-01',
  data: 'YWJj',
  port: '5%',
  empty: null,
  pod: { kind: 'Pod', metadata: { name: 'p' } },
  'my-key': 1,
  namespace: 2,
};

describe('the values that rules see', () => {
  it.each([
    "self.set == ['b', 'a'] && ['b', 'a'] != self.set",
    "(self.set + ['b', 'z']).size() == 3",
    "self.parts == self.parts.filter(p, p.k == 'b') + self.parts.filter(p, p.k == 'a')",
    '(self.parts + self.parts).size() == 2',
    'type(self.real) == double',
    "self.wait == duration('72h') && self.day.getDayOfWeek() == 6 && self.data == b'abc'",
    "type(self.port) == string && self.port == '5%'",
    '!has(self.empty)',
    "self.pod.kind + self.pod.metadata.name == 'Podp'",
    'self.my__dash__key + self.__namespace__ + self.namespace == 5',
    "'%s has %d'.format([self.s, self.namespace]) == 'abc has 2'",
    "self.?s.orValue(self.l[9]) == 'abc'",
    "!quantity('1000m').isInteger() && self.day.getHours('Europe/Berlin') == 2",
  ])('%s', (rule) => {
    expect(run(ruled(SPEC, rule, `!(${rule})`), VALUE)).toEqual([
      `spec: Invalid value: "object": failed rule: !(${rule})`,
    ]);
  });
});

describe('the estimated cost', () => {
  it.each([
    ["self.s.matches('^[a-z]+[0-9]*$')", 118],
    ["self.l.exists(x, x in ['a', 'b'])", 122],
    ["self.l.join(', ').matches('a')", 118],
    ["self.m.all(k, k.matches('^a') && self.m[k].matches('^abcdef'))", 234],
    ['self.numbers.all(x, x > 0)', 7_864_318],
  ])('of %s is %d', (rule, cost) => {
    const compiled = compileRules([{ rule }], SPEC)?.[0]?.rule;
    expect(typeof compiled === 'object' ? compiled.estimate() : compiled).toBe(cost);
  });

  it('grows with the lists around a rule, and is tolerated in an unchanged schema', () => {
    const schema = object({ spec: list(ruled(SPEC, 'self.numbers.all(x, x > 0)'), 2) });
    expect(lines(compileErrors(schema, 'root'))).toEqual([
      expect.stringMatching(
        /^root.properties\[spec\].items.x-kubernetes-validations\[0\].rule: Forbidden: .* by factor of 1.6x/,
      ),
    ]);
    expect(compileErrors(schema, 'root', { isUnchanged: true })).toEqual([]);
  });

  it('names the four most expensive rules if the total is too high', () => {
    const errors = compileErrors(
      object({ spec: ruled(SPEC, ...Array<string>(13).fill('self.numbers.all(x, x > 0)')) }),
      'root',
    );
    expect(errors.map(({ detail }) => /contributed|factor of \S+/.exec(detail)?.[0])).toEqual([
      ...Array<string>(4).fill('contributed'),
      'factor of 1.022361x',
    ]);
  });
});

describe('a definition with rules', () => {
  it.each<[JSONSchemaProps, string]>([
    [ruled(SPEC, 'self.zz'), "compilation failed: ERROR: <input>:1:5: undefined field 'zz'"],
    [ruled(SPEC, 'self.s'), 'cel expression must evaluate to a bool'],
    [ruled(SPEC, "int('x') == 1"), "program instantiation failed: type conversion error from 'string' to 'int'"],
    [ruled(SPEC, { rule: 'true', messageExpression: '1' }), 'messageExpression must evaluate to a string'],
    [ruled(SPEC, { rule: 'true', optionalOldSelf: false }), 'may not be set if oldSelf is not used in rule'],
    [list(ruled(INTEGER, 'self > oldSelf'), 3), 'uncorrelatable portion of the schema within root.properties[spec]'],
    [
      ruled({ 'x-kubernetes-preserve-unknown-fields': true }, 'true'),
      'unable to convert structural schema to CEL declarations',
    ],
  ])('is rejected: case %#', (spec, detail) => {
    expect(lines(compileErrors(object({ spec }), 'root'))).toEqual([expect.stringContaining(detail)]);
  });

  it('accepts only field paths that the schema has', () => {
    const paths = [".m['a.b']", '.my-key', "['s']", '.zz', '.l[0]', 's'];
    const errors = ruleFieldErrors(ruled(SPEC, ...paths.map((fieldPath) => ({ rule: 'true', fieldPath }))), 'root');
    expect(errors.map(({ value }) => value)).toEqual(['.zz', '.l[0]', 's']);
  });

  it('checks a default as a new value, too', () => {
    const schema = { ...ruled(INTEGER, { rule: 'oldSelf.hasValue()', optionalOldSelf: true }), default: 1 };
    expect(lines(defaultRuleErrors(schema, 'default', false, BASE_RELEASE))).toEqual([
      'default: Invalid value: "integer": failed rule: oldSelf.hasValue()',
    ]);
  });
});

describe('a rule that fails', () => {
  it('has its message, reason and field', () => {
    const rules = [
      { rule: 'false', messageExpression: "'not ' + self.s", reason: 'FieldValueForbidden', fieldPath: '.m.a' },
      { rule: 'false', messageExpression: 'self.l[0]', message: 'instead' },
      { rule: 'self.l[0] == ""' },
    ];
    expect(run(ruled(SPEC, ...rules), VALUE)).toEqual([
      'spec.m[a]: Forbidden: not abc',
      'spec: Invalid value: "object": instead',
      'spec: Invalid value: "object": no such key: l evaluating rule: self.l[0] == ""',
    ]);
  });

  it('compares an item with the old item that has its key', () => {
    const schema = keyed(object({ k: text(5), n: ruled(INTEGER, 'self >= oldSelf') }));
    const item = (k: string, n: number): object => ({ k, n });
    expect(run(schema, [item('c', 0), item('b', 1), item('a', 1)], [item('a', 1), item('b', 2)])).toEqual([
      'spec[1].n: Invalid value: "integer": failed rule: self >= oldSelf',
    ]);
  });

  it('only warns about an unchanged value', () => {
    const schema = keyed(ruled(object({ k: text(5) }), { rule: 'false', message: 'no' }));
    expect(run(schema, [{ k: 'b' }, { k: 'a' }], [{ k: 'a' }])).toEqual([
      'spec[0]: Invalid value: "object": no',
      'warning spec[1]: Invalid value: "object": no',
    ]);
  });

  it('is not run on an object that lacks a required field', () => {
    const { errors } = runRules(ruled(SPEC, 'false'), {}, undefined, {
      release: BASE_RELEASE,
      errorsSoFar: [required('s')],
    });
    expect(lines(errors)).toEqual([
      expect.stringContaining('<nil>: Invalid value: null: some validation rules were not checked'),
    ]);
  });

  it('ends the validation if one rule, or all together, cost too much', () => {
    const search = ruled({ type: 'string' }, 'self.contains(self)', 'false');
    expect(run(search, 'a'.repeat(10_010))).toEqual([
      expect.stringContaining('call cost exceeds limit for rule: self.contains(self)'),
    ]);
    expect(run(list(search), Array<string>(20).fill('a'.repeat(9990))).slice(10)).toEqual([
      expect.stringContaining('spec[10]: Invalid value: "string": validation failed due to running out of cost budget'),
    ]);
  });
});
