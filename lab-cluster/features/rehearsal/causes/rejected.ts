// The API server or helm rejects a manifest, for example because an upgrade changes an immutable field.
import { defineCause } from './cause.ts';

export const rejected = defineCause({
  name: 'rejected',
  verdict: 'finding',
  explain(symptom) {
    return symptom.type === 'rejected' ? { field: symptom.field, because: `it is rejected: ${symptom.message}` } : undefined;
  },
});
