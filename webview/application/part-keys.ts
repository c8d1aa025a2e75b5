// Where the keys lead in the Application picture.
import type { Part } from '../../lab-cluster/pictures/paint/scene.ts';
import { type Direction, nextBox } from '../layout/next-box.ts';

const directions: Readonly<Record<string, Direction>> = {
  ArrowUp: 'up',
  ArrowDown: 'down',
  ArrowLeft: 'left',
  ArrowRight: 'right',
};

export function neighbourOf(stops: readonly Part[], from: Part, key: string): Part | undefined {
  const direction = directions[key];
  const others = stops.filter((part) => part !== from);
  return direction === undefined ? undefined : others[nextBox(others.map(handleOf), handleOf(from), direction)];
}

/**
 * A frame is reached at its title. The box of a part includes its shadow and its tags, so the keys use its middle half.
 */
function handleOf(part: Part) {
  const { x, y, width, height } = part.targets.find(({ kind }) => kind === 'fold')?.box ?? part.box;
  return { x: x + width / 4, y: y + height / 4, w: width / 2, h: height / 2 };
}

/** The card's object, then each of its pods and tags in turn. */
export function nextInside({ object, targets }: Part, selected: string): string | undefined {
  if (object === undefined) return undefined;
  const all = [object, ...targets.filter(({ kind }) => kind === 'pod' || kind === 'tag').map(({ key }) => key)];
  return all[(all.indexOf(selected) + 1) % all.length];
}
