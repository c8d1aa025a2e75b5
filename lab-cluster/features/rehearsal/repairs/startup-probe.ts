// Gives a program five minutes to start, with the check of the probe that has killed it.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { defineRepair, editing } from './repair.ts';

export const startupProbe = defineRepair({
  causes: ['impatient-probe'],
  plan({ symptom: { object }, explanation: { field = [] } }) {
    const checks = Object.entries(valueAt(object, field) ?? {}).filter(([, setting]) => typeof setting === 'object');
    const value = { ...Object.fromEntries(checks), periodSeconds: 5, failureThreshold: 60 };
    return (
      object && editing(object, 'Set a startupProbe that waits five minutes', [{ op: 'set', path: field.with(-1, 'startupProbe'), value }])
    );
  },
});
