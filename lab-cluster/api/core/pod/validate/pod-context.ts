// The facts about a pod that the validation of its containers needs.
import type { PodSpec } from '../spec/pod-spec.ts';
import type { WriteRules } from '../spec/used-features.ts';
import type { Volume } from '../spec/volume.ts';

/** Whether the spec belongs to a pod or to a template, whose pods get more defaults later. */
export interface SpecOwner extends WriteRules {
  readonly isPod: boolean;
  readonly podName: string | undefined;
}

/** The valid volumes by name. Containers can mount only these. */
export type Volumes = ReadonlyMap<string, Volume>;

export interface PodContext extends WriteRules {
  readonly volumes: Volumes;
  /** Names of spec.resourceClaims. */
  readonly claims: ReadonlySet<string>;
  readonly graceSeconds: number | undefined;
  readonly restartPolicy: string;
  /** Whether the pod uses the node's user namespace. */
  readonly hostUsers: boolean;
}

const NO_CLAIMS: ReadonlySet<string> = new Set();

export function podContextOf(spec: PodSpec, volumes: Volumes, { release, stored }: WriteRules): PodContext {
  const claims = spec.resourceClaims ?? [];
  return {
    release,
    stored,
    volumes,
    claims:
      claims.length === 0 ? NO_CLAIMS : new Set(claims.map(({ name = '' }) => name).filter((name) => name !== '')),
    graceSeconds: spec.terminationGracePeriodSeconds,
    restartPolicy: spec.restartPolicy ?? '',
    hostUsers: spec.hostUsers !== false,
  };
}
