// The frame of a machine, with its name and state.
import type { Point } from '../layout-types.ts';
import { boxAt } from '../paint/geometry.ts';
import type { Ink } from '../paint/inks.ts';
import { longestThatFits } from '../paint/marks.ts';
import { type Pen, placeOf, type Style } from '../paint/pen.ts';
import { widthOf } from '../paint/words.ts';
import type { ShownMachine, Status } from './architecture-types.ts';
import { type Area, at } from './area.ts';
import { BAD, JOB, nameThatFits, STRONG, type TextLook, WARNING } from './component-box.ts';
import type { Sheet } from './sheet.ts';

export const STATUS_LOOKS: Readonly<Record<Status['tone'], TextLook>> = {
  ok: JOB,
  warn: WARNING,
  bad: BAD,
  absent: JOB,
  good: { ink: 'okText', face: 'strong' },
  chosen: { ink: 'litText', face: 'strong' },
};

/** The fill of a machine that is off. */
export const HATCH =
  '<defs><pattern id="ka-hatch" width="8" height="8" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect class="kf-badHalo" width="3" height="8" opacity=".1"/></pattern></defs>';

/** `control-plane-2`, `cp-2`, `2`. The nodes of minikube and kind first lose the name of their cluster. */
export function machineNames(name: string): readonly string[] {
  const short = /-((?:control-plane|worker|m\d)\d*)$/.exec(name)?.slice(1) ?? [];
  return [name, ...short, (short[0] ?? name).replace('control-plane', 'cp'), ...(/\d+$/.exec(name) ?? [])];
}

export function podCount(count: number): string {
  return count === 1 ? '1 pod' : `${count} pods`;
}

export function machineFacts(sheet: Sheet, machine: ShownMachine) {
  const { name, isNode, pods } = machine;
  const shown = pods.filter(({ isHidden }) => !isHidden);
  const failing = shown.filter(({ tile }) => tile.state === 'failing').length;
  const facts = [
    statusOf(sheet, machine).status[0],
    shown.length > 0 && podCount(shown.length),
    failing > 0 && `${failing} failing`,
  ];
  const label = [`${isNode ? 'Node' : 'Machine'} ${name}`, ...facts, machine.kubelet.version?.names[0]]
    .filter(Boolean)
    .join(', ');
  return { role: 'card', label, object: isNode ? `nodes/${name}` : undefined } as const;
}

/**
 * In the scheduler's step, the score replaces the state. While a pod finds no room, what is free replaces a good state.
 */
export function statusOf({ current, subject }: Sheet, machine: ShownMachine): Status {
  if (subject) return withOwnState(machine, subject.noteOf(machine) ?? countOfPods(machine));
  const result = current?.scores?.find(({ node }) => node === machine.name);
  if (result === undefined && machine.tone === 'ok')
    return { tone: 'ok', status: [...machine.free, ...machine.status] };
  if (result === undefined || machine.tone === 'bad') return machine;
  const { score, isChosen } = result;
  const status =
    score !== undefined ? [`score ${score}`, `${score}`] : isChosen ? ['chosen'] : ['filtered out', 'unfit'];
  return { status, tone: isChosen ? 'chosen' : 'absent' };
}

function countOfPods({ pods }: ShownMachine): Status {
  return { tone: 'absent', status: [podCount(pods.filter(({ isHidden }) => !isHidden).length)] };
}

/**
 * The note of a subject never hides that a node is broken. A warning gives way only to a note that has a colour of its
 * own.
 */
function withOwnState(machine: ShownMachine, note: Status): Status {
  const { tone, status } = machine;
  if (tone === 'absent') return machine;
  if (tone === 'ok' || (tone !== 'bad' && note.tone !== 'absent')) return note;
  return { tone, status: [...note.status.slice(0, 1).map((words) => `${status[0]}, ${words}`), ...status] };
}

export function frameStyle(sheet: Sheet, machine: ShownMachine, fill: Ink): Style {
  if (machine.outage === 'off') return { fill: 'paper', stroke: 'bad', width: 1.5, dashes: '5 4' };
  if (statusOf(sheet, machine).tone === 'chosen') return { fill, stroke: 'litActive', width: 1.8 };
  if (machine.tone === 'absent' && sheet.cluster.construction) return { fill, stroke: 'runRim' };
  if (machine.tone === 'absent') return { fill: 'frame', stroke: 'quiet', dashes: '4 4' };
  return machine.tone === 'ok' ? { fill, stroke: 'runRim' } : { fill, stroke: machine.tone, width: 1.3 };
}

export function paintFrame(sheet: Sheet, pen: Pen, machine: ShownMachine, frame: Area, fill: Ink): void {
  pen.rect(frame, 11, frameStyle(sheet, machine, fill));
  if (machine.outage === 'off') pen.raw(`<rect ${placeOf(frame)} rx="11" fill="url(#ka-hatch)"/>`);
}

/**
 * The name at the left and the state at the right. The name leaves room for the shortest wording of the state, or for
 * the dot of a good one.
 */
export function paintHeader(pen: Pen, names: readonly string[], status: Status, line: Area): void {
  pen.solids.push(boxAt(line.x, line.midY - 6, line.width, 12));
  const least =
    status.tone === 'ok'
      ? 0
      : widthOf(pen.measure, [{ text: status.status.at(-1) ?? '', size: 11, ...STATUS_LOOKS[status.tone] }]);
  const room = Math.max(Math.min(62, line.width), line.width - least - 16);
  const used = pen.text(nameThatFits(pen, names, room, { ...STRONG, size: 12 }), line.x, line.midY);
  paintStatus(pen, status, at(line.right, line.midY), line.width - used - 4);
}

export function paintStatus(pen: Pen, { status, tone }: Status, end: Point, room: number): void {
  const width = pen.text(
    longestThatFits(pen.measure, status, room - (tone === 'ok' ? 10 : 0), STATUS_LOOKS[tone]),
    end.x,
    end.y,
    'end',
  );
  if (tone === 'ok' && room >= 10) pen.disc(at(end.x - width - 7, end.y), 3, { fill: 'ok' });
}
