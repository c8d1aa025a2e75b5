// Paints what acts on a pod or outlives it: the kubelet, the kernel, the sources of its data, and its Services.
import { type Area, areaAt, at } from '../../architecture/area.ts';
import { shapeOf } from '../../legend/shapes.ts';
import { paintArrow } from '../../paint/marks.ts';
import { inFull, MUTED, STRONG, toned } from '../kit/canvas.ts';
import { type NamedBox, paintBody, paintNamed } from '../kit/shapes.ts';
import { isTrouble, shadesOf } from '../../legend/tones.ts';
import type { PodBox, PodService, PodSource } from '../pod-types.ts';
import { periodText } from '../amounts.ts';
import { foldList } from './folding.ts';
import { ordersFor, type Wire } from './kubelet-orders.ts';
import type { Column, PodPlan } from './pod-plan.ts';
import { HIDDEN_VALUE, probeLabel, serviceLabel, sourceLabel } from './pod-text.ts';
import {
  containerId,
  fieldAt,
  isOutOfMemory,
  refusedPort,
  SOURCE_NAMES,
  sourcesOf,
  sourceTrouble,
  variableState,
  volumeState,
} from './states.ts';

/** Neighbouring rows that have the same source share its box. */
interface Supply {
  readonly id: string;
  readonly sources: readonly [PodSource, ...PodSource[]];
  readonly wires: (Wire & { readonly to: Area })[];
}

const NAME_INSET = 36;
const SERVICE_FOLD = 22;
const MIN_WIRE = 18;
const SOURCE_ICONS = {
  ConfigMap: 'file',
  Secret: 'secret',
  PersistentVolumeClaim: 'claim',
  hostPath: 'node',
  nfs: 'folder',
} as const;

export function paintOutside(plan: PodPlan): void {
  const supplies = suppliesOf(plan);
  const floor = (supplies[0] ? supplyBox(plan, supplies[0]).y : plan.network.y) - 3;
  const column = plan.columns.find(({ container }) => container === plan.wide);
  if (column) {
    const kubelet = paintKubelet(plan, column, floor);
    if (isOutOfMemory(column.container)) paintKernel(plan, column, kubelet.bottom + 4, floor);
    else if (supplies.length === 0 && plan.pod.point.topic !== 'sigkill') paintRace(plan, kubelet.bottom);
  }
  for (const supply of supplies) paintSupply(plan, supply);
  paintService(plan);
}

/** Only a pod with one container leaves room for words on the wires. */
function hasWireWords({ pod }: PodPlan): boolean {
  return pod.containers.length === 1;
}

/**
 * Long names, as Helm makes them, take the room of the wires that have nothing to say. All such boxes begin at one
 * line.
 */
function widened(plan: PodPlan, box: Area): Area {
  const { canvas, pod, outside, frame } = plan;
  const widest = Math.max(0, ...[...pod.sources, ...pod.services].map(({ name }) => canvas.widthOf(name)));
  const lack = widest + NAME_INSET + (pod.services.length > 1 ? SERVICE_FOLD : 0) - outside.width;
  const extra = hasWireWords(plan) ? Math.max(0, Math.min(Math.ceil(lack), outside.x - frame.right - MIN_WIRE)) : 0;
  return areaAt(box.x - extra, box.y, box.width + extra, box.height);
}

function paintWire(plan: PodPlan, { words, tone, form }: Wire, x: number, y: number, from = plan.outside.x): void {
  const { canvas, frame, outside } = plan;
  const ink = form === 'cut' && tone !== 'bad' ? 'quiet' : shadesOf(tone === 'good' ? 'run' : tone).line;
  const line = form === 'due' ? 'dotted' : form === 'cut' || tone === 'assumed' ? 'dashed' : 'solid';
  paintArrow(canvas.pen, [at(from - 1, y), at(x + 1, y)], {
    ink,
    line,
    width: form === 'traffic' ? 3 : 1.6,
    head: form === 'cut' ? 0 : form === 'traffic' ? 7.5 : 5.5,
  });
  const look = isTrouble(tone) || tone === 'good' ? toned(tone) : MUTED;
  if (hasWireWords(plan) && from === outside.x)
    canvas.text(words, (frame.right + outside.x) / 2, y - 9, outside.x - frame.right - 4, {
      ...look,
      anchor: 'middle',
    });
}

