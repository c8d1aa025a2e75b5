// Paints the Linux side of a pod: three fences around each process. A namespace is drawn with whatever shares it.
import { type Area, areaAt, at } from '../../architecture/area.ts';
import { pair, short } from '../../paint/geometry.ts';
import { paintNumber } from '../../paint/marks.ts';
import { Canvas, inFull, MUTED, NAME, ON_SOLID, STRONG, toned } from '../kit/canvas.ts';
import { type NamedBox, paintBody, paintNamed, stackedBands } from '../kit/shapes.ts';
import type { Painted, Room } from '../painted-types.ts';
import type { ContainerLinux, PodBox, PodContainer } from '../pod-types.ts';
import { type Fence, fencesOf, namespacesOf } from './fences.ts';
import { paintContainerFold, paintPodFrame } from './pod-frame.ts';
import { FOLD_WIDTH, foldContainers } from './pod-plan.ts';
import { containerLabel, podLabel } from './pod-text.ts';
import { containerId, containerStatus, fieldAt } from './states.ts';

type Bands = ReturnType<typeof stackedBands>;

const BAND = { head: 0, name: 1, fences: 2, process: 5, rims: 6, sandbox: 7, foot: 8, kernel: 10 };
const FENCE_FILLS = ['paper', 'runCalm', 'runFace'] as const;
const MIN_COLUMN_WIDTH = 210;

export function paintLinux(pod: PodBox, room: Room): Painted {
  const canvas = new Canvas(room, { width: 560, height: 510 });
  const band = stackedBands(
    canvas.height,
    [26, 16, 43, 43, 43, 19, 13, 22, 5, 3, 21],
    [38, 26, 70, 70, 100, 44, 34, 44, 10, 10, 44],
  );
  const alive = pod.containers.filter(({ linux, isFailing }) => linux !== undefined || isFailing);
  const candidates = alive.length > 0 ? alive : pod.containers;
  const width = Math.min(canvas.width - 16, 220 + 240 * Math.min(3, candidates.length));
  const frame = areaAt(
    (canvas.width - width) / 2,
    band(BAND.head).y,
    width,
    band(BAND.foot).bottom - band(BAND.head).y,
  );
  const containers = foldContainers(
    pod,
    candidates,
    Math.min(3, Math.floor((width - 50) / MIN_COLUMN_WIDTH)),
    room.selected,
  );
  paintPodFrame(canvas, pod, frame, band(BAND.head).height);
  const top = band(BAND.fences).y;
  const height = band(BAND.process).bottom + band(BAND.rims).height * 0.69 - top;
  paintContainerFold(canvas, pod, containers, areaAt(frame.x + 10, top, FOLD_WIDTH, height));
  const left = frame.x + 10 + (containers.hidden.length > 0 ? FOLD_WIDTH + 6 : 0);
  const pitch = (frame.right - left) / containers.shown.length;
  for (const [index, container] of containers.shown.entries())
    paintContainer(canvas, pod, container, band, areaAt(left + index * pitch, top, pitch - 10, height));
  const [sandbox, kernel] = [sandboxOf(pod), kernelOf(pod)];
  const bar = band(BAND.sandbox, frame.x + 10, width - 20);
  canvas.part({ id: 'network', label: namedText(sandbox), box: bar, place: fieldAt(pod, pod.networkPath) }, () =>
    paintNamed(canvas, bar, sandbox),
  );
  const box = band(BAND.kernel, frame.x, width);
  const opens = pod.node !== undefined ? ({ kind: 'node', name: pod.node, follows: pod.key } as const) : undefined;
  canvas.part({ id: 'kernel', label: namedText(kernel), box, opens }, () => paintNamed(canvas, box, kernel));
  const lines = pod.containers.flatMap((container) => {
    const { linux } = container;
    return [
      containerLabel(pod, container),
      ...(linux ? [...fencesOf(pod, container, linux).map(fenceText), processTexts(container, linux).join(', ')] : []),
    ];
  });
  return canvas.finish({
    lines: [podLabel(pod), ...lines, namedText(sandbox), namedText(kernel)],
    height: Math.max(canvas.height, box.bottom + 2),
  });
}

