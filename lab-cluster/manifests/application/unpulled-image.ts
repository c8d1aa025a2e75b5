// Explains why a node lacks an image that the user has built, or that the simulated registry keeps private.
import type { PodSpec } from '../../api/core/pod/spec/pod-spec.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { ObjectMeta } from '../../api/shared/object/object.ts';
import { safe } from '../../base/text/repair-harm.ts';
import {
  isOnRegistry,
  projectOf,
  PUBLIC_PROJECT,
  REGISTRY_HOST,
} from '../../components/node/images/built/image-registry.ts';
import type { MissingImage } from '../../components/node/images/image-catalogue.ts';
import type { ImageReference } from '../../components/node/images/image-reference.ts';
import { defineWording } from './finding.ts';
import type { Finding } from './model-types.ts';
import type { Surroundings } from './surroundings.ts';

/** Its sentence follows the image's name. */
export type PullCause = Pick<Finding, 'because' | 'repair'>;

const causes = defineWording({
  privateImage: ({ names, user, metadata }: { names: readonly string[]; user: string; metadata: ObjectMeta }) => {
    const lack =
      names.length === 0
        ? 'the pod has no pull secret'
        : `the pod's pull secrets (${names.join(', ')}) have no valid login for ${user} at ${REGISTRY_HOST}`;
    const flags = `-n ${metadata.namespace} --docker-server=${REGISTRY_HOST} --docker-username=${user} --docker-password=…`;
    return {
      because: `is private, and ${lack}`,
      repair: safe(
        `Run kubectl create secret docker-registry NAME ${flags}, and name the Secret in imagePullSecrets of the pod or of its ServiceAccount`,
      ),
    };
  },
  onlyLoaded: ({ spec }: { spec: PodSpec }) => ({
    because: 'was loaded on a node, but no registry has it',
    repair: safe(
      `Load it on ${spec.nodeName}, too, for ctr into the namespace k8s.io. Set imagePullPolicy to IfNotPresent or Never`,
    ),
  }),
  notPushed: ({ found }: { found: ImageReference & { readonly missing: MissingImage } }) => ({
    because: 'exists only on your computer, where it was built, and nodes pull their images from a registry',
    repair: safe(`Push it with docker push ${found.full}, or with podman push`),
  }),
  withdrawn: ({ advice }: { advice: string }) => ({
    because: 'has been removed from its registry',
    repair: safe(advice),
  }),
  pushedElsewhere: ({ image, pushed }: { image: string; pushed: string }) => ({
    because: hasRegistry(image)
      ? 'does not exist under that name'
      : 'has no registry in its name, so the node looks for it on Docker Hub',
    repair: safe(`Use the full name, ${pushed}`),
  }),
  onlyBuilt: ({ image, pushed }: { image: string; pushed: string }) => ({
    because: 'exists only on your computer, where it was built, and nodes pull their images from a registry',
    repair: safe(
      `Run docker tag ${image} ${pushed} and docker push ${pushed}, or the same with podman. Then use that name in the pod`,
    ),
  }),
});

/**
 * Undefined if the image has nothing to do with the computer or the simulated registry. `message` is that of the
 * kubelet.
 */
export function pullCause(
  { spec, metadata }: Pod,
  image: string,
  message: string,
  { images }: Surroundings,
): PullCause | undefined {
  const found = images.findInRegistry(image);
  if (found === undefined) return undefined;
  if (!('missing' in found)) {
    if (found.image === undefined || projectOf(found) === PUBLIC_PROJECT || !/auth|denied/i.test(message))
      return undefined;
    const user = projectOf(found);
    const names = (spec.imagePullSecrets ?? []).flatMap(({ name }) => name ?? []);
    return causes.privateImage({ names, user, metadata });
  }
  if (images.registry.findLoaded(found) !== undefined) return causes.onlyLoaded({ spec });
  if (found.advice !== undefined) return causes.withdrawn({ advice: found.advice });
  const isLocal = images.registry.isLocalName(found.full);
  if (isLocal && isOnRegistry(found)) return causes.notPushed({ found });
  const [namesake] = images.registry.namesakesOf(found);
  if (namesake !== undefined) return causes.pushedElsewhere({ image, pushed: namesake });
  if (!isLocal) return undefined;
  const pushed = `${REGISTRY_HOST}/${PUBLIC_PROJECT}/${found.full.replace(/^.*\//, '')}`;
  return causes.onlyBuilt({ image, pushed });
}

/** The first part of a name is a host if it has a dot or a port. */
function hasRegistry(image: string): boolean {
  return /^(?:[^/]*[.:][^/]*|localhost)\//.test(image);
}
