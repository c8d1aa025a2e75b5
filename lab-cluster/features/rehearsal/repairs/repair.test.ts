// Tests the text of a repair with several steps.
import { expect, test } from 'vitest';
import { harmful, safe } from '../../../base/text/repair-harm.ts';
import { joined, planText } from './repair.ts';

test('a joined repair begins with the warning of its harmful step', () => {
  const plans = [safe('Add a probe'), harmful('downtime', 'Use Recreate')].map((step) => ({
    steps: [step],
    changes: [],
  }));
  expect(planText(joined([...plans, ...plans]))).toBe('This causes downtime. Use Recreate. Add a probe');
});
