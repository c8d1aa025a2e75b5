// Chooses what stands inside a container's column. What explains a failure stays at every density.
import { upperFirst } from '../../../base/text/phrases.ts';
import { type Canvas, MUTED, NAME, STRONG, type TextLook, toned, wordingsOf } from '../kit/canvas.ts';
import { isTrouble } from '../../legend/tones.ts';
import type { Words } from '../lane-types.ts';
import type { PodBox, PodContainer } from '../pod-types.ts';
import type { Resource } from '../amounts.ts';
import type { Density } from './densities.ts';
import { FAULT_TEXTS, userText } from './pod-text.ts';
import {
  containerId,
  containerStatus,
  isBlamed,
  isFailingProbe,
  isOutOfMemory,
  isUnreported,
  sourcesOf,
  ROLE_NAMES,
  variableState,
  volumeState,
} from './states.ts';

export interface MeterRow {
  readonly height: number;
  readonly resource: Resource;
  /** The request and the limit stand under the bar. */
  readonly hasScale: boolean;
}

/** The field at fault. */
export interface BlameRow {
  readonly height: number;
  readonly blamed: Words;
}

export type ContainerRow =
  MeterRow | BlameRow | { readonly height: number; readonly words: Words; readonly look: TextLook };

export interface ColumnSpace {
  readonly canvas: Canvas;
  readonly pod: PodBox;
  readonly density: Density;
  /** For text. */
  readonly width: number;
  readonly isWide: boolean;
}

export const LINE_HEIGHT = 14;
/** The icon, the sign of the state, and their gaps. */
const TITLE_MARKS = 40;
const SIGN_WIDTH = 11;

const MIN_METER_WIDTH = 80;

/** Empty if the state has no room beside the name. */
export function stateInTitle(
  { canvas, pod, width }: Pick<ColumnSpace, 'canvas' | 'pod' | 'width'>,
  container: PodContainer,
): string {
  const { words, tone } = containerStatus(pod, container);
  return canvas.fit(words, width - TITLE_MARKS - canvas.widthOf(container.name, NAME), { ...toned(tone), cut: 'all' });
}

/** A long name goes on in a second line. */
export function nameLines(
  { canvas, density, width }: Pick<ColumnSpace, 'canvas' | 'density' | 'width'>,
  { name }: PodContainer,
): readonly string[] {
  const [first = ''] = canvas.wrap(name, width - SIGN_WIDTH, 2, STRONG);
  return first.endsWith('-') && density.lines > 3 ? [first, name.slice(first.length)] : [name];
}

/** With several containers, the problem needs the width of the whole pod. */
export function isProblemInColumn({ problem, containers, life }: PodBox): boolean {
  return problem?.container !== undefined && containers.length === 1 && life !== 'unscheduled';
}

