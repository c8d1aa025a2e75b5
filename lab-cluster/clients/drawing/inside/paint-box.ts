// Chooses the painter of an open box.
import type { Box } from './box.ts';
import type { Lanes } from './lane-types.ts';
import { paintLoop } from './loop/paint-loop.ts';
import { paintNode } from './node/paint-node.ts';
import type { Painted, Room } from './painted-types.ts';

export function paintBox(box: Box, room: Room): Painted {
  return box.kind === 'node' ? paintNode(box, room) : paintLoop(box, room);
}

export function lanesOf(box: Box): Lanes {
  return box.lanes;
}
