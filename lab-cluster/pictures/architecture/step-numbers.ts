// Puts the number of each step beside the component that acted. Each component has its own slots, so numbers never
// collide.
import type { Actor, FlowStep } from '../flow-types.ts';
import { listsBy } from '../layout/lists.ts';
import type { Point } from '../layout-types.ts';
import { around, pair } from '../paint/geometry.ts';
import { paintNumber } from '../paint/marks.ts';
import { sentenceText } from '../sequence/texts.ts';
import { at } from './area.ts';
import { hasGateRow } from './floor-plan.ts';
import { spokeOf } from './routes.ts';
import { isGuest, type Sheet } from './sheet.ts';
import { stepState } from '../legend/states.ts';

const INKS = { failing: 'bad', waiting: 'warn', done: 'lit' } as const;

const PITCH = 21;
const MAX_IN_API_SERVER = 3;

/** The width that the API server keeps free. */
export function roomForNumbers({ scene, current }: Sheet): number {
  const count = current ? (scene.flow?.steps.filter(({ actors }) => actors[0].part === 'api').length ?? 0) : 0;
  return PITCH * Math.min(MAX_IN_API_SERVER, count);
}

/** If a component has more steps than slots, the oldest lie in a pile under the first slot. */
export function addNumbers(sheet: Sheet): void {
  const placed = sheet.steps.map((step) => ({ step, slots: slotsOfStep(sheet, step) }));
  const groups = [...listsBy(placed, ({ slots }) => slots.map(pair).join()).values()];
  const discs = groups.flatMap((group) => {
    const hidden = Math.max(0, group.length - (group[0]?.slots.length ?? 0));
    const shown = group.slice(hidden);
    const slots = (group[0]?.slots ?? []).slice(0, shown.length).sort((a, b) => a.x - b.x);
    return shown.map(({ step }, index) => ({
      step,
      centre: slots[index] as Point,
      pile: index === 0 ? group.slice(0, hidden) : [],
    }));
  });
  for (const { step, centre, pile } of discs.sort((a, b) => a.step.number - b.step.number)) {
    const sentence = `${sentenceText(step.sentence)} ${step.caveat ?? ''}`.trim();
    const earlier =
      pile.length === 0 ? '' : ` Earlier here: ${pile.map((each) => `step ${each.step.number}`).join(', ')}.`;
    const box = around(centre, 9);
    const ink = INKS[stepState(step) ?? 'done'];
    const label = sentence === '' ? `Step ${step.number}` : `Step ${step.number}: ${sentence}${earlier}`;
    sheet.add('marks', { key: `step ${step.number}`, role: 'button', box, label }, (pen) =>
      pen.group({ data: ['step', String(step.number)] }, () => {
        pen.solids.push(box);
        if (pile.length > 0) pen.disc(at(centre.x - 3.5, centre.y), 9, { fill: 'paper', stroke: ink });
        paintNumber(pen, step.number, centre, { ink, state: step === sheet.current ? 'now' : 'done' });
      }),
    );
  }
}

/** An actor that has no place, such as the kubelet of a deleted node, has its number on the trunk. */
function slotsOfStep(sheet: Sheet, { actors, number }: FlowStep): readonly Point[] {
  const wished = sheet.numberPlaces.get(number);
  if (wished) return [wished];
  for (const actor of actors) {
    const slots = actor.part === actors[0].part ? slotsOf(sheet, actor) : [];
    if (slots.length > 0) return slots;
  }
  return [at(sheet.plan.row.x + 2, sheet.plan.trunkY + 2)];
}

function slotsOf(sheet: Sheet, actor: Actor): readonly Point[] {
  const { you, kubectl, hub, axisY, client, balancer, isSplit, hasTraffic } = sheet.plan;
  const plane = sheet.planeOf(actor);
  const { api, etcd } = plane;
  const bothSides = (x: number, y: number): readonly Point[] => [at(x, y - 16), at(x, y + 16)];
  switch (actor.part) {
    case 'you':
      return [at(you.midX + 27, you.y + 15)];
    case 'kubectl':
      return [-16, 23].map((by) => at((kubectl.right + hub.x) / 2, axisY + by));
    case 'api':
      return run(
        api.right - 16,
        api.right - 16 - PITCH * (MAX_IN_API_SERVER - 1),
        isSplit ? api.bottom - 14 : api.y + (hasGateRow(api) ? 16 : 13),
        -1,
      );
    case 'etcd':
      if (isSplit && sheet.cluster.isEtcdExternal) return run(etcd.midX + 18, etcd.right, etcd.bottom + 11);
      return bothSides((api.right + etcd.x) / 2, isSplit ? api.midY : axisY);
    case 'controllers':
    case 'scheduler':
    case 'cloud': {
      const box = plane[actor.part];
      if (box === undefined) return [];
      const [x, y] = [spokeOf(box, api)[0]?.x ?? 0, (box.bottom + api.y) / 2];
      return [...run(x + 16, box.right - 7, y), ...run(x - 28, box.x + (actor.part === 'scheduler' ? 48 : 2), y, -1)];
    }
    case 'client':
      return hasTraffic ? run(client.right + 17, balancer.x - 16, client.midY) : [];
    case 'balancer':
      return hasTraffic ? run(balancer.right + 18, balancer.right + 62, balancer.midY) : [];
    default:
      return nodeSlots(sheet, actor);
  }
}

/** The numbers stand above the node. */
function nodeSlots(sheet: Sheet, actor: Actor): readonly Point[] {
  const { fold, row, isTall, trunkY } = sheet.plan;
  const { guest } = sheet;
  if (guest && isGuest(actor)) return [at(guest.x + 10, guest.midY)];
  const machine = sheet.machineOf(actor);
  const frame = sheet.nodeOf(machine)?.frame ?? (sheet.cellOf(machine) && fold);
  if (frame === undefined) return [];
  return run(frame.x + 41, Math.min(frame.right - 8, (guest?.x ?? Infinity) - 14), isTall ? row.y - 12 : trunkY + 1);
}

function run(from: number, to: number, y: number, direction = 1): readonly Point[] {
  const length = Math.floor(((to - from) * direction) / PITCH + 1.001);
  return Array.from({ length }, (_, index) => at(from + index * direction * PITCH, y));
}
