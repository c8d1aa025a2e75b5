// Explains why a node lacks an image that the user has built, or that the simulated registry keeps private.
import type { Pod } from '../../api/core/pod/types.ts';
import { isOnRegistry, projectOf, PUBLIC_PROJECT, REGISTRY_HOST } from '../../components/node/images/built/image-registry.ts';
import type { Surroundings } from './surroundings.ts';

export interface PullCause {
  /** Continues "the image NAME". */
  readonly because: string;
  readonly next: string;
}

/** Undefined if the image has nothing to do with the computer or the simulated registry. `message` is that of the kubelet. */
export function pullCause({ spec, metadata }: Pod, image: string, message: string, { images }: Surroundings): PullCause | undefined {
  const found = images.findInRegistry(image);
  if (found === undefined) return undefined;
  if (!('missing' in found)) {
    if (found.image === undefined || projectOf(found) === PUBLIC_PROJECT || !/auth|denied/i.test(message)) return undefined;
    const user = projectOf(found);
    const names = (spec.imagePullSecrets ?? []).flatMap(({ name }) => name ?? []);
    const lack =
      names.length === 0
        ? 'the pod has no pull secret'
        : `the pod's pull secrets (${names.join(', ')}) have no valid login for ${user} at ${REGISTRY_HOST}`;
    const flags = `-n ${metadata.namespace} --docker-server=${REGISTRY_HOST} --docker-username=${user} --docker-password=…`;
    return {
      because: `is private, and ${lack}`,
      next: `Run kubectl create secret docker-registry NAME ${flags}, and name the Secret in imagePullSecrets of the pod or of its ServiceAccount`,
    };
  }
  if (images.registry.findLoaded(found) !== undefined)
    return {
      because: 'was loaded on a node, but no registry has it',
      next: `Load it on ${spec.nodeName}, too, for ctr into the namespace k8s.io. Set imagePullPolicy to IfNotPresent or Never`,
    };
  if (!images.registry.isLocalName(found.full)) return undefined;
  const because = 'exists only on your computer, where it was built, and nodes pull their images from a registry';
  if (isOnRegistry(found)) return { because, next: `Push it with docker push ${found.full}, or with podman push` };
  const pushed = `${REGISTRY_HOST}/${PUBLIC_PROJECT}/${found.full.replace(/^.*\//, '')}`;
  return {
    because,
    next: `Run docker tag ${image} ${pushed} and docker push ${pushed}, or the same with podman. Then use that name in the pod`,
  };
}
