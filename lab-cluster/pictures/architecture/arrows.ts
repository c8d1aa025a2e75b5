// Turns the messages of a flow into arrows, and paints them. The arrows of earlier steps stay, but thinner.
import type { FlowStep, Message } from '../flow-types.ts';
import { boxesAlong, lengthOf, type Path, pair, pieceOf } from '../paint/geometry.ts';
import { paintArrow } from '../paint/marks.ts';
import { at, backwards } from './area.ts';
import { paintSign } from './component-box.ts';
import { isDecider, routeOf, uplinkOf } from './routes.ts';
import { isOnNode } from './seating.ts';
import type { Sheet } from './sheet.ts';

export interface Arrow {
  readonly message: Message;
  readonly path: Path;
  readonly labels: readonly string[];
  readonly isFailed: boolean;
  readonly isCurrent: boolean;
}

/** The same text for both directions. */
export function wayOf(path: Path): string {
  return path.map(pair).sort().join();
}

/** In the order of time, with one arrow for each way and direction. */
export function arrowsOfStep(sheet: Sheet, step: FlowStep): readonly Arrow[] {
  if (sheet.subject?.drawsActorOf(step)) return [];
  const arrows = new Map<string, Arrow>();
  for (const message of step.messages.flatMap((each) => withRepeats(each, step))) {
    const { from, to, revision, labels } = message;
    const server = [from, to].find(({ part }) => part === 'api');
    const other = server === from ? to : from;
    const main = routeOf(sheet, from, to);
    const paths = [main];
    if (from.part === 'kubectl' && step.number === 1) paths.unshift(routeOf(sheet, { part: 'you' }, from));
    if (server && sheet.plan.isSplit && main.length > 0 && !isDecider(other.part) && other.part !== 'etcd') {
      const uplink = uplinkOf(sheet, sheet.planeOf(server).api);
      if (server === to) paths.push(uplink);
      else paths.unshift(backwards(uplink));
    }
    if (revision !== undefined && to.part === 'api') {
      const machine = sheet.machineOf(isDecider(from.part) ? from : to) ?? '';
      paths.push(routeOf(sheet, { part: 'api', machine }, { part: 'etcd' }));
    }
    const balancer = step.actors.find(({ part }) => part === 'balancer');
    if (from.part === 'cloud' && to.part === 'api' && balancer) paths.unshift(routeOf(sheet, from, balancer));
    const pod = step.objects.find((object) => sheet.tiles.get(to.machine ?? '')?.has(object));
    if (to.part === 'runtime' && pod && !step.isFailed) paths.push(routeOf(sheet, to, { ...to, part: 'pod', pod }));
    for (const path of paths) {
      const key = path.map(pair).join();
      if (path.length === 0 || (arrows.has(key) && !message.isFailed)) continue;
      const isFailed = path === main && message.isFailed === true;
      arrows.set(key, {
        message,
        path,
        labels: path === main ? labels : [],
        isFailed,
        isCurrent: step === sheet.current,
      });
    }
  }
  return [...arrows.values()];
}

/** An earlier step keeps one arrow on each way that the current step does not use. */
export function shownArrows(sheet: Sheet): readonly Arrow[] {
  const all = sheet.steps.flatMap((step) => arrowsOfStep(sheet, step));
  const current = all.filter(({ isCurrent }) => isCurrent);
  const earlier = new Map<string, Arrow>();
  // The way around a subject's band is long, so only the current step draws it.
  const isDetour = ({ message: { from, to } }: Arrow): boolean =>
    sheet.plan.band !== undefined && [from, to].some(({ part }) => isOnNode(part));
  for (const arrow of all.filter((each) => !isDetour(each))) {
    const way = wayOf(arrow.path);
    if (!earlier.has(way) || isDecider(arrow.message.from.part)) earlier.set(way, arrow);
  }
  const ways = current.map(({ path }) => wayOf(path));
  // The answer to kubectl must not turn the arrow of its request round.
  for (const { path, message } of current)
    if (message.from.part !== 'api' || message.to.part !== 'kubectl') earlier.delete(wayOf(path));
  const apart = current.map((arrow, index) => {
    const isShared =
      earlier.has(wayOf(arrow.path)) || ways.some((way, other) => other !== index && way === ways[index]);
    return isShared && arrow.message.from.part === 'api' ? { ...arrow, path: beside(arrow) } : arrow;
  });
  return [...earlier.values(), ...apart];
}

export function addArrows(sheet: Sheet, arrows: readonly Arrow[]): void {
  for (const [index, { message, path, isCurrent, isFailed }] of arrows.entries()) {
    const ink = isFailed ? 'bad' : isCurrent ? 'lit' : 'store';
    const width = isCurrent ? 2.3 : 1.6;
    const length = lengthOf(path);
    sheet.add('arrows', { key: `arrow ${index}`, role: 'line' }, (pen) =>
      pen.group({ data: ['span', String(message.span)], hover: message.labels[0] ?? '' }, () => {
        pen.solids.push(...boxesAlong(path, 1));
        const halo = ink === 'store' ? undefined : (`${ink}Halo` as const);
        if (isCurrent && halo) {
          pen.raw('<g opacity=".13">');
          paintArrow(pen, pieceOf(path, 2, length - 4), { ink: halo, width: width + 4, head: 0 });
          pen.raw('</g>');
        }
        const head = isCurrent && length > 14 ? 7.5 : 5.5;
        paintArrow(pen, path, { ink, width, head, line: message.kind === 'watch' ? 'dashed' : 'solid' });
        const end = pieceOf(path, 0, length - 18).at(-1);
        if (isFailed && isCurrent && end && length > 30) paintSign(pen, 'cross', end, 'bad', 6);
      }),
    );
  }
}

/** A step that names the same agent on several nodes has folded their watch events into one message. */
function withRepeats(message: Message, { actors }: FlowStep): readonly Message[] {
  const { kind, to } = message;
  const others =
    kind === 'watch' ? actors.filter(({ part, machine }) => part === to.part && machine !== to.machine) : [];
  return [message, ...others.map((other) => ({ ...message, to: other }))];
}

/** A parallel way for what the API server sends, so that both directions can be seen. */
function beside({ path, message }: Arrow): Path {
  const [first = at(0, 0), last = first] = [path[0], path.at(-1)];
  if (first.y === last.y) return path.map(({ x, y }) => at(x, y + 9));
  if (path.length > 4) return path;
  const across = isDecider(message.to.part) ? 12 : 8;
  const down = 4.5 * Math.sign((last.x - first.x) * (last.y - first.y));
  // The way to a pod without a known node ends sideways.
  const end = path.at(-2)?.y === last.y ? at(last.x, last.y + down) : at(last.x - across, last.y);
  return [...path.slice(0, -1).map((point) => at(point.x - across, point === first ? point.y : point.y + down)), end];
}