function paintContainer(canvas: Canvas, pod: PodBox, container: PodContainer, band: Bands, outer: Area): void {
  const { pen } = canvas;
  const { linux, name } = container;
  const id = containerId(container);
  const title = band(BAND.name, outer.x, outer.width);

  canvas.part({ id, label: containerLabel(pod, container), box: title, place: fieldAt(pod, container.path) }, () => {
    pen.icon('pod', at(title.x + 10, title.midY - 1), 'run', { size: 15, width: 1.4 });
    canvas.text([`Container ${name}`, name], title.x + 22, title.midY - 1, title.width - 24, { ...NAME, cut: 'name' });
  });
  if (linux === undefined) {
    const { words, tone } = containerStatus(pod, container);
    paintBody(canvas, outer, 'idle', 'plain', 14);
    canvas.text(words, outer.midX, outer.midY - 9, outer.width - 12, { ...toned(tone), anchor: 'middle' });
    canvas.text('No process, so no fences', outer.midX, outer.midY + 9, outer.width - 12, {
      ...MUTED,
      anchor: 'middle',
    });
    return;
  }
  const rim = band(BAND.rims).height * 0.23;
  const inset = Math.max(5, rim);
  if (pod.pause)
    pen.path(`M${pair(at(outer.midX, outer.bottom))}V${short(band(BAND.sandbox).y)}`, { stroke: 'traffic', width: 3 });
  for (const [depth, fence] of fencesOf(pod, container, linux).entries()) {
    const box = band(BAND.fences + depth, outer.x + depth * inset, outer.width - 2 * depth * inset);
    pen.rect({ ...box, height: outer.bottom - depth * rim - box.y }, 14 - 2 * depth, {
      fill: FENCE_FILLS[depth],
      stroke: 'run',
    });
    canvas.part(
      { id: `${id}/${fence.term}`, label: `${name}: ${fenceText(fence)}`, box, place: fieldAt(pod, fence.path) },
      () => paintFence(canvas, fence, box, band(BAND.fences + 1).height >= 62 ? depth + 1 : undefined),
    );
  }
  const box = band(BAND.process, outer.x + 3 * inset, outer.width - 6 * inset);
  const [program, pids] = processTexts(container, linux);
  canvas.part({ id: `${id}/process`, label: `${program}, ${pids}`, box, place: fieldAt(pod, container.path) }, () => {
    paintBody(canvas, box, container.isAssumed ? 'assumed' : 'run', container.isAssumed ? 'plain' : 'solid', 7);
    const look = { ...(container.isAssumed ? STRONG : ON_SOLID), anchor: 'middle' } as const;
    const pid = linux.pid === undefined ? '' : `, PID ${linux.pid}`;
    if (box.height < 32)
      canvas.text([`${program}, ${pids}`, program + pid, program], box.midX, box.midY, box.width - 8, look);
    else {
      canvas.text(program, box.midX, box.midY - 7, box.width - 8, { ...look, size: 12 });
      canvas.text([pids, pids.replace(' here', ''), pid.slice(2)], box.midX, box.midY + 8, box.width - 8, {
        ...look,
        face: 'regular',
      });
    }
  });
}

/** A low fence has no number. */
function paintFence(canvas: Canvas, { title, term, facts }: Fence, box: Area, number: number | undefined): void {
  const [left, right] = [box.x + 9, box.right - 9];
  const [top, indent, pitch] = number === undefined ? [box.y + 10, 0, 12.5] : [box.y + 16, 22, 15.5];
  if (number !== undefined) paintNumber(canvas.pen, number, at(left + 8, top), { ink: 'run', state: 'now', radius: 8 });
  const used =
    indent + canvas.text(title, left + indent, top, right - left - indent, number === undefined ? STRONG : NAME);
  canvas.text(term, right, top, right - left - used - 4, { ...toned('run'), anchor: 'end', cut: 'all' });
  for (const [index, { name, words, tone }] of facts.entries()) {
    const y = top + (number === undefined ? 0 : 5) + pitch * (index + 1);
    if (y + 7 > box.bottom) break;
    const free = right - left - 6 - canvas.text(name, left, y, 70, MUTED);
    canvas.text(words, right, y, free, { ...(tone && toned(tone)), anchor: 'end' });
  }
}

function fenceText({ title, term, facts, more }: Fence): string {
  return [`${title} (${term})`, ...facts.map(({ name, words }) => `${name}: ${inFull(words)}`), more].join('. ');
}

function namedText({ name, detail }: NamedBox): string {
  return `${inFull(name)}. ${inFull(detail?.words)}`;
}

function processTexts(
  { process, isAssumed }: PodContainer,
  { pid, nodePid }: ContainerLinux,
): readonly [string, string] {
  const pids = [
    ...(pid === undefined || pid === nodePid ? [] : [`${pid} here`]),
    ...(nodePid === undefined ? [] : [`${nodePid} on the node`]),
  ];
  return [
    `Process: ${process?.name ?? (isAssumed ? 'not simulated' : 'unknown')}`,
    `PID ${pids.join(', ') || 'not recorded'}`,
  ];
}

function sandboxOf(pod: PodBox): NamedBox {
  if (pod.pause === undefined)
    return { tone: 'idle', icon: 'client', name: 'No sandbox', detail: { words: 'The pod has no namespaces now.' } };
  const shared = namespacesOf(pod, 'pod');
  const pid = pod.pause.nodePid === undefined ? '' : ` (PID ${pod.pause.nodePid})`;
  const words = [
    `This is the sandbox. A sleeping process, pause${pid}, holds it open.`,
    'A sleeping process, pause, holds the sandbox open.',
    'held by the pause process',
    'held by pause',
  ];
  return {
    tone: 'traffic',
    icon: 'client',
    name: shared.length > 0 ? `Shared namespaces: ${shared.join(', ')}` : 'Sandbox',
    detail: { words },
  };
}

function kernelOf(pod: PodBox): NamedBox {
  const shared = namespacesOf(pod, 'node').join(', ');
  const kernel = { tone: 'run', icon: 'kernel', name: 'One Linux kernel', isComponent: true } as const;
  if (shared !== '')
    return {
      ...kernel,
      detail: { words: [`Namespaces shared with the node: ${shared}`, `The node’s ${shared}`], tone: 'warn' },
    };

  return {
    ...kernel,
    detail: {
      words: [`All pods on ${pod.node ?? 'a node'} share it. It enforces every fence.`, 'It enforces every fence.'],
    },
  };
}
