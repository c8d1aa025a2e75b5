// The frame of a pod with its head, and the fold of its containers. The Linux side has the same.
import { counted } from '../../../base/text/phrases.ts';
import { type Area, areaAt, at } from '../../architecture/area.ts';
import { paintTile, tileGradients } from '../../legend/pod-tile.ts';
import { withShortNames } from '../../legend/short-names.ts';
import { type Canvas, inFull, NAME, type TextLook, toned, wordingsOf } from '../kit/canvas.ts';
import { paintBody, paintSign } from '../kit/shapes.ts';
import type { PodBox, PodContainer } from '../pod-types.ts';
import type { Folded } from './folding.ts';
import { podLabel } from './pod-text.ts';
import { containerStatus, podStatus, type State } from './states.ts';

const GRADIENT_PREFIX = 'ki';

export function paintPodFrame(canvas: Canvas, pod: PodBox, frame: Area, headHeight: number): void {
  const { pen } = canvas;
  const hue = pod.look?.colour ?? 0;
  const { words, tone } = podStatus(pod);
  const isGone = pod.life === 'deleted';
  pen.raw(tileGradients([hue], GRADIENT_PREFIX));
  pen.rect(frame, 14, {
    fill: isGone ? 'paper' : `face${hue}`,
    stroke: isGone ? 'edge' : `line${hue}`,
    width: 1.6,
    dashes: isGone ? '6 4' : undefined,
  });
  const head = areaAt(frame.x + 5, frame.y + 2, frame.width - 12, headHeight - 3);
  canvas.part({ id: 'pod', label: podLabel(pod), box: head, place: { object: pod.manifest, path: [] } }, () => {
    paintTile(
      pen,
      at(head.x + 5, head.midY - 11),
      { look: pod.look, state: isGone ? 'none' : pod.state, isAssumed: tone === 'assumed' },
      GRADIENT_PREFIX,
    );
    const names = [pod.title, withShortNames(pod.title), pod.name];
    // With a problem, the part at fault has the bold text.
    const statusLook: TextLook = { ...toned(tone), ...(pod.problem && { face: 'regular' }) };
    const x = head.x + 35;
    const width = head.right - x;
    const look = { ...NAME, cut: 'name' } as const;
    if (
      headHeight >= 38 &&
      (frame.width < 340 || canvas.widthOf(names[1], NAME) + canvas.widthOf(words, toned(tone)) + 8 > width)
    ) {
      canvas.text(names, x, head.midY - 7, width, look);
      canvas.text(words, x, head.midY + 8, width, statusLook);
    } else {
      const hasRoom = canvas.widthOf(names, NAME) + canvas.widthOf(words, toned(tone)) + 8 <= width;
      const used =
        8 +
        canvas.text(
          hasRoom ? names : names.slice(1),
          x,
          head.midY,
          Math.max(56, width - 8 - canvas.widthOf(wordingsOf(words).at(-1), toned(tone))),
          look,
        );
      canvas.text(words, x + used, head.midY, width - used, statusLook);
    }
  });
}

/** A fold takes the tone of the worst thing in it. */
export function worstTone(states: readonly (State | undefined)[]): 'bad' | 'warn' | undefined {
  return (['bad', 'warn'] as const).find((tone) => states.some((state) => state?.tone === tone));
}

export function paintContainerFold(
  canvas: Canvas,
  pod: PodBox,
  { hidden, next }: Folded<PodContainer>,
  box: Area,
): void {
  if (hidden.length === 0) return;
  const states = hidden.map((container) => containerStatus(pod, container));
  const tone = worstTone(states);
  const label = `${counted(hidden.length, 'more container')}: ${hidden.map(({ name }, index) => `${name} (${inFull(states[index]?.words)})`).join(', ')}`;
  canvas.part({ id: 'containers', label, box, action: next }, () => {
    paintBody(canvas, box, tone ?? 'run');
    canvas.text(`+${hidden.length}`, box.midX, box.y + 14, box.width - 2, {
      ...(tone ? toned(tone) : { ink: 'link' }),
      anchor: 'middle',
    });
    for (const [index, state] of states.entries()) {
      const y = box.y + 33 + 16 * index;
      if (y + 8 < box.bottom) paintSign(canvas, at(box.midX, y), state.tone);
    }
  });
}
