// Paints the volumes of a pod as bars under its containers. A dot is a mount.
import { counted, listed } from '../../../base/text/phrases.ts';
import { areaAt, at } from '../../architecture/area.ts';
import { pair, short } from '../../paint/geometry.ts';
import { MUTED, STRONG, toned, wordingsOf } from '../kit/canvas.ts';
import { paintBody } from '../kit/shapes.ts';
import { isTrouble, shadesOf } from '../../legend/tones.ts';
import type { PodMount, PodVolume } from '../pod-types.ts';
import { worstTone } from './pod-frame.ts';
import type { PodPlan, Shelf } from './pod-plan.ts';
import { mountLabel, volumeLabel } from './pod-text.ts';
import { fieldAt, volumeState } from './states.ts';

const DOT = 13;

export function paintVolumes(plan: PodPlan): void {
  const { canvas, pod } = plan;
  const { shelves, hidden, fold, next } = plan.volumes;
  for (const { container, box } of plan.columns) {
    const last = shelves.findLast(({ entry }) => entry.mounts.some((mount) => mount.container === container.name));
    if (last)
      canvas.pen.path(`M${pair(at(box.x + DOT, box.bottom))}V${short(last.box.y)}`, {
        stroke: container.state === 'running' ? 'store' : 'edge',
        width: 1.5,
      });
  }
  for (const shelf of shelves) paintVolume(plan, shelf);
  if (hidden.length === 0) return;
  const states = hidden.map((volume) => volumeState(pod, volume));
  const tone = worstTone(states);
  const troubled = states.filter((state) => isTrouble(state?.tone)).length;
  const count = `+${counted(hidden.length, 'volume')}${troubled > 0 ? ` (${troubled} failing or stale)` : ''}`;
  const named = (most: number): string =>
    `${count}: ${listed(
      hidden.map(({ name }) => name),
      most,
    )}`;
  canvas.part({ id: 'volumes', label: named(20), box: fold, action: next }, () =>
    canvas.text(
      [named(4), named(3), named(2), count],
      fold.x + 8,
      fold.midY + 1,
      fold.width - 16,
      tone ? toned(tone) : { ink: 'link' },
    ),
  );
}

function paintVolume({ canvas, pod, columns }: PodPlan, { id, entry: volume, box: whole }: Shelf<PodVolume>): void {
  const dots = columns.flatMap(({ container, box }) => {
    const own = volume.mounts.filter((mount) => mount.container === container.name);
    const mount = own.find(({ file }) => file?.freshness === 'stale') ?? own.find(({ file }) => file) ?? own[0];
    return mount
      ? { mount, words: mountWords(mount, own.length - 1), x: box.x, isLive: container.state === 'running' }
      : [];
  });
  const left = Math.min(dots[0]?.x ?? whole.x, whole.right - 150);
  const box = areaAt(left, whole.y, whole.right - left, whole.height);
  const state = volumeState(pod, volume);
  const tone = isTrouble(state?.tone) ? state.tone : 'store';
  const users = [...new Set(volume.mounts.map(({ container }) => container))];
  const last = dots.at(-1) ?? {
    x: box.x - 14,
    words: `${volume.name}: ${users.length > 0 ? `mounted in ${listed(users)}` : 'not mounted'}`,
  };
  let end = box.right - 6;
  canvas.part({ id, label: volumeLabel(pod, volume), box, place: fieldAt(pod, volume.path) }, () => {
    paintBody(canvas, box, tone, 'plain', 6);
    const free = end - last.x - 28 - canvas.widthOf(last.words, STRONG);
    if (state) {
      const width = Math.min(end - last.x - 24, Math.max(free, canvas.widthOf(wordingsOf(state.words).at(-1), STRONG)));
      end -= 4 + canvas.text(state.words, end, box.midY, width, { ...toned(state.tone), anchor: 'end' });
    } else if (free > 14) {
      const kinds =
        volume.type === 'emptyDir'
          ? ['emptyDir: ends with the pod', 'emptyDir']
          : volume.sources.length > 0
            ? [`volume ${volume.name}`, 'volume']
            : volume.type;
      end -= 18 + canvas.text(kinds, end, box.midY, free - 18, { ...MUTED, anchor: 'end', cut: 'all' });
      canvas.pen.icon('folder', at(end + 8, box.midY), 'store', { size: 13, width: 1.4 });
    }
    if (dots.length === 0) canvas.text(last.words, box.x + 8, box.midY, end - box.x - 8, MUTED);
  });
  for (const [index, { mount, words, x, isLive }] of dots.entries()) {
    const look = { ...(isLive ? STRONG : MUTED), cut: 'middle' } as const;
    const isRepeated = dots[index - 1]?.words[0] === words[0];
    const text = canvas.fit(
      isRepeated ? [...words, '(same path)', '(same)'] : words,
      (dots[index + 1]?.x ?? end - 2) - x - 21,
      look,
    );
    const area = areaAt(x + 5, box.y, 18 + canvas.widthOf(text, look), box.height);
    canvas.part(
      {
        id: `${id}/mount/${mount.container}`,
        label: `Volume ${volume.name}: ${mountLabel(mount)}`,
        box: area,
        place: fieldAt(pod, mount.path),
      },
      () => {
        const { line } = shadesOf(tone);
        canvas.pen.path(`M${pair(at(x + DOT, box.y))}V${short(box.midY)}`, { stroke: line, width: 1.5 });
        canvas.pen.disc(at(x + DOT, box.midY), 3.5, { fill: isLive ? line : 'paper', stroke: line });
        canvas.text(text, x + 21, box.midY, area.width, look);
      },
    );
  }
}

function mountWords({ mountPath, file, subPath }: PodMount, others: number): readonly string[] {
  const more = others > 0 ? ` +${others}` : '';
  if (file === undefined) return [mountPath + more];
  const path = subPath === undefined ? `${mountPath.replace(/\/$/, '')}/${file.name}` : mountPath;
  return [...(file.value === undefined ? [] : [`${path}: ${file.value}`, `${file.name}: ${file.value}`]), path].map(
    (text) => text + more,
  );
}
