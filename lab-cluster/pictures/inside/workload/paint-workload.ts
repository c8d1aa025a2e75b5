// Chooses the painter for the body of a workload.
import { tileGradients } from '../../legend/pod-tile.ts';
import { Canvas } from '../kit/canvas.ts';
import type { Painted, Room } from '../painted-types.ts';
import { paintAutoscaler } from './paint-autoscaler.ts';
import { paintColumns } from './paint-columns.ts';
import { paintJob } from './paint-job.ts';
import { paintSets } from './paint-sets.ts';
import { GRADIENTS } from './pieces.ts';
import type { WorkloadBox } from './workload-types.ts';

export function paintWorkload(box: WorkloadBox, room: Room): Painted {
  const canvas = new Canvas(room, { width: 680, height: 350 });
  const { body, look } = box;
  canvas.pen.raw(tileGradients(look ? [look.colour] : [], GRADIENTS));
  if (body.form === 'sets') paintSets(canvas, box, body);
  else if (body.form === 'columns') paintColumns(canvas, box, body);
  else if (body.form === 'job') paintJob(canvas, box, body);
  else paintAutoscaler(canvas, box, body);
  return canvas.finish();
}
