// The kubelet has the runtime start containers for the first time: init containers and sidecars in order, then the main
// ones.
import { claimNameOf } from '../../../api/core/pod/claim-name.ts';
import type { EvidenceCell } from '../../../pictures/flow-types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { podSynced, ROLE_NAMES } from '../../../components/node/kubelet/decisions.ts';
import type { ContainerRole, StartRecord } from '../../../components/node/pod-records.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import type { Acts } from '../step-rule.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { startCells, suppliesText } from '../pod-evidence.ts';
import {
  attemptsOf,
  definePodRule,
  hadRuntime,
  isPodSync,
  kubeletAndRuntime,
  kubeletSentence,
  passesOver,
  type PodAct,
  podAt,
  reportedUs,
  sourceTitle,
} from '../pod-work.ts';
import type { SpanTree } from '../span-tree.ts';
import { cell, distinct, nameOf } from '../wording.ts';
import { changeActs } from './pod-change.ts';

const LESSONS: Readonly<Record<ContainerRole, string>> = {
  init: 'The main containers wait until it exits with code 0.',
  sidecar: 'It starts before the main containers, and keeps running beside them.',
  ephemeral: 'It joins the running pod, and is never restarted.',
  main: '',
};
/** A long flow leaves out the init containers after this many. */
const MAX_INIT_STEPS = 2;

export const podStart = definePodRule({
  find(span, tree) {
    const starts = isPodSync(span) ? startActs(tree, span) : [];
    return starts.length > 0 ? [...starts, ...changeActs(tree, span)] : undefined;
  },
});

export function startActs(tree: SpanTree, span: SpanRow): readonly PodAct[] {
  const starts = attemptsOf(tree, span)
    .filter((each) => each.kind === 'start')
    .filter(({ attempt }) => attempt === 0);
  const [main, ...more] = starts.filter(({ role }) => role === 'main');
  const others = starts.filter(({ role }) => role !== 'main').map((start) => startAct(tree, span, [start]));
  return main ? [...others, startAct(tree, span, [main, ...more])] : others;
}

function startAct(tree: SpanTree, span: SpanRow, starts: readonly [StartRecord, ...StartRecord[]]): PodAct {
  const [{ role, name }] = starts;
  const pod = podAt(tree, span);
  const { initContainers = [], containers = starts } = pod?.spec ?? {};
  const index = initContainers.findIndex((each) => each.name === name);
  const order = index >= 0 && initContainers.length > 1 ? ` (${index + 1} of ${initContainers.length})` : '';
  const passes = preparations(tree, span);
  const calls = passes.flatMap((pass) => tree.children(pass, 'runtime')).filter(({ code }) => code === 0);
  const source = passes.flatMap((pass) => tree.facts(pass, podSynced)?.notes?.sources ?? []).at(-1);
  const because = source
    ? `${sourceTitle(source)} ${source.wasMissing ? 'now exists' : 'has changed'}`
    : role === 'main' && afterInit(pod);
  const isWhole = role === 'main' && starts.length === containers.length && initContainers.length === 0;
  const verbs = distinct(calls.map(({ verb }) => verb)).filter((verb) => verb !== 'create');
  const supplies = suppliesText(pod, starts);
  const round = `start ${role}${order} ${isWhole || starts.length} ${because}`;
  return {
    span,
    round,
    topic: `${round} ${followsOtherStart(tree, span)}`,
    writes: [],
    atUs: reportedUs(tree, span),
    isMinor: index >= MAX_INIT_STEPS,
    activity: `started ${ROLE_NAMES[role]}s in`,
    variant: `${verbs.join()} ${starts.map(({ image }) => image).join()} ${supplies}`,
    describe(acts) {
      const part = starts.length === 1 ? `${ROLE_NAMES[role]} ${name}${order}` : `${starts.length} containers`;
      const assumed = assumption(acts, tree);
      // A saved sequence diagram has no cards, so the arrow says it too.
      const marked = (label: string): string => (assumed === '' ? label : `${label} (assumed)`);
      const [first = span] = passes;
      const watched = tree.get(first.cause)?.verb === 'added' ? [`pod bound to ${span.host}`, 'new pod'] : [];
      const all = verbs.join(', ').replace('sandbox', 'sandbox, IP');
      const labels = role === 'main' ? [all, 'start'] : [`${all} ${role} ${name}`, `start ${role} ${name}`, role];
      return {
        actors: kubeletAndRuntime(span),
        sentence: kubeletSentence(
          span,
          hadRuntime(`start ${isWhole ? '' : `${part} in `}pod ${nameOf(span.object)}`),
          because,
        ),
        evidence: { cells: withClaimCell(pod, starts, startCells(tree, calls, starts)) },
        note: `${LESSONS[role]} ${supplies}`.trim(),
        ...(assumed !== '' && { caveat: assumed, isAssumed: true }),
        messages: [
          ...watchBefore(tree, first, ...watched),
          messageOf(tree, calls[0] ?? span, ...labels.map(marked), labels.at(-1) ?? ''),
        ],
      };
    },
  };
}

