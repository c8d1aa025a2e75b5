// Tests that a variable in a probe of PostgreSQL gets a warning only if the probe fails.
import { expect, test } from 'vitest';
import { PROBE_VARIABLE_CASES } from '../../../../testing/fixtures/probe-variables.ts';
import { hazardsIn, pod } from '../testing.ts';

test.each(PROBE_VARIABLE_CASES)('$name passes: $isReady', ({ container, isReady }) => {
  const fields = JSON.stringify({ image: 'postgres:16', ...container }).slice(1, -1);
  const warnings = hazardsIn([pod(fields)]).filter((line) => line.startsWith('variable-not-expanded'));
  expect(warnings).toHaveLength(isReady ? 0 : 1);
});
