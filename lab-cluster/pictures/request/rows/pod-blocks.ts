// The blocks of pods: the sender, and for each node its receiver, its candidates and the pods that were left out.
import { counted, listed } from '../../../base/text/phrases.ts';
import type { PodState } from '../../diagram-types.ts';
import { MUTED, STRONG, type TextLook, toned } from '../../inside/kit/canvas.ts';
import { listsBy, totalOf } from '../../layout/lists.ts';
import { STATES } from '../../legend/states.ts';
import { HUES } from '../../paint/inks.ts';
import type { Tile } from '../../legend/pod-tile.ts';
import { reaches, senderOf } from '../connections.ts';
import { podText, portText, ROLES } from '../request-text.ts';
import type { Candidate, PathPod } from '../request-types.ts';
import { bareName, podName } from '../wording.ts';
import type { Block, BlockLine, EdgeChip } from './row-types.ts';
import type { Spot } from './station-blocks.ts';

const RANKS = { chosen: 0, candidate: 1, skipped: 2, unselected: 3 } as const;
const FORMS = { chosen: 'shell', candidate: 'quiet', skipped: 'excluded', unselected: 'excluded' } as const;
/** So many pods of one node show their own tallies. */
const MAX_TALLIED = 3;
const MAX_FOLDS = 3;

export function senderBlock(pod: PathPod, detail: string | undefined): Block {
  return {
    id: 'sender',
    label: `Pod ${bareName(pod.object)} on ${pod.node}: the sender, ${pod.address}.`,
    tone: 'run',
    form: 'shell',
    sign: { tile: tileOf(pod, 'ready') },
    heading: [
      { words: podName(pod.object), look: { ...STRONG, cut: 'name' } },
      ...(detail ? [{ words: detail, look: MUTED }] : []),
    ],
    lines: [],
    pod: pod.object,
  };
}

export function hostBlock(spot: Spot, name: string): Block {
  return {
    id: `host ${spot.call.number}`,
    label: `The destination is ${name}.`,
    tone: 'human',
    form: 'plain',
    lines: [{ words: name, look: STRONG, maxLines: spot.isOpen ? 3 : 1 }],
    ...(spot.isOpen && portChips(spot)),
  };
}

/** One pod, and below it one fold for each workload and reason. No fold counts the pods of two workloads together. */
export function cellBlocks(spot: Spot, pods: readonly Candidate[]): readonly Block[] {
  const [first, ...rest] = pods.toSorted((a, b) => RANKS[a.role] - RANKS[b.role]);
  if (first === undefined) return [];
  const foldsOf = (all: readonly Candidate[], keyOf: (pod: Candidate) => string) => [...listsBy(all, keyOf).values()];
  const blocksOf = (folds: readonly (readonly Candidate[])[]): readonly Block[] => {
    const own = folds.length > MAX_FOLDS ? folds.slice(0, MAX_FOLDS - 1) : folds;
    return [
      ...own.flatMap((fold) => foldBlock(spot, fold, first.workload) ?? []),
      ...listBlock(spot, folds.slice(own.length)),
    ];
  };
  if (!spot.isOpen) {
    const strangers = rest.filter(({ workload }) => workload !== first.workload);
    return [
      closedPod(spot, first, rest.length - strangers.length),
      ...blocksOf(foldsOf(strangers, ({ workload }) => workload)),
    ];
  }
  const showsEach = spot.density === 'full' && pods.length <= MAX_TALLIED && isTallied(spot);
  const byReason = foldsOf(rest, (pod) => (showsEach ? pod.object : `${pod.workload} ${stateOf(pod)}`));
  return [
    openPod(spot, first),
    ...blocksOf(byReason.length > MAX_FOLDS ? foldsOf(rest, ({ workload }) => workload) : byReason),
  ];
}

/** The workloads that have no room for a fold of their own share a block, with one line for each. */
function listBlock({ call }: Spot, folds: readonly (readonly Candidate[])[]): readonly Block[] {
  const first = folds[0]?.[0];
  if (first === undefined) return [];
  const named = folds.length > MAX_FOLDS ? folds.slice(0, MAX_FOLDS - 1) : folds;
  const texts = [
    ...named.map((pods) => `${pods.length} × ${pods[0]?.workload}`),
    ...(named.length < folds.length ? [`+${folds.length - named.length} workloads`] : []),
  ];
  const label = folds.map((pods) => `${counted(pods.length, 'pod')} of ${pods[0]?.workload}.`).join(' ');
  const lines = texts.map((words) => ({ words, look: MUTED }));
  return [{ id: `${first.object} ${call.number}`, label, tone: 'run', form: 'quiet', lines, pod: first.object }];
}

function podBlock({ call }: Spot, pod: Candidate): Block {
  const port = pod.role === 'chosen' && call.port ? ` ${portText(call.port)}` : '';
  const sign = { tile: tileOf(pod, pod.state ?? 'ready') };
  return {
    id: `${pod.object} ${call.number}`,
    label: `${podText(pod)}${port}`,
    tone: 'run',
    form: FORMS[pod.role],
    sign,
    lines: [],
    pod: pod.object,
  };
}

