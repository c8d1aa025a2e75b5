// The changes of pods without a controller, and of pods that stay the same object.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { distinct, say } from '../wording.ts';
import type { Change } from './change.ts';
import type { Comparison } from './comparison.ts';
import { type PodFates, podPath } from './pod-fates.ts';

/** What follows the name of one pod, and of several. */
type Predicate = readonly [one: string, several: string];

/** `disruption` is the clause that says why the cluster has ended them. */
export function barePodChanges(
  comparison: Comparison,
  fates: readonly PodFates[],
  disruption: string,
): readonly Change[] {
  const { source, untilUs } = comparison;
  const created = fates.flatMap((each) => (each.removed.length === 0 ? each.created : []));
  const replaced = fates.flatMap((each) => (each.removed.length > 0 ? each.created : []));
  const removed = fates.flatMap((each) => (each.created.length === 0 ? each.removed : []));
  const isMirror = (pod: Pod): boolean => controllerOf(pod)?.kind === 'Node';
  const lost = removed.filter((pod) => !isMirror(pod));
  const isStored = lost.some((pod) => source.objectAt(podPath(pod), untilUs)?.metadata.uid === pod.metadata.uid);
  const end = `${isStored ? 'ending' : 'gone'} for good${disruption}: no controller replaces`;
  const told = teller(comparison);
  return [
    ...told('created', created, startOf(created)),
    ...told('replaced', replaced.filter(isMirror), [
      'is back, because its kubelet runs it from a file',
      'are back as static pods',
    ]),
    ...told(
      'replaced',
      replaced.filter((pod) => !isMirror(pod)),
      ['was deleted and created again, as a new pod', 'were deleted and created again'],
    ),
    ...told('removed', lost, [`is ${end} it`, `are ${end} them`], 'loss'),
    ...told(
      'ran',
      fates.flatMap(({ passed }) => passed),
      ['was created and then deleted, with its log', 'were created and then deleted'],
    ),
  ];
}

export function inPlaceChanges(comparison: Comparison, fates: readonly PodFates[]): readonly Change[] {
  const all = (fate: Exclude<keyof PodFates, 'owner'>): readonly Pod[] => fates.flatMap((each) => each[fate]);
  const told = teller(comparison);
  const adopters = comparison.title(fates.filter(({ adopted }) => adopted.length > 0).map(({ owner }) => owner));
  const place = `Pending, and now ${all('placed').length === 1 ? 'has' : 'have'} a place on ${nodesOf(all('placed'))}`;
  const image = (pods: readonly Pod[]): string => newImageOf(comparison, pods[0]);
  return [
    ...told(
      'released',
      all('released'),
      ['stays, but its controller has released it', 'stay, but their controller has released them'],
      'cause',
    ),
    ...told(
      'adopted',
      all('adopted'),
      [`now belongs to ${adopters}, whose selector matches`, `now belong to ${adopters}, whose selector matches`],
      'cause',
    ),
    ...told('placed', all('placed'), [`was ${place}`, `were ${place}`]),
    ...told('recovered', all('recovered'), [
      `is ready now${image(all('recovered'))}, without being replaced`,
      'are ready now, without being replaced',
    ]),
    ...told('restarted', all('restarted'), [
      `restarted a container${image(all('restarted'))}, and is still the same pod`,
      'restarted containers',
    ]),
    ...told('unready', all('unready'), ['no longer counts as ready', 'no longer count as ready']),
  ];
}

export function nodesOf(pods: readonly Pod[]): string {
  const nodes = distinct(pods.flatMap(({ spec }) => spec.nodeName ?? [])).sort();
  return nodes.length > 2 ? counted(nodes.length, 'node') : listed(nodes);
}

function teller(comparison: Comparison) {
  return (
    type: Change['type'],
    pods: readonly Pod[],
    [one, several]: Predicate,
    weight: Change['weight'] = 'main',
  ): readonly Change[] => {
    if (pods.length === 0) return [];
    const objects = pods.map(podPath);
    const hasGeneratedNames = pods.length > 1 && pods.some(({ metadata }) => metadata.generateName);
    const subject = hasGeneratedNames ? counted(pods.length, 'pod') : comparison.subject(objects);
    return [{ about: 'pods', type, weight, objects, sentence: say`${subject} ${pods.length === 1 ? one : several}.` }];
  };
}

function startOf(pods: readonly Pod[]): Predicate {
  const [first] = pods;
  if (pods.every(({ status }) => status.phase === 'Succeeded'))
    return ['has run to completion', 'have run to completion'];
  if (first === undefined || !pods.every(isPodReady)) return ['was created', 'were created'];
  const { length } = first.spec.containers;
  const shared = length > 1 ? `, with ${length} containers that share one address` : '';
  return [`now runs on ${nodesOf(pods)}${shared}${stagesText(pods)}`, `now run on ${nodesOf(pods)}`];
}

/**
 * A further sentence, without its end, about what new pods of one template have passed. Empty for plain or unready
 * pods.
 */
export function stagesText(pods: readonly Pod[]): string {
  if (pods[0] === undefined || !pods.every(isPodReady)) return '';
  const { containers, initContainers = [] } = pods[0].spec;
  const stages = [
    ...initContainers.map(
      ({ name, restartPolicy }) => `${restartPolicy === 'Always' ? 'sidecar' : 'init container'} ${name}`,
    ),
    containers.some(({ lifecycle }) => lifecycle?.postStart) && 'postStart hook',
    containers.some(({ startupProbe }) => startupProbe) && 'startup probe',
    containers.some(({ readinessProbe }) => readinessProbe) && 'readiness probe',
  ].filter(Boolean);
  return stages.length > 0
    ? `. ${pods.length === 1 ? 'It' : 'Each'} became ready after its ${stages.join(', then its ')}`
    : '';
}

function newImageOf({ source, tree }: Comparison, pod: Pod | undefined): string {
  const before = pod && source.objectAt<Pod>(podPath(pod), tree.startUs);
  const changed = pod?.spec.containers.find(({ image }, index) => image !== before?.spec.containers[index]?.image);
  return changed ? ` with the image ${changed.image}` : '';
}
