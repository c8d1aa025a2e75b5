// The flag `--overrides` of run and expose, which patches the generated object.
import { fail } from '../cli/errors.ts';
import type { Flags, FlagValues } from '../cli/flags.ts';
import type { JsonMap } from '../values.ts';
import { PATCH_TYPES, patchLocally } from './local-patch.ts';

export const overrideFlags = {
  overrides: { type: 'string', help: 'JSON that is merged into the generated object.' },
  'override-type': {
    type: 'string',
    default: 'merge',
    values: [...PATCH_TYPES.keys()],
    help: 'How to merge: json, merge or strategic.',
  },
} as const satisfies Flags;

export function overridden(
  object: JsonMap,
  { overrides, 'override-type': name }: FlagValues<typeof overrideFlags>,
): JsonMap {
  if (overrides === '') return object;
  const type = PATCH_TYPES.get(name) ?? fail(`invalid override type: ${name}`);
  let patch: unknown;
  try {
    patch = JSON.parse(overrides);
  } catch {
    fail('Invalid JSON Patch');
  }
  return patchLocally(object, type, patch);
}
