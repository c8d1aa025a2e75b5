// Reserves names for the policies and webhooks that an API server reads from files.
// Models pkg/apis/admissionregistration/validation/static_suffix.go.
import type { KindDefinition } from '../kind.ts';
import { type FieldError, invalid } from '../shared/errors/field-errors.ts';
import type { KubeObject } from '../shared/object/object.ts';
import type { Release } from '../shared/releases/release.ts';

export const STATIC_SUFFIX = '.static.k8s.io';
const RESERVED = `names ending with "${STATIC_SUFFIX}" are reserved for static manifest-based configurations and cannot be managed via the API`;

/** Adds the rule to those of a kind. An object that already has such a name stays valid. */
export function withReservedNames<T extends KubeObject>(
  rules: (object: T, release: Release) => readonly FieldError[],
): Required<Pick<KindDefinition<T>, 'validate' | 'validateUpdate' | 'warnings'>> {
  const isReserved = ({ metadata: { name = '' } }: T): boolean => name.endsWith(STATIC_SUFFIX);
  return {
    validate: (object, release) =>
      isReserved(object) && release.has('ManifestBasedAdmissionControlConfig')
        ? [...rules(object, release), invalid('metadata.name', object.metadata.name, RESERVED)]
        : rules(object, release),
    validateUpdate: (next, _, release) => rules(next, release),
    warnings: (object, _, release) =>
      isReserved(object) && release.has('ReservedStaticNames') ? [`metadata.name: ${RESERVED}`] : [],
  };
}
