// Chooses upstream's description of a type or a field. Simplified: 1.35 has the texts of 1.34, and 1.37 those of 1.36.
import { descriptions } from '../../generated/descriptions.ts';
import { BASE_RELEASE } from '../releases/release.ts';

/** `key` is a type or `type.field`. */
export function descriptionIn(key: string, release = BASE_RELEASE): string | undefined {
  const texts = descriptions();
  return (release.has('NewerFieldDescriptions') ? texts[`${key} newer`] : undefined) ?? texts[key];
}