/** A wire ends at the frame where it would point at another container. */
function wireEnd({ columns, frame }: PodPlan, column: Column, y: number): number {
  return column === columns.at(-1) && y > column.box.y + 4 && y < column.box.bottom - 4
    ? column.box.right
    : frame.right;
}

function paintKubelet(plan: PodPlan, column: Column, floor: number): Area {
  const { canvas, pod, outside, frame } = plan;
  const { doing, isActing, wires: all } = ordersFor(pod, column.container);
  const worst = all.find(({ tone }) => tone === 'bad') ?? all.find(({ tone }) => tone === 'warn');
  const wires = hasWireWords(plan) ? all : worst ? [worst] : all.slice(0, 1);
  const height = Math.min(wires.length > 1 ? 58 : 44, floor - outside.y);
  const kernel = isOutOfMemory(column.container) ? 34 : 0;
  const box = areaAt(
    outside.x,
    Math.max(outside.y, Math.min(column.box.y, floor - height - kernel)),
    outside.width,
    height,
  );
  const detail = worst && !hasWireWords(plan) ? { words: worst.words ?? doing, tone: worst.tone } : { words: doing };
  const who: NamedBox =
    pod.node === undefined
      ? { tone: 'decide', icon: 'scheduler', name: 'Scheduler' }
      : { tone: pod.isNodeLost ? 'bad' : 'run', icon: 'kubelet', name: 'kubelet' };
  const label = [
    pod.node === undefined ? 'Scheduler' : `kubelet on ${pod.node}`,
    ...all.flatMap(({ words }) => inFull(words) || []),
  ].join(', ');
  const opens = {
    kind: pod.node === undefined ? 'scheduler' : 'node',
    name: pod.node ?? '',
    follows: pod.key,
  } as const;
  canvas.part({ id: 'kubelet', label, box, opens }, () =>
    paintNamed(canvas, box, { ...who, detail, isComponent: true, form: isActing ? 'acting' : 'plain' }),
  );
  for (const [index, wire] of wires.entries()) {
    const y = wires.length > 1 ? box.midY - 8 + index * 24 : box.midY;
    const draw = (): void => paintWire(plan, wire, wireEnd(plan, column, y), y);
    const { probe } = wire;
    const area = areaAt(frame.right + 2, y - 18, outside.x - frame.right - 4, 23);
    if (probe && hasWireWords(plan))
      canvas.part(
        {
          id: `${containerId(column.container)}/${probe.probe}`,
          label: probeLabel(probe),
          box: area,
          place: fieldAt(pod, probe.path),
        },
        draw,
      );
    else draw();
  }
  return box;
}

function paintKernel(plan: PodPlan, column: Column, top: number, floor: number): void {
  const { canvas, outside, pod } = plan;
  const height = Math.min(42, floor - top);
  if (height < 20) return;
  const box = areaAt(outside.x, Math.min(top + 22, floor - height), outside.width, height);
  const label = `The kernel killed ${column.container.name}, which ran out of memory`;
  canvas.part(
    { id: `${containerId(column.container)}/kernel`, label, box, place: fieldAt(pod, column.container.memory.path) },
    () =>
      paintNamed(canvas, box, {
        tone: 'bad',
        icon: 'kernel',
        name: 'Kernel',
        detail: { words: ['enforces limits', 'OOM kill'] },
        isComponent: true,
      }),
  );
  paintWire(plan, { words: 'killed it', tone: 'bad' }, wireEnd(plan, column, box.midY), box.midY);
}

