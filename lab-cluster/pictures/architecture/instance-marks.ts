// One small mark for each instance of a component, or member of etcd, where one box stands for all of them.
import type { Point } from '../layout-types.ts';
import { around, pair } from '../paint/geometry.ts';
import type { Role } from '../paint/inks.ts';
import type { Pen } from '../paint/pen.ts';
import type { Process } from './architecture-types.ts';
import { type Area, at } from './area.ts';
import { paintSelection, paintSign } from './component-box.ts';
import type { Sheet } from './sheet.ts';

export const MARKS_WIDTH = 38;

export function addInstanceMarks(sheet: Sheet, instances: readonly Process[], role: Role, room: Area): void {
  if (instances.length < 2) return;
  const pitch = Math.min(13, room.width / instances.length);
  for (const [index, instance] of instances.entries()) {
    const centre = at(room.midX + (index - (instances.length - 1) / 2) * pitch, room.midY);
    const box = around(centre, 4.5);
    const { key } = instance;
    sheet.add(
      'marks',
      { key: `instance ${key}`, role: 'card', box, label: instanceLabel(instance), component: key },
      (pen) => {
        pen.solids.push(box);
        paintInstanceMark(pen, instance, role, centre);
        if (key === sheet.scene.selected || key === sheet.actingAs('etcd')?.name) paintSelection(pen, box, 4.5);
      },
    );
  }
}

export function instanceLabel({ key, trouble, standing, state, detail }: Process): string {
  return `${key}: ${[trouble, detail || standing || state].filter(Boolean).join('; ')}`;
}

/** Filled: it leads or answers. Ring: it follows. Dashed: a candidate, or not ready. Diamond: a learner. */
export function paintInstanceMark(pen: Pen, { state, trouble, standing }: Process, role: Role, centre: Point): void {
  if (state === 'down') return paintSign(pen, 'cross', centre, 'bad', 5.5);
  if (trouble !== '') return paintSign(pen, trouble === 'paused' ? 'pause' : 'bolt', centre, 'warn', 5.5);
  if (standing === 'learner')
    return pen.path(`M${pair(centre)}m0-5 5 5-5 5-5-5z`, { fill: 'paper', stroke: role, width: 1.3 });
  const isUnsure = standing === 'candidate' || standing === 'not ready' || state === 'absent';
  const fill = standing === 'leader' || standing === 'ready' ? role : 'paper';
  pen.disc(centre, 3.8, { fill, stroke: isUnsure ? 'warn' : role, width: 1.3, dashes: isUnsure ? '2 2' : undefined });
}
