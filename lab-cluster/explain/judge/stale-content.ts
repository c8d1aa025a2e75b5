// Finds what a running pod has not picked up: a changed file of a ConfigMap or Secret, or a new image under the same
// tag.
import { lastingStatuses } from '../../api/core/pod/readiness.ts';
import type { Container, VolumeMount } from '../../api/core/pod/spec/container.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { contentOf } from './causes/failure.ts';
import { containerNamed } from './owned-pods.ts';
import type { WhySource } from './question.ts';

export interface ChangedMount {
  readonly origin: KubeObject;
  readonly container: string;
  readonly mount: VolumeMount;
}

/** The mounts whose ConfigMap or Secret was written after their container had started. */
export function changedMounts(pod: Pod, source: WhySource): readonly ChangedMount[] {
  return lastingStatuses(pod).flatMap(({ name: container, state }) => {
    const startedAt = state?.running?.startedAt;
    if (!startedAt) return [];
    const { volumeMounts = [] } = containerNamed(pod, container) ?? {};
    return volumeMounts.flatMap((mount) => {
      const volume = pod.spec.volumes?.find(({ name }) => name === mount.name);
      const content = volume && contentOf(volume);
      const origins = content
        ? source.application().around.named({ ...content, namespace: pod.metadata.namespace })
        : [];
      return origins
        .filter((origin) => hasNewerData(origin, startedAt))
        .map((origin) => ({ origin, container, mount }));
    });
  });
}

function hasNewerData({ metadata: { managedFields = [] } }: KubeObject, since: string): boolean {
  return managedFields.some(
    (entry) => (entry.time ?? '') > since && valueAt(entry, ['fieldsV1', 'f:data']) !== undefined,
  );
}

/** A container whose tag now names another image that the user has built. */
export function overtakenImage(pod: Pod, source: WhySource): Container | undefined {
  const { images } = source.application().around;
  return pod.spec.containers.find(({ name, image = '' }) => {
    const { imageID } = pod.status.containerStatuses?.find((each) => each.name === name) ?? {};
    const found = images.find(image);
    const digest = found === undefined || 'missing' in found ? undefined : found.image?.digest;
    return digest !== undefined && Boolean(imageID) && imageID?.endsWith(digest) === false;
  });
}
