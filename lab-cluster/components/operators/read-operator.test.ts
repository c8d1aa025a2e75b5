// Tests the mistakes that are reported in the rules of operators and webhooks, and the answers that such rules give.
import { expect, test } from 'vitest';
import { FieldReader } from '../../api/shared/yaml/field-reader.ts';
import { answerReview } from './answer-review.ts';
import { operatorOf } from './read-operator.ts';
import { webhookRulesOf } from './webhook-rules.ts';

function problemsOf(read: (file: FieldReader) => unknown, file: object): string[] {
  const problems: string[] = [];
  read(FieldReader.of(file, problems));
  return problems.map((problem) => problem.replace('rules[0].steps[0].', '').replace(/: ERROR[^]*/, ': invalid CEL'));
}

const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: {} };
const nested = (depth: number): object => (depth === 0 ? {} : { steps: [nested(depth - 1)] });

test.each<[object, string[]]>([
  [{ each: '[1]', as: 'n', if: 'n > 0', let: { a: '${n}', b: '${a}' }, log: '${b}', again: '${b}s' }, []],
  [{ create: '${data}', dryRun: true, errors: 'failures', log: '${failures}' }, []],
  [nested(10), []],
  [nested(11), [`${'steps[0].'.repeat(10)}steps: must not be nested more than 10 times`]],
  [{ if: ' ${true}' }, ['if: must be an expression without ${…}']],
  [{ if: 'self.a' }, ['if: invalid CEL']],
  [{ log: '${item}' }, ['log: invalid CEL']],
  [{ let: { a: '${a}' } }, ['let.a: invalid CEL']],
  [{ let: [] }, ['let: must be a map from names to values']],
  [
    { let: { now: 1, 'a-b': 1 } },
    ['let: "now" cannot be the name of a variable', 'let: "a-b" cannot be the name of a variable'],
  ],
  [{ status: {} }, ['status: needs a rule with `for`']],
  [{ create: object, delete: object }, ['delete: a step can write only one object, and this one has `create` already']],
  [{ apply: object, dryRun: true }, ['dryRun: needs `create`']],
  [{ patch: { kind: 'A', metadata: {} } }, ['patch.apiVersion: is required']],
  [{ update: 'text' }, ['update: must be a map of fields, or an expression in ${…}']],
  [{ again: 'soon' }, [expect.stringMatching(/^again: must be a duration/)]],
])('the step %j of a rule for the start has the problems %j', (step, expected) => {
  expect(problemsOf(operatorOf, { name: 'a', rules: [{ steps: [step] }] })).toEqual(expected);
});

test.each<[object, string[]]>([
  [{ name: 'A' }, ['name: must have at most 63 lower-case letters, digits, dots and hyphens', 'rules: is required']],
  [
    { name: 'a', rules: [{ for: ['v1/Pod', 'pods'] }] },
    [
      'rules[0].for: must be an API version and a kind, such as v1/Secret or example.com/v1/Website, not "pods"',
      'rules[0].steps: is required',
    ],
  ],
])('the operator %j has the problems %j', (section, expected) => {
  expect(problemsOf(operatorOf, section)).toEqual(expected);
});

test.each<[object, string[]]>([
  [{ webhooks: [{ path: 'a', warn: 'w' }] }, ['webhooks[0].path: must begin with /']],
  [
    { webhooks: [{ code: 400.5, deny: '${x}' }] },
    ['webhooks[0].deny: invalid CEL', 'webhooks[0].code: must be a whole number'],
  ],
  [
    { webhooks: [{ if: 'x' }] },
    ['webhooks[0].if: invalid CEL', 'webhooks[0].deny: is required unless the rule has warn, patch or delay'],
  ],
  [{ webhooks: [{ patch: [] }] }, ['webhooks[0].patch: must be a map with the fields to change']],
  [
    { webhooks: [{ delay: '1s' }], protocol: 'tcp' },
    ['webhooks: needs an image without server, and with the protocol http'],
  ],
  [
    { conversions: [{ from: 'a/v1', to: 'v2' }] },
    ['conversions[0].from: must be a version without its group, such as v1', 'conversions[0].patch: is required'],
  ],
  [{ conversions: [{ from: 'v1', to: 'v2', patch: { a: '${request}' } }] }, ['conversions[0].patch.a: invalid CEL']],
])('the image file %j has the problems %j', (file, expected) => {
  expect(problemsOf(webhookRulesOf, file)).toEqual(expected);
});

function answer(webhooks: object[], sent: unknown): unknown {
  const body = JSON.stringify({ kind: 'AdmissionReview', request: { uid: 'u', object: sent } });
  const { value } = answerReview('/a', body, webhookRulesOf(FieldReader.of({ webhooks }, []))).next();
  const { status, text, delayMs } = value as { status: number; text: string; delayMs: number };
  if (status !== 200) return `${status} ${text}`;
  const { uid: _, patchType: __, patch, ...response } = JSON.parse(text).response;
  return { ...response, patch: patch && JSON.parse(atob(patch)), delayMs };
}

test('a webhook patches only the differences, and each rule sees the earlier patches', () => {
  const rules = [
    { patch: { 'a/b~': 1, gone: null, list: [1, 2], other: [3] }, delay: '1s' },
    { warn: '${object.list}', delay: '2s' },
    { path: '/b', deny: 'elsewhere' },
  ];
  expect(answer(rules, { same: 1, gone: 1, list: [1], other: [1] })).toEqual({
    allowed: true,
    warnings: ['[1,2]'],
    delayMs: 3000,
    patch: [
      { op: 'remove', path: '/gone' },
      { op: 'add', path: '/list/-', value: 2 },
      { op: 'replace', path: '/other', value: [3] },
      { op: 'add', path: '/a~1b~0', value: 1 },
    ],
  });
});

test('a webhook does not patch a deletion, and fails if a condition has no truth value', () => {
  expect(answer([{ patch: { a: 1 } }], null)).toEqual({ allowed: true, warnings: [], delayMs: 0 });
  expect(answer([{ if: 'object.a', deny: 'no' }], { a: 1 })).toBe('500 webhooks[0].if: must be true or false\n');
});
