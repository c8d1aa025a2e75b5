// The lines that must match an explained line.
import type { ObjectName } from '../application/model-types.ts';
import type { Range } from '../validation/field-ranges.ts';

/** What a partner line is. A `reference` holds the name of an object, and `name` is that object's own name. */
export type PartnerRole = 'selector' | 'label' | 'reference' | 'name' | 'key' | 'port' | 'mount' | 'volume';

/** Its range is that of the field, in the text of `file`. */
export interface Partner extends Range {
  readonly role: PartnerRole;
  readonly object: ObjectName & { readonly apiVersion: string };
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
}
