// Copies the old AppArmor annotations of containers into the field that replaced them.
// Models pkg/registry/core/pod/strategy.go applyAppArmorVersionSkew.
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import type { Container } from './spec/container.ts';
import type { Pod } from './types.ts';

export const APP_ARMOR_PREFIX = 'container.apparmor.security.beta.kubernetes.io/';
const MAX_PROFILE_LENGTH = 4095;

interface Profile {
  readonly type: string;
  readonly localhostProfile?: string;
}

/** Changes `pod`, so callers must pass their own copy. */
export function applyAppArmorAnnotations(pod: Pod): void {
  for (const [container, profile] of annotated(pod)) {
    if (profile === undefined) continue;
    (container as { securityContext?: object }).securityContext = {
      ...container.securityContext,
      appArmorProfile: profile,
    };
  }
}

/** Warns about AppArmor annotations. Needs the pod as the client sent it, before the annotations are applied. */
export function warningsOfAppArmor(pod: Pod): readonly string[] {
  return annotated(pod).map(
    ([{ name }]) =>
      `metadata.annotations[${APP_ARMOR_PREFIX}${name}]: deprecated since v1.30; use the "appArmorProfile" field instead`,
  );
}

/**
 * Containers whose profile is only in an annotation, with that profile. Excludes containers for which the pod's own
 * field has the same profile.
 */
function annotated({ metadata, spec }: Pod): readonly (readonly [Container, Profile | undefined])[] {
  const { annotations } = metadata;
  if (annotations === undefined || spec.os?.name === 'windows') return [];
  return [...(spec.initContainers ?? []), ...spec.containers, ...(spec.ephemeralContainers ?? [])].flatMap(
    (container) => {
      const text = annotations[`${APP_ARMOR_PREFIX}${container.name}`];
      if (text === undefined || container.securityContext?.appArmorProfile !== undefined) return [];
      const profile = profileOf(text);
      if (profile !== undefined && deepEqual(profile, spec.securityContext?.appArmorProfile)) return [];
      return [[container, profile] as const];
    },
  );
}

/** Undefined if the field would reject the value. */
function profileOf(text: string): Profile | undefined {
  if (text === 'runtime/default') return { type: 'RuntimeDefault' };
  if (text === 'unconfined') return { type: 'Unconfined' };
  if (!text.startsWith('localhost/')) return undefined;
  const localhostProfile = text.slice('localhost/'.length);
  const isFine =
    localhostProfile !== '' &&
    localhostProfile === localhostProfile.trim() &&
    localhostProfile.length <= MAX_PROFILE_LENGTH;
  return isFine ? { type: 'Localhost', localhostProfile } : undefined;
}
