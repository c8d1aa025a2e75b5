// Paints the API server with its four gates.
import type { Gate } from '../flow-types.ts';
import type { Point } from '../layout-types.ts';
import { paintArrow } from '../paint/marks.ts';
import type { Pen } from '../paint/pen.ts';
import { GATES } from '../part-table.ts';
import { at, walk } from './area.ts';
import {
  type Appearance,
  addComponent,
  BAD,
  paintBody,
  paintSign,
  paintWords,
  STRONG,
  type TextLook,
} from './component-box.ts';
import { hasGateRow } from './floor-plan.ts';
import { MARKS_WIDTH } from './instance-marks.ts';
import type { Sheet } from './sheet.ts';
import { roomForNumbers } from './step-numbers.ts';

export function addApiServer(sheet: Sheet): void {
  const { hub: box } = sheet.plan;
  const { api } = sheet.cluster;
  addComponent(sheet, { kind: 'api', process: api, box, news: api.summary }, (pen, look) => {
    const y = box.y + (hasGateRow(box) ? 18 : 13);
    paintBody(pen, box, 11, look);
    look.paintIcon(at(box.x + 19, y), hasGateRow(box) ? 25 : 19);
    const x = box.x + 44 + pen.text([{ text: 'API server', size: 14, ...look.name }], box.x + 36, y);
    const room = box.right - x - 8 - roomForNumbers(sheet) - (api.instances.length > 1 ? MARKS_WIDTH : 0);
    paintWords(pen, look, at(x, y + 1), room);
    paintGates(sheet, pen, look);
  });
}

export function gateX(sheet: Sheet, name: Gate['name']): number {
  return gateRow(sheet).middles[GATES.indexOf(name)] ?? 0;
}

function gateRow({ plan: { hub }, scene: { measure } }: Sheet) {
  const isLarge = hasGateRow(hub);
  const widths = GATES.map((name) => measure(name, 11, isLarge ? 'strong' : 'regular'));
  const total = widths.reduce((sum, width) => sum + width);
  // Gates are evenly spaced if their names allow it.
  const weight = isLarge ? Math.min(1, Math.max(0, (4 * total) / hub.width - 2.4)) : 1;
  const gap = (hub.width - 12 - total * weight) / 4;
  const middles = widths.map((own, index) =>
    widths.slice(0, index).reduce((x, width) => x + width * weight + gap, hub.x + 6 + (own * weight + gap) / 2),
  );
  return { widths, middles, gap };
}

function paintGates(sheet: Sheet, pen: Pen, { strength }: Appearance): void {
  const { current, steps, plan } = sheet;
  const { hub, axisY } = plan;
  // The ticks stay while etcd stores what has passed.
  const gates = current?.gates ?? (current?.actors[0].part === 'etcd' ? steps.at(-2)?.gates : undefined);
  const resultOf = (name: Gate['name']): Gate['result'] =>
    gates?.find((gate) => gate.name === name)?.result ?? 'not reached';
  const isFaint = strength === 'faint' || (sheet.scene.taught !== undefined && current === undefined);
  const isLarge = hasGateRow(hub);
  const { widths, middles, gap } = gateRow(sheet);
  if (isLarge) {
    const ink = isFaint
      ? 'faintLine'
      : strength === 'calm' || current?.gates
        ? 'storeLow'
        : current
          ? 'store'
          : 'storeLine';
    paintArrow(pen, walk(hub.x + 2, axisY, { x: hub.right - 2 }), { ink, width: 1.4, head: 0 });
    const reached = middles[GATES.findLastIndex((name) => resultOf(name) !== 'not reached')];
    if (current?.gates && reached)
      paintArrow(pen, walk(hub.x + 1, axisY, { x: reached }), { ink: 'lit', width: 2.4, head: 0 });
  }
  for (const [index, name] of GATES.entries()) {
    const [x = 0, width = 0, result] = [middles[index], widths[index], resultOf(name)];
    const isNamed = gap >= (isLarge ? 2 : 14);
    const centre = isLarge ? at(x, axisY) : at(isNamed ? x - width / 2 - 1 : x, hub.bottom - 12);
    const usual: TextLook =
      isLarge && current?.gates && result === 'passed' ? STRONG : { ink: isFaint ? 'job' : 'text' };
    pen.group({ hover: gates ? `${name}: ${result}` : name }, () => {
      if (isLarge)
        pen.disc(centre, 9, { fill: 'paper', stroke: isFaint ? 'quiet' : strength === 'calm' ? 'storeRim' : 'store' });
      pen.icon(name, centre, isFaint ? 'edge' : 'store', { size: 11.5, width: 1.8 });
      pen.group(current?.gates ? { className: `kl-gate kl-gate${index}` } : {}, () =>
        paintResult(pen, result, centre, isLarge ? 9.5 : 6),
      );
      const look = result === 'refused' ? BAD : usual;
      if (isNamed)
        pen.text([{ text: name, size: 11, ...look }], isLarge ? x : x + 7, isLarge ? axisY + 18 : centre.y, 'middle');
    });
  }
}

function paintResult(pen: Pen, result: Gate['result'], centre: Point, radius: number): void {
  if (result !== 'not reached')
    paintSign(pen, result === 'passed' ? 'tick' : 'cross', centre, result === 'passed' ? 'ok' : 'bad', radius);
}