/** The mount of a claim comes first, because the picture shows that. It takes the place of the sandbox. */
function withClaimCell(
  pod: Pod | undefined,
  [{ name }]: readonly [StartRecord, ...StartRecord[]],
  cells: readonly EvidenceCell[],
) {
  const mounts = pod?.spec.containers.find((each) => each.name === name)?.volumeMounts ?? [];
  for (const mount of mounts) {
    const volume = pod?.spec.volumes?.find((each) => each.name === mount.name);
    const claim = pod && volume && claimNameOf(pod, volume);
    if (claim !== undefined)
      return [cell('Mount', `claim ${nameOf(claim)} at ${mount.mountPath}`, 'passed'), ...cells.slice(-3)];
  }
  return cells;
}

/** Pods that start because of another pod, such as a load generator, are a later step. */
function followsOtherStart(tree: SpanTree, span: SpanRow): boolean {
  for (let cause = tree.get(span.cause); cause; cause = tree.get(cause.cause))
    if (isPodSync(cause) && cause.object !== span.object && attemptsOf(tree, cause).length > 0) return true;
  return false;
}

/** A pass, with the failed ones before it. They may have made the sandbox, or pulled the image. */
function preparations(tree: SpanTree, span: SpanRow): readonly SpanRow[] {
  const passes = passesOver(tree, span);
  const earlier = passes.slice(0, passes.indexOf(span));
  return [
    ...earlier.slice(earlier.findLastIndex((pass) => attemptsOf(tree, pass).some(({ kind }) => kind === 'start')) + 1),
    span,
  ];
}

function afterInit(pod: Pod | undefined): string | false {
  const { length } = pod?.spec.initContainers?.filter(({ restartPolicy }) => restartPolicy !== 'Always') ?? [];
  return length > 0 && `its init ${length === 1 ? 'container has' : 'containers have'} finished`;
}

function assumption(acts: Acts, { source }: SpanTree): string {
  const pods = [...new Map(acts.map(({ span }) => [span.object, span.endUs]))].flatMap(
    ([name, atUs]) => source.objectAt(name, atUs) ?? [],
  );
  // The pods of one owner have the same images.
  const byOwner = new Map<string | undefined, boolean>();
  const { length } = pods.filter((pod) => {
    const { uid } = pod.metadata.ownerReferences?.[0] ?? pod.metadata;
    if (!byOwner.has(uid)) byOwner.set(uid, source.isAssumed(pod));
    return byOwner.get(uid);
  });
  const which =
    pods.length === 1 ? 'this pod' : length === pods.length ? 'these pods' : `${length} of the ${pods.length} pods`;
  return length === 0 ? '' : `The simulation only assumes that ${which} ${length === 1 ? 'works' : 'work'}.`;
}