/** The kubelet and kube-proxy learn of a deletion independently. */
function paintRace({ canvas, pod, outside, network }: PodPlan, top: number): void {
  const { deletion } = pod.history;
  if (deletion?.rulesUs === undefined || deletion.atUs > pod.atUs || deletion.rulesUs < deletion.atUs) return;
  if (pod.services.length === 0 || pod.isNodeLost || network.y - top < 64) return;
  const box = areaAt(outside.x, top + (network.y - top - 30) * 0.4, outside.width, 30);
  const delay = `${periodText(deletion.rulesUs - deletion.atUs)} later`;
  const label = `The API server tells the kubelet and kube-proxy of the deletion. The Service’s rules change ${delay}. Real gaps vary.`;
  canvas.part({ id: 'api', label, box }, () =>
    paintNamed(canvas, box, {
      tone: 'store',
      icon: 'api',
      name: 'API server',
      detail: { words: 'tells both' },
      isComponent: true,
    }),
  );
  const x = box.x + 15;
  paintArrow(canvas.pen, [at(x, box.y), at(x, top)], { ink: 'store', line: 'dashed' });
  paintArrow(canvas.pen, [at(x, box.bottom), at(x, network.y)], { ink: 'store', line: 'dashed' });
  const [y, hasRoom] = [(box.bottom + network.y) / 2, network.y - box.bottom >= 30];
  canvas.text(delay, x + 8, hasRoom ? y - 7 : y, box.width - 20, STRONG);
  if (hasRoom) canvas.text('kube-proxy', x + 8, y + 6, box.width - 20, MUTED);
}

function suppliesOf({ pod, variables, volumes }: PodPlan): readonly Supply[] {
  const rows = [
    ...variables.shelves.map(({ id, entry, box }) => ({
      id,
      box,
      keys: [entry.source],
      state: variableState(pod, entry),
      isCopy: true,
    })),
    ...volumes.shelves.map(({ id, entry, box }) => ({
      id,
      box,
      keys: entry.sources,
      state: volumeState(pod, entry),
      isCopy: entry.mounts.some(({ subPath }) => subPath !== undefined),
    })),
  ];
  const supplies: Supply[] = [];
  for (const { id, box, keys, state, isCopy } of rows) {
    const [source, ...others] = sourcesOf(pod, keys);
    if (source === undefined) continue;
    const tone = isTrouble(state?.tone) ? state.tone : 'store';
    const isConfig = source.kind === 'ConfigMap' || source.kind === 'Secret';
    const whole: Wire =
      isConfig && isCopy
        ? { words: 'copied at start', tone, form: 'due' }
        : { words: isConfig && source.edited ? 'follows edits' : '', tone };
    const cut: Wire = {
      words: { exists: '', missing: 'does not exist', absent: 'optional', pending: 'Pending' }[source.state],
      tone,
      form: 'cut',
    };
    const wire = { ...(source.state === 'exists' && tone !== 'bad' ? whole : cut), to: box };
    const last = supplies.at(-1);
    if (last?.sources[0] === source && last.sources.length + others.length === 1) last.wires.push(wire);
    else supplies.push({ id: `${id}/source`, sources: [source, ...others], wires: [wire] });
  }
  return supplies;
}

function supplyBox({ outside, density }: PodPlan, { wires }: Supply): Area {
  const levels = wires.map(({ to }) => to.midY);
  const height = Math.min(31, density.pitch - 2);
  return areaAt(
    outside.x,
    Math.min(...levels) - height / 2,
    outside.width,
    Math.max(...levels) - Math.min(...levels) + height,
  );
}

