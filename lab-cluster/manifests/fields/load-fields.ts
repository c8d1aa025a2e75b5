// Loads the table of fields. The build replaces this file for Node (`scripts/lib/lazy-bundles.mjs`).
import { fields } from './fields.ts';

export function loadFields(): typeof fields {
  return fields;
}
