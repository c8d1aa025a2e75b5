// What running pods see of a changed ConfigMap, Secret or label: mounted files follow, but variables and subPath mounts
// do not. The update of a volume has no span, so this rule reads the pods' records.
import type { ConfigMap } from '../../../api/core/config-map/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { Actor } from '../../../pictures/flow-types.ts';
import type { MountRecord } from '../../../components/node/pod-records.ts';
import { actorOf } from '../actors.ts';
import { type ConfigKeys, configUses, type ConfigUses } from '../../view-model/config-uses.ts';
import { messageOf } from '../messages.ts';
import { definePodRule, type Description, kubeletSentence, type PodAct, sourceTitle } from '../pod-work.ts';
import type { SpanTree, Write } from '../span-tree.ts';
import { cell, code, distinct, durationText, nameOf, say } from '../wording.ts';

export const configChange = definePodRule({
  find: () => undefined,
  expected: (tree) =>
    tree.userWrites().flatMap((write) => {
      const [plural, namespace, name = ''] = write.object.split('/');
      if (plural === 'pods' && write.verb === 'update') return ownFieldActs(tree, write);
      if (plural !== 'configmaps' && plural !== 'secrets') return [];
      const source: ConfigKeys = {
        kind: plural === 'secrets' ? 'secret' : 'configmap',
        name,
        keys: changedKeys(tree, write),
      };
      return tree.source
        .listAt<Pod>('pods', write.commit.endUs)
        .filter(({ metadata }) => metadata.namespace === namespace && metadata.deletionTimestamp === undefined)
        .flatMap((pod) => configActs(tree, write, source, pod));
    }),
});

function changedKeys(tree: SpanTree, write: Write): readonly string[] {
  const { before, after } = tree.versions<ConfigMap>(write);
  const [old, next] = [
    { ...before?.data, ...before?.binaryData },
    { ...after?.data, ...after?.binaryData },
  ];
  return distinct([...Object.keys(old), ...Object.keys(next)]).filter((key) => old[key] !== next[key]);
}

function mountsOf({ source }: SpanTree, { metadata }: Pod): readonly MountRecord[] {
  return source.podRecords(metadata.uid).filter((record) => record.kind === 'mount');
}

function configActs(tree: SpanTree, write: Write, source: ConfigKeys, pod: Pod): readonly PodAct[] {
  const { serve, commit } = write;
  const place = { pod: `pods/${keyOf(pod)}`, host: pod.spec.nodeName ?? '' };
  const uses = configUses(pod, source);
  const { files, frozen, variables } = uses;
  if (
    files.length + frozen.length + variables.length === 0 ||
    tree.workOn(place.pod).some(({ verb }) => verb === 'stop')
  )
    return [];
  const update = files.length > 0 ? fileUpdate(tree, write, source, pod) : undefined;
  const atUs = typeof update === 'number' ? update : commit.endUs;
  const isKept = write.verb === 'delete' && typeof update !== 'number';
  const textOf = (delay: string): string =>
    isKept ? `The running pod keeps what it has read from ${sourceTitle(source)}.` : effectText(uses, update, delay);
  if (textOf('') === '') return [];
  const kubelet: Actor = { part: 'kubelet', machine: place.host };
  const lists = Object.entries({ File: files, subPath: frozen, Variable: variables }).filter(
    ([, names]) => names.length > 0,
  );
  const labels = [`new content of ${sourceTitle(source)}`, 'content'];
  const describe = (): Description => ({
    actors: [kubelet],
    name: 'kubelet',
    change: { about: 'future', type: 'config', weight: 'main' },
    sentence: say`${textOf(durationText(atUs - commit.endUs))}`,
    evidence: {
      cells: [cell('Pod', nameOf(place.pod)), ...lists.map(([title, names]) => cell(title, code(listed(names, 2))))],
    },
    note: isKept
      ? 'A new pod cannot start without it, unless its reference is optional.'
      : files.length > 0
        ? 'Files follow at a pod’s periodic sync, so each pod has its own delay. The program must read them again.'
        : `A change to ${sourceTitle(source)} restarts no pod.`,
    messages:
      typeof update === 'number'
        ? [{ span: serve.id, timeUs: atUs, kind: 'reply', from: actorOf(tree, serve), to: kubelet, labels }]
        : [],
    objects: [place.pod],
  });
  return [{ span: commit, topic: `${write.object} ${textOf('')}`, writes: [], atUs, place, describe }];
}

/** When the kubelet wrote the new files. Undefined if it never will, or if the records no longer tell. */
function fileUpdate(
  tree: SpanTree,
  { commit, verb }: Write,
  { kind, name }: ConfigKeys,
  pod: Pod,
): Micros | 'pending' | undefined {
  const reads = mountsOf(tree, pod).flatMap(({ atUs, sources = [] }) =>
    sources.filter((each) => each.kind === kind && each.name === name).map(({ revision }) => ({ atUs, revision })),
  );
  if (!reads.some(({ atUs }) => atUs <= commit.endUs)) return undefined;
  const update = reads.find(
    ({ atUs, revision }) => atUs > commit.endUs && (verb === 'delete' ? revision === 0 : revision >= commit.revision),
  );
  const object = `pods/${keyOf(pod)}`;
  const now = tree.source.objectAt<Pod>(object, tree.undisturbedUntilUs(object));
  return (
    update?.atUs ?? (now?.metadata.uid === pod.metadata.uid && now.status.phase === 'Running' ? 'pending' : undefined)
  );
}

function effectText(
  { files, frozen, variables }: ConfigUses,
  update: ReturnType<typeof fileUpdate>,
  delay: string,
): string {
  const [subject, has] = files.length === 1 ? ['The file', 'has'] : ['The files', 'have'];
  return [
    update !== undefined &&
      (update === 'pending' ? `${subject} in the pod ${has} not changed yet.` : `${subject} changed after ${delay}.`),
    frozen.length > 0 && 'A file that is mounted with subPath gets no updates.',
    variables.length > 0 &&
      `The ${variables.length === 1 ? 'variable keeps its value' : 'variables keep their values'} until the pod restarts.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** A change of a pod's labels or annotations makes the kubelet update its volumes at once. */
function ownFieldActs(tree: SpanTree, write: Write): readonly PodAct[] {
  const { after: pod } = tree.versions<Pod>(write);
  return (pod ? mountsOf(tree, pod) : []).flatMap(({ result, cause, name, atUs, sources = [] }) => {
    const span = tree.get(cause);
    if (result !== 'updated' || span?.cause !== write.commit.id) return [];
    const origin = listed(sources.map(sourceTitle)) || 'the downward API';
    const describe = (): Description => ({
      sentence: kubeletSentence(span, `updated the files in volume ${name} from ${origin}`),
      evidence: { cells: [cell('Pod', nameOf(write.object)), cell('Volume', name)] },
      note: 'New labels or annotations refresh a pod’s volumes at once. Its variables keep their values.',
      messages: [messageOf(tree, span)],
      objects: [write.object],
    });
    return [{ span, topic: `${name} ${origin}`, writes: [], atUs, describe }];
  });
}