export function containerRows(space: ColumnSpace, container: PodContainer): readonly ContainerRow[] {
  const { canvas, pod, density, width, isWide } = space;
  const { image, role, state, exit } = container;
  const status = containerStatus(pod, container);
  const rows: ContainerRow[] = [];
  const add = (words: Words | undefined, look: TextLook, lines = 1): void => {
    if (words === undefined) return;
    for (const line of lines === 1 ? [words] : canvas.wrap(words, width, lines, look))
      rows.push({ height: LINE_HEIGHT, words: line, look });
  };
  const addGap = (): void => {
    if (density.hasCaptions) rows.push({ height: 4, words: '', look: {} });
  };
  add(nameLines(space, container)[1], { ...STRONG, cut: 'name' });
  const isDone = role === 'init' && state === 'terminated' && exit?.code === 0;
  const isSignEnough = status.tone === 'good' || status.isDone;
  if (stateInTitle(space, container) === '' && !isSignEnough)
    add([...wordingsOf(status.words), ...(status.tone === 'bad' && !isWide ? ['failing'] : [])], toned(status.tone));
  if (!density.hasCaptions && role !== 'main' && !(isWide && isTrouble(status.tone) && density.troubles < 3))
    add([`${ROLE_NAMES[role]} container`, ROLE_NAMES[role]], { ink: 'runText' });
  const shortImage = image.replace(/@.*/, '').replace(/.*\//, '');
  if (isWide && failsToPull(container)) add(image, { ...toned('bad'), cut: 'middle' }, Math.min(2, density.troubles));
  else if (density.extras.includes('image')) add([image, shortImage, shortImage.replace(/:.*/, '')], MUTED);
  if (density.extras.includes('user') || (isWide && status.tone === 'bad' && density.troubles > 1))
    add(processWords(container), container.isAssumed ? MUTED : {});
  if (isWide) {
    const blamed = density.troubles > 2 ? blamedWords(pod, container) : undefined;
    if (blamed !== undefined) rows.push({ height: 24, blamed });
    for (const { words, look, lines } of symptomsOf(pod, container, blamed !== undefined).slice(0, density.troubles)) {
      addGap();
      add(words, look, Math.min(lines, density.lines));
    }
  } else if (density.variables > 0) add(sourceWords(pod, container), { ink: 'runText' });
  addGap();

  if (isDone && !isWide) {
    if (density.extras.includes('cpu')) add(['Ran once, before the app.', 'Ran once.'], MUTED, 3);
  } else if (width >= MIN_METER_WIDTH)
    rows.push(...meterRows(space, container, 'memory'), ...meterRows(space, container, 'cpu'));
  if (rows.length === 0 && pod.containers.length > 1 && density.troubles > 2) add([image, shortImage], MUTED);
  return rows;
}

/** A cause takes several lines, which would outweigh the picture in bold. */
export function causeLook(tone: 'bad' | 'warn'): TextLook {
  return { ...toned(tone), face: 'regular' };
}

export function failsToPull({ reason }: PodContainer): boolean {
  return ['ErrImagePull', 'ImagePullBackOff', 'ErrImageNeverPull', 'InvalidImageName'].includes(reason);
}

/** Only the wide column draws its variables, with wires to their sources. */
function sourceWords(pod: PodBox, { variables }: PodContainer): Words | undefined {
  const [first, ...others] = new Set(
    sourcesOf(
      pod,
      variables.map(({ source }) => source),
    ),
  );
  if (first === undefined) return undefined;
  const more = others.length > 0 ? ` +${others.length}` : '';
  const { kind, name } = first;
  return [`reads ${kind} ${name}${more}`, `reads ${name}${more}`, `reads a ${kind}${more}`, kind, 'env'];
}

function processWords(container: PodContainer): Words | undefined {
  const { process, isAssumed, state, exit } = container;
  if (isUnreported(container)) return ['started, but not reported yet', 'just started', 'started'];
  if (process)
    return [
      `runs ${process.name} as ${userText(process.uid)}`,
      `runs as ${userText(process.uid)}`,
      userText(process.uid),
    ];
  if (state === 'running') return isAssumed ? ['its program is not simulated', 'not simulated', ''] : undefined;
  return (
    exit && [
      ...(state === 'waiting' ? [`no process · last exit code ${exit.code}`] : []),
      `exit code ${exit.code}`,
      `exit ${exit.code}`,
    ]
  );
}

/** Undefined if the field belongs to another container, or to a part that is marked itself. */
function blamedWords(pod: PodBox, container: PodContainer): Words | undefined {
  const holder = pod.containers.find(({ path }) => isBlamed(pod, path))?.name ?? pod.focus;
  const marked = [
    ...container.variables.filter((variable) => isTrouble(variableState(pod, variable)?.tone)),
    ...pod.volumes.filter((volume) => isTrouble(volumeState(pod, volume)?.tone)),
    ...(isOutOfMemory(container) ? [container.memory] : []),
  ];
  if (holder !== container.name || marked.some(({ path }) => isBlamed(pod, path))) return undefined;
  const probe = container.probes.find(({ path }) => isBlamed(pod, path) && path.length === pod.blamed?.path.length);
  return probe ? [`${probe.probe}Probe: ${probe.action}`, `${probe.probe}: ${probe.action}`] : pod.blamed?.words;
}

/** The most telling one first. */
function symptomsOf(
  pod: PodBox,
  container: PodContainer,
  showsBlame: boolean,
): readonly { readonly words: Words; readonly look: TextLook; readonly lines: number }[] {
  const { lastLine, stopping, probes, faults, message, ports } = container;
  const { tone } = containerStatus(pod, container);
  const problem = pod.problem?.container === container.name ? pod.problem.text : undefined;
  const warning = (words: Words) => ({ words, look: problem === undefined ? toned('warn') : {}, lines: 3 });
  const failures = new Map<string, readonly string[]>();
  for (const { probe, action, path, failure = 'fails' } of probes.filter(isFailingProbe)) {
    if (showsBlame && isBlamed(pod, path)) continue;
    const text = `${action} ${failure}`;
    failures.set(text, [...(failures.get(text) ?? []), probe]);
  }
  const cause =
    problem === undefined
      ? tone === 'bad' && pod.problem === undefined
        ? message
        : ''
      : isProblemInColumn(pod)
        ? upperFirst(problem)
        : '';
  return [
    { words: cause, look: causeLook(tone === 'bad' ? 'bad' : 'warn'), lines: 6 },
    ...(stopping?.step === 'SIGTERM' && ports.length > 0 && ports.every(({ state }) => state === 'closed')
      ? [warning('accepts no new connections')]
      : []),
    ...(stopping?.step === 'SIGTERM ignored' ? [warning('the process ignores SIGTERM')] : []),
    ...(stopping?.step === 'preStop' ? [{ words: 'has had no SIGTERM yet', look: {}, lines: 1 }] : []),
    ...[...failures].flatMap(([text, same]) => (problem?.includes(text) ? [] : warning(`${same.join(', ')}: ${text}`))),
    ...(lastLine === undefined || problem?.includes(lastLine)
      ? []
      : [{ words: `log: ${lastLine}`, look: { face: 'mono' } as const, lines: 3 }]),
    ...faults.filter((fault) => problem === undefined || fault === 'leak').map((fault) => warning(FAULT_TEXTS[fault])),
  ].filter(({ words }) => wordingsOf(words)[0]);
}

function meterRows(
  { canvas, pod, density, isWide }: ColumnSpace,
  container: PodContainer,
  resource: Resource,
): readonly MeterRow[] {
  const { limit, request, used } = container[resource];
  const isFailing = resource === 'memory' && (isOutOfMemory(container) || container.faults.includes('leak'));
  const mayDecide = pod.life === 'unscheduled' && request !== undefined && density.troubles > 2;
  const isNeeded =
    isFailing ||
    container[resource].isThrottled ||
    mayDecide ||
    canvas.room.selected === `${containerId(container)}/${resource}`;
  const isEmpty = used === 'none' && limit === undefined && request === undefined;
  if (!(isWide && isNeeded) && (isEmpty || !density.extras.includes(resource))) return [];
  const hasScale = isWide && density.hasMeterScales;
  return [{ resource, hasScale, height: limit === undefined ? 18 : hasScale ? 41 : 28 }];
}
