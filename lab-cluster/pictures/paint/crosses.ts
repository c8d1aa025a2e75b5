// The red crosses: where each problem has one, and how it looks.
import { upperFirst } from '../../base/text/phrases.ts';
import type { Problem } from '../diagram-types.ts';
import { overlaps } from '../layout/boxes.ts';
import { listsBy } from '../layout/lists.ts';
import type { Point } from '../layout-types.ts';
import { paintStateMark } from '../legend/state-marks.ts';
import { around, centreOf, pair, type Path } from './geometry.ts';
import type { ShownLine } from './lines.ts';
import { Pen } from './pen.ts';
import type { Part } from './scene.ts';
import { problemState, type Situation } from './situation.ts';

export interface Cross {
  readonly problem: Problem;
  readonly at: Point;
  readonly radius: number;
  /** The broken line, if the cross sits on one. */
  readonly line?: Path | undefined;
}

/** A problem of a folded namespace, or outside the focus, has none. */
export function crossesOf(situation: Situation, lines: readonly ShownLine[]): readonly Cross[] {
  const broken = new Map(lines.filter(({ isBroken }) => isBroken).map((shown) => [shown.line.key, shown]));
  return situation.problems.flatMap((problem): readonly Cross[] => {
    const shown = broken.get(problem.line ?? '');
    const line = situation.lines.get(problem.line ?? '');
    if (shown && line) {
      const isTight = [line.from, line.to].some((key) => {
        const card = situation.placed.get(key);
        return card !== undefined && overlaps(card, around(shown.breakAt, 11));
      });
      return [
        {
          problem,
          at: shown.breakAt,
          radius: isTight || situation.layout.level === 'names' ? 8 : 10,
          line: shown.route.points,
        },
      ];
    }
    const card = [problem.card, problem.object, line?.from, line?.to].flatMap(
      (key) => situation.placed.get(key ?? '') ?? [],
    )[0];
    if (card === undefined) return [];
    const inset = card.form === 'pill' ? Math.round(card.height / 9) : -1;
    return [
      {
        problem,
        at: card.form === 'small-pill' ? centreOf(card) : { x: card.x + inset, y: card.y + Math.max(-1, inset - 4) },
        radius: 8,
      },
    ];
  });
}

/** Problems at the same place share a cross. */
export function crossParts(situation: Situation, crosses: readonly Cross[]): readonly Part[] {
  return [...listsBy(crosses, ({ at }) => pair(at)).values()].flatMap((together) => {
    const [first] = together;
    if (first === undefined) return [];
    const { problem, at, radius } = first;
    const pen = new Pen(situation.measure);
    const state = problemState(situation, problem);
    pen.group(
      { hover: together.map((cross) => cross.problem.sentence).join('\n'), data: ['problem', problem.key] },
      () => {
        pen.hitArea(around(at, radius));
        if (problem.isPlanned) return paintPlannedCross(pen, at, radius);
        if (state === 'failing')
          pen.rect(around(at, radius + (radius > 8 ? 6 : 3)), 16, { fill: 'badHalo', opacity: 0.25 });
        if (radius > 8) pen.rect(around(at, radius + 2), 12, { fill: 'paper' });
        paintStateMark(pen, state, at, radius);
      },
    );
    pen.solids.push(around(at, radius));
    const label = `${problem.isPlanned ? 'After Apply' : upperFirst(state)}: ${together.map((cross) => cross.problem.title).join(' ')}`;
    return [pen.part({ key: `cross ${problem.key}`, role: 'cross', label, problem: problem.key })];
  });
}

function paintPlannedCross(pen: Pen, at: Point, radius: number): void {
  pen.disc(at, radius, { fill: 'paper', stroke: 'bad', width: 1.8, dashes: '3.5 2.5' });
  pen.icon('cross', at, 'bad', { size: radius * 1.4, width: 2.2 });
}
