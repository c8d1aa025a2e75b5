// Paints the inside of a pod at one moment. Pure: the view, Save Picture and the CLI get the same picture.
import { at } from '../../architecture/area.ts';
import { paintBody, paintSign } from '../kit/shapes.ts';
import type { Painted, Room } from '../painted-types.ts';
import type { PodBox } from '../pod-types.ts';
import { causeLook, LINE_HEIGHT } from './container-rows.ts';
import { paintColumns } from './paint-columns.ts';
import { paintNetwork } from './paint-network.ts';
import { paintOutside } from './paint-outside.ts';
import { paintVolumes } from './paint-volumes.ts';
import { paintPodFrame } from './pod-frame.ts';
import { type PodPlan, planPod } from './pod-plan.ts';
import { podLines } from './pod-text.ts';

export function paintPod(pod: PodBox, room: Room): Painted {
  const plan = planPod(pod, room);
  const { canvas, frame } = plan;
  paintPodFrame(canvas, pod, frame, plan.density.head);
  paintBanner(plan);
  paintColumns(plan);
  paintVolumes(plan);
  paintNetwork(plan);
  paintOutside(plan);
  return canvas.finish({ lines: podLines(pod), height: Math.max(canvas.height, frame.bottom + 3) });
}

function paintBanner({ canvas, pod, banner }: PodPlan): void {
  if (banner === undefined) return;
  const { box, text, lines } = banner;
  const tone = pod.verdict === 'broken' && pod.state !== 'waiting' ? 'bad' : 'warn';
  const top = box.midY - ((lines.length - 1) * LINE_HEIGHT) / 2;
  canvas.part({ id: 'problem', label: text, box }, () => {
    paintBody(canvas, box, tone, 'soft', 7);
    paintSign(canvas, at(box.x + 13, top), tone);
    for (const [index, line] of lines.entries())
      canvas.text(line, box.x + 24, top + index * LINE_HEIGHT, box.width - 28, causeLook(tone));
  });
}
