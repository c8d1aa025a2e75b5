// Computes the hash by which controllers distinguish pod templates. Equal templates have the same hash as in a real
// cluster.
// Models ComputeHash of pkg/controller/controller_utils.go.
import { remembered } from '../../../../base/text/remembered.ts';
import { fnv32a, safeEncode } from '../../../shared/go/hash.ts';
import { spewed } from '../../../shared/go/spew.ts';
import { BASE_RELEASE, releaseNamed } from '../../../shared/releases/release.ts';
import type { PodTemplateSpec } from '../spec/pod-spec.ts';

/** The label that ties a Deployment's ReplicaSet to its pods. */
export const POD_TEMPLATE_HASH_LABEL = 'pod-template-hash';

const KNOWN = { templates: 64, length: 8192 };

/**
 * `collisionCount` changes the hash if another template already has it. So does a release that adds a field, even an
 * unused one. An upgrade still starts no rollout, because controllers compare the templates themselves.
 */
export function podTemplateHash(template: PodTemplateSpec, collisionCount?: number, { minor } = BASE_RELEASE): string {
  return hashOfJson(JSON.stringify({ template, collisionCount, minor }));
}

/** Replays and further clusters meet the same templates again. */
const hashOfJson = remembered(
  (json) => {
    const { template, collisionCount, minor } = JSON.parse(json) as {
      template: PodTemplateSpec;
      collisionCount?: number;
      minor: string;
    };
    return safeEncode(
      String(fnv32a(spewed('PodTemplateSpec', template, releaseNamed(minor)), countBytes(collisionCount))),
    );
  },
  KNOWN.templates,
  KNOWN.length,
);

/** Upstream adds the count as a number of 32 bits in 8 bytes. */
function countBytes(count: number | undefined): readonly number[] {
  if (count === undefined) return [];
  return [count & 0xff, (count >> 8) & 0xff, (count >> 16) & 0xff, (count >> 24) & 0xff, 0, 0, 0, 0];
}
