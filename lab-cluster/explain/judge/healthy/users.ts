// Finds who uses an object, by following the links of the model backwards. A namespace is indexed when it is first
// asked about.
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import type { Application } from '../../../manifests/application/application.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { cachedByObject, createListIndex } from '../list-index.ts';
import type { WhySource } from '../question.ts';

const inNamespace = createListIndex<KubeObject>(({ metadata }) => metadata.namespace);
const usersAmong = cachedByObject(indexed);

/**
 * The objects of its namespace that link to it. A workload stands for its pods, also for those of an earlier template.
 */
export function usersOf({ metadata: { namespace = '', uid } }: KubeObject, source: WhySource): readonly KubeObject[] {
  const application = source.application();
  const neighbours = inNamespace(application.around.objects, namespace);
  return ownersOf(usersAmong(neighbours, application).get(uid) ?? [], source);
}

export function ownersOf(objects: readonly KubeObject[], source: WhySource): readonly KubeObject[] {
  const { around } = source.application();
  return [...new Set(objects.map((each) => around.topOwner(each)))];
}

export function selectedPods({ metadata }: KubeObject, selector: LabelSelector, source: WhySource): readonly Pod[] {
  const selected = source.application().around.selected(metadata.namespace, selector);
  return selected
    .flatMap(({ object }) => (object.kind === 'Pod' ? [object as Pod] : []))
    .filter((pod) => !isPodTerminal(pod));
}

function indexed(objects: readonly KubeObject[], application: Application): ReadonlyMap<string, readonly KubeObject[]> {
  const written = objects.filter((each) => application.around.topOwner(each) === each);
  const owned = objects.filter((each) => each.kind === 'Pod' && controllerOf(each) !== undefined);
  const revisionOf = (pod: KubeObject): string =>
    `${controllerOf(pod)?.uid} ${pod.metadata.labels?.['controller-revision-hash']}`;
  const samples = new Map(owned.map((pod) => [revisionOf(pod), pod])).values();
  return grouped([...written, ...samples], (user) =>
    application.linksOf(user).flatMap(({ targets }) => targets.map(({ metadata }) => metadata.uid)),
  );
}
