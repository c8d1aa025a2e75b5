// Upstream's descriptions of types and fields.
import type { Release } from '../../../api/shared/releases/release.ts';
import { descriptionIn } from '../../../api/shared/schema/description.ts';

/** `key` is a type or `type.field`. The result is empty if there is no description. */
export function prose(key: string, release?: Release): string {
  return descriptionIn(key, release) ?? '';
}