function closedPod(spot: Spot, pod: Candidate, others: number): Block {
  const tier = pod.workload.includes(spot.call.name) && pod.workload.length > 10 ? [spot.call.name] : [];
  const names = spot.isWide ? [...tier, pod.workload] : [podName(pod.object), pod.workload, ...tier];
  const words = names.map((name) => (others === 0 ? name : `${name} +${others}`));
  const name: BlockLine = { words, look: { ...(pod.role === 'chosen' ? STRONG : MUTED), cut: 'name' } };
  const lines = FORMS[pod.role] === 'excluded' ? [name, { words: stateOf(pod), look: stateLook(pod) }] : [name];
  return { ...podBlock(spot, pod), ...(spot.isWide ? { lines } : { heading: lines }) };
}

function openPod(spot: Spot, pod: Candidate): Block {
  const block = podBlock(spot, pod);
  const name: BlockLine = {
    words: podName(pod.object),
    look: { ...(pod.role === 'chosen' ? STRONG : MUTED), cut: 'name' },
  };
  if (block.form === 'excluded')
    return {
      ...block,
      top: { words: ROLES[pod.role], tone: 'idle' },
      heading: [name, { words: stateOf(pod), look: stateLook(pod), maxLines: 3 }],
    };
  const isSender = senderOf(spot.path, spot.call)?.object === pod.object;
  const heading = [name, { words: isSender ? 'the same pod' : pod.address, look: MUTED }];
  return {
    ...block,
    heading,
    tally: isTallied(spot) ? (pod.tally ?? 0) : undefined,
    ...(pod.role === 'chosen' && portChips(spot)),
  };
}

/** A fold names its workload, unless it is that of the pod above it. */
function foldBlock(spot: Spot, pods: readonly Candidate[], above: string): Block | undefined {
  const [pod] = pods;
  if (pod === undefined) return undefined;
  const form = FORMS[pod.role];
  const isAlike = pods.every((each) => stateOf(each) === stateOf(pod));
  const state = isAlike ? stateOf(pod) : 'pods';
  const isOwn = pod.workload === above;
  const count = isOwn ? `+${pods.length}` : `${pod.workload}: ${pods.length}`;
  const fact = form === 'quiet' && isTallied(spot) ? `got ${totalOf(pods, ({ tally = 0 }) => tally)}×` : state;
  const names = pods.length === 1 && form === 'quiet' && fact !== state ? [podName(pod.object)] : [];
  const unselected =
    pod.role === 'unselected' && isAlike ? [`${count} not selected: ${state}`, `${count} not selected`] : [];
  // If the line loses its end, the count stays.
  const brief = isOwn ? [] : [`${pods.length} × ${pod.workload}`];
  const words = [...unselected, ...[...names, count].map((name) => `${name} ${fact}`), ...brief];
  const lines = [{ words, look: form === 'quiet' || !isAlike ? MUTED : stateLook(pod) }];
  return {
    id: `${pod.object} ${spot.call.number}`,
    label: pods.slice(0, 8).map(podText).join(' '),
    tone: 'run',
    form,
    lines,
    pod: pod.object,
  };
}

function portChips({ path, call }: Spot): Pick<Block, 'top' | 'bottom'> {
  if (call.port === undefined) return {};
  const { number, isOpen, listening, isAssumed } = call.port;
  const ports = isOpen ? String(number) : listed(listening, 3);
  const listens: EdgeChip = isAssumed
    ? { words: `≈ ${ports}`, tone: 'assumed' }
    : { words: [`listens on ${ports}`, `on ${ports}`], tone: isOpen ? 'traffic' : 'good' };
  if (isOpen)
    return {
      top: { ...listens, isSolid: !isAssumed && call.assumedFrom === undefined && reaches(path, call, 'port') },
    };
  const bottom: EdgeChip = listening.length === 0 ? { words: 'nothing listens', tone: 'idle' } : listens;
  return { top: { words: `${isAssumed ? '≈ ' : ''}${number} closed`, tone: 'bad' }, bottom };
}

/** The word of its state, or why a ready pod gets no request. */
function stateOf({ role, reason, state }: Candidate): string {
  if (role === 'skipped' && state !== undefined) return state;
  return reason ?? (role === 'candidate' ? 'ready' : ROLES[role]);
}

function stateLook({ role, state }: Candidate): TextLook {
  return toned(role === 'skipped' && state !== undefined && state !== 'planned' ? STATES[state].tone : 'warn');
}

function isTallied({ call }: Spot): boolean {
  return totalOf(call.pods, ({ tally = 0 }) => tally) > 1;
}

function tileOf(pod: PathPod, state: PodState): Tile {
  const colour = HUES.find((hue) => hue === pod.colour) || 6;
  return {
    state,
    look: { colour, symbol: pod.symbol ?? (pod.workload || bareName(pod.object)).charAt(0).toUpperCase() },
  };
}
