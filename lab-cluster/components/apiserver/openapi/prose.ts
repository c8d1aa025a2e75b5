// Upstream's descriptions of types and fields.
import { descriptions } from '../../../api/generated/descriptions.ts';

/** `key` is a type or `type.field`. The result is empty if there is no description. */
export function prose(key: string): string {
  return descriptions()[key] ?? '';
}
