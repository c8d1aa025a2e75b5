// Tests the validation of a ResourceQuota's scopes.
import { describe, expect, it } from 'vitest';
import { refusalOf } from '../../../testing/fixtures/admission-lab.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';

const CORE = '/api/v1/namespaces/default';

const lab = createApiLab();
const refusal = (path: string, object: object): string => refusalOf(lab.post(path, object));

describe('a ResourceQuota', () => {
  it('accepts only the operator Exists for the scope Terminating', () => {
    const scopeSelector = { matchExpressions: [{ scopeName: 'Terminating', operator: 'In', values: ['a'] }] };
    expect(refusal(`${CORE}/resourcequotas`, { metadata: { name: 'q' }, spec: { scopeSelector } })).toBe(
      'ResourceQuota "q" is invalid: spec.scopeSelector.matchExpressions.operator: Invalid value: "In": must be \'Exists\' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity',
    );
  });
});
