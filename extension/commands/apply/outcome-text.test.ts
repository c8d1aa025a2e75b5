// Tests the messages about applied and deleted objects: they are short, and name the first error.
import { describe, expect, test } from 'vitest';
import type { Status } from '../../../lab-cluster/index.ts';
import type { Outcome } from '../../../lab-cluster/clients/kubectl/apply.ts';
import { refusal } from '../../../lab-cluster/clients/kubectl/kubectl-words.ts';
import { acceptedText, outcomeText, shortError } from './outcome-text.ts';

const done = (name: string): Outcome => ({ ok: true, lines: [`configmap/${name} created`], change: 'created' });

function refused(...causes: readonly (readonly [field: string, message: string])[]): Outcome {
  const details = { kind: 'Deployment', name: 'web', causes: causes.map(([field, message]) => ({ field, message })) };
  const status = {
    kind: 'Status',
    status: 'Failure',
    code: 422,
    reason: 'Invalid',
    message: 'whole',
    details,
  } as unknown as Status;
  return { ok: false, lines: [refusal(status)], change: 'failed', status };
}

describe('a message', () => {
  const immutable = ['spec.selector', 'Invalid value: {}: field is immutable'] as const;

  test('quotes the first error of the server, and counts the others', () => {
    expect(outcomeText([refused(immutable)])).toBe(
      'The Deployment "web" is invalid: spec.selector: Invalid value: {}: field is immutable',
    );
    const two = refused(immutable, ['spec.replicas', 'Invalid value: -1: must be greater than or equal to 0']);
    expect(outcomeText([two])).toBe(
      'The Deployment "web" is invalid: spec.selector: Invalid value: {}: field is immutable (and 1 more reason)',
    );
  });

  test('shows an error once that the server reports twice', () => {
    expect(outcomeText([refused(immutable, immutable)])).toMatch(/immutable$/);
  });

  test('keeps the field and the rule of an error that quotes a whole object', () => {
    const text = outcomeText([
      refused(['spec', `Forbidden: may not change fields other than image ${'x'.repeat(5000)} end of the rule`]),
    ]);
    expect(text).toMatch(
      /^The Deployment "web" is invalid: spec: Forbidden: may not change fields other than image x+ … x+ end of the rule$/,
    );
    expect(text.length).toBeLessThan(220);
  });

  test('is the output of kubectl without warnings if nothing was invalid', () => {
    const warned: Outcome = { ok: true, lines: ['Warning: deprecated', 'pod/a created'], change: 'created' };
    expect(outcomeText([warned])).toBe('pod/a created');
    expect(outcomeText([done('a'), done('b'), done('c'), done('d'), done('e')])).toBe(
      'configmap/a created · configmap/b created · configmap/c created … and 2 more',
    );
  });
});

test('only applied objects without a problem or an assumption get the tick, and a problem comes first', () => {
  const ref = { plural: 'services', namespace: 'default', name: 'web' };
  const outcomes = [{ ok: true, lines: ['service/web created'], change: 'created', ref } as const];
  const named = { object: 'services/default/web', title: 'Service web' };
  const problem = { ...named, mistake: '', path: [], state: 'has no endpoints', because: '', repair: '', isNew: true };
  const assumptions = [{ ...named, texts: [], next: '' }];
  expect([
    acceptedText(outcomes, { problems: [{ ...problem, object: 'services/other/web' }], assumptions: [] }),
    acceptedText(outcomes, { problems: [], assumptions }),
    acceptedText(outcomes, { problems: [problem], assumptions }),
  ]).toEqual([
    '$(check) service/web created',
    '≈ Service web is only assumed to work · service/web created',
    '$(warning) Service web has no endpoints · service/web created',
  ]);
});

test('the short error of a template begins with its action', () => {
  const message =
    'Error: a/templates/b.yaml:10:22\n  executing "a/templates/b.yaml" at <.Values.c.port>:\n    nil pointer';
  expect(shortError(message)).toBe('`.Values.c.port`: nil pointer');
});

test('names a changed object among many unchanged ones', () => {
  const changes = ['unchanged', 'unchanged', 'unchanged', 'configured'] as const;
  expect(outcomeText(changes.map((change) => ({ ok: true, change, lines: [change] })))).toMatch(/^configured/);
});