function paintSupply(plan: PodPlan, supply: Supply): void {
  const { canvas } = plan;
  const [source, ...others] = supply.sources;
  const { kind, edited, state } = source;
  const narrow = supplyBox(plan, supply);
  const box = state === 'exists' && edited === undefined ? widened(plan, narrow) : narrow;
  const tone = sourceTrouble(source)?.tone ?? (state === 'absent' ? 'idle' : 'store');
  const name = source.name;
  const title = `${kind === 'PersistentVolumeClaim' ? 'Claim' : SOURCE_NAMES[kind]}${others.length > 0 ? ` +${others.length}` : ''}`;
  const shape = shapeOf(kind);
  const isThere = state === 'exists' || state === 'pending';
  const isObject = kind !== 'hostPath' && kind !== 'nfs' && isThere;
  canvas.part(
    {
      id: supply.id,
      label: supply.sources.map(sourceLabel).join('. '),
      box,
      place: isObject ? { object: source.key, path: [] } : undefined,
    },
    () => {
      const icon = SOURCE_ICONS[kind];
      if (edited === undefined || box.height < 56) {
        const names =
          box.height < 28
            ? { name: others.length > 0 ? [`${name} +${others.length}`, title] : name }
            : { name: title, detail: { words: name } };
        return paintNamed(canvas, box, { tone, icon, shape, ...names, form: isThere ? 'plain' : 'due' });
      }
      paintBody(canvas, box, tone, 'acting', shape);
      canvas.pen.icon(icon, at(box.x + 13, box.midY - 16), 'store', { size: 14, width: 1.4 });
      canvas.text(title, box.x + 24, box.midY - 16, box.width - 28, STRONG);
      canvas.text(name, box.x + 8, box.midY, box.width - 14, { ...MUTED, cut: 'name' });
      canvas.text(
        `${edited.key}: ${kind === 'Secret' ? HIDDEN_VALUE : (edited.value ?? 'removed')}`,
        box.x + 8,
        box.midY + 16,
        box.width - 14,
        { face: 'mono', ink: 'strong' },
      );
    },
  );
  for (const wire of supply.wires) paintWire(plan, wire, wire.to.right, wire.to.midY, box.x);
}

function paintService(plan: PodPlan): void {
  const { canvas, pod, outside, network } = plan;
  const idOf = ({ name }: PodService): string => `service/${name}`;
  const weightOf = (service: PodService): number =>
    serviceWire(pod, service).tone === 'bad' ? 2 : service.sendsHere ? 1 : 0;
  const { shown, hidden, next } = foldList(pod.services, { most: 1, selected: canvas.room.selected, idOf, weightOf });
  const [service] = shown;
  if (service === undefined) return;
  const height = Math.min(38, network.height);
  const narrow = areaAt(
    outside.x,
    network.midY - height / 2,
    outside.width - (hidden.length > 0 ? SERVICE_FOLD : 0),
    height,
  );
  const wire = serviceWire(pod, service);
  const box =
    wire.tone === 'traffic' && service.endpoint === 'ready' && pod.life === 'active' && !pod.isNodeLost
      ? widened(plan, narrow)
      : narrow;
  const trouble =
    !hasWireWords(plan) && wire.tone === 'bad'
      ? { words: [inFull(wire.words), inFull(wire.words).replace('sends ', '')], tone: wire.tone }
      : undefined;
  const names =
    box.height < 28 || trouble
      ? { name: [`Service ${service.name}`, service.name], detail: trouble }
      : { name: 'Service', detail: { words: service.name } };
  canvas.part({ id: idOf(service), label: serviceLabel(service), box, place: { object: service.key, path: [] } }, () =>
    paintNamed(canvas, box, { tone: 'traffic', icon: 'service', shape: 'pill', ...names }),
  );
  paintWire(plan, wire, network.right, network.midY, box.x);
  if (hidden.length === 0) return;
  const fold = areaAt(box.right, box.y, 24, box.height);
  canvas.part({ id: 'services', label: hidden.map(serviceLabel).join('. '), box: fold, action: next }, () =>
    canvas.text(`+${hidden.length}`, fold.midX, fold.midY, fold.width, { ink: 'link', anchor: 'middle' }),
  );
}

function serviceWire({ life, containers, isNodeLost }: PodBox, { sendsHere, targetPorts, endpoint }: PodService): Wire {
  if (!sendsHere)
    return life === 'active' || life === 'unscheduled'
      ? { words: 'sends nothing', tone: 'warn', form: 'cut' }
      : { words: 'sends no more', tone: 'idle', form: 'cut' };
  const refused = refusedPort(containers, targetPorts);
  const tone = refused === undefined ? 'traffic' : 'bad';
  if (endpoint !== 'ready' || life !== 'active' || isNodeLost)
    return { words: ['still sends here', 'still sends'], tone, form: 'traffic' };
  return refused === undefined
    ? { words: 'sends here', tone, form: 'traffic' }
    : { words: `:${refused} refuses`, tone, form: 'cut' };
}
