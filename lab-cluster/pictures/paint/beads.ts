// The beads on calls with real traffic. They are dashes of length 0 in one group, so one animation on one layer moves
// them all.
import { listsBy } from '../layout/lists.ts';
import { isCall } from '../line-key.ts';
import { lengthOf, pieceOf, rounded } from './geometry.ts';
import { failsAlways, type ShownLine } from './lines.ts';
import { Pen } from './pen.ts';
import type { Part } from './scene.ts';
import type { Situation } from './situation.ts';
import { BEAD_PERIOD } from './styles.ts';

export function beadParts(situation: Situation, lines: readonly ShownLine[]): readonly Part[] {
  const { traffic, layout, isSaved } = situation;
  if (traffic === undefined || layout.level === 'names' || isSaved) return [];
  const busy = lines.filter(({ line, isBroken, isGrey }) => {
    return isCall(line) && (traffic[line.key]?.total ?? 0) > 0 && !isBroken && !isGrey && !failsAlways(situation, line);
  });
  if (busy.length === 0) return [];
  const pen = new Pen(situation.measure);
  pen.group({ className: 'kl-beads' }, () => {
    // Dashes begin anew with each piece of a path, so the beads of one caller coincide on its trunk.
    for (const alike of listsBy(
      busy,
      ({ line, ink }) => `${ink} ${spacingOf(traffic[line.key]?.perSecond)}`,
    ).values()) {
      const steps = alike.map(({ trunk }) => rounded(pieceOf(trunk, 0, lengthOf(trunk) - 7)));
      pen.path(steps.join(''), {
        stroke: alike[0]?.ink,
        width: 5.5,
        dashes: `0 ${spacingOf(traffic[alike[0]?.line.key ?? '']?.perSecond)}`,
      });
    }
  });
  return [pen.part({ key: 'beads', role: 'decoration' })];
}

function spacingOf(perSecond = 0): number {
  return BEAD_PERIOD / (perSecond >= 15 ? 3 : perSecond >= 3 ? 2 : 1);
}
