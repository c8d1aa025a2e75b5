// A container uses an image that no registry provides. Real nodes may have it, for example after `kind load`.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { workloadOf } from '../../../clients/application/workload.ts';
import type { Run } from '../run/run.ts';
import { defineCause } from './cause.ts';
import { mistakesOf } from './evidence.ts';

const NOT_PULLED = ['ErrImageNeverPull', 'ErrImagePull', 'ImagePullBackOff'];

export const localImage = defineCause({
  name: 'local-image',
  verdict: 'not-judged',
  explain(symptom, run) {
    const workload = symptom.type === 'stuck' ? workloadOf(symptom.object) : undefined;
    if (workload === undefined || mistakesOf(run, workload.object).some(({ name }) => name === 'image-cannot-be-pulled')) return undefined;
    const waiting = run
      .podsOf(workload)
      .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
      .flatMap(({ name, state }) => (NOT_PULLED.includes(state?.waiting?.reason ?? '') ? [name] : []));
    const unpulled = workload.containers.filter(({ container }) => waiting.includes(container.name));
    const [first] = unpulled;
    if (first === undefined || !unpulled.every(({ container }) => mayBeOnNodes(run, container))) return undefined;
    const { name, image, imagePullPolicy } = first.container;
    const described = 'Describe the image in an image file';
    if (imagePullPolicy !== 'Never')
      return {
        field: [...first.path, 'image'],
        because: `Docker Hub has no image ${image}, so container ${name} starts only on nodes that have it already`,
        advice: `${described}, or write its full name`,
      };
    return {
      field: [...first.path, 'imagePullPolicy'],
      because: `container ${name} has imagePullPolicy Never, and the simulated nodes do not have its image ${image}`,
      advice: `Rehearse with IfNotPresent${isUnpublished(run, first.container) ? `. ${described}` : ''}`,
    };
  },
});

/** With `Always`, a node does not use its own copy. */
function mayBeOnNodes(run: Run, container: Container): boolean {
  return container.imagePullPolicy === 'Never' || (container.imagePullPolicy !== 'Always' && isUnpublished(run, container));
}

/** A name such as `my-api:1`, which has no registry and is no official image. */
function isUnpublished({ cluster }: Run, { image = '' }: Container): boolean {
  const found = cluster.parts.images.find(image);
  return found !== undefined && 'missing' in found && found.missing === 'repository';
}
