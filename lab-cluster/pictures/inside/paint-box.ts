// Chooses the painter of an open box.
import { type AssumedObjects, assumedWords } from '../legend/assumed-foot.ts';
import type { Box } from './box.ts';
import { withAssumedFoot } from './kit/foot.ts';
import type { Lanes } from './lane-types.ts';
import { paintLoop } from './loop/paint-loop.ts';
import { paintNode } from './node/paint-node.ts';
import type { Painted, Room } from './painted-types.ts';
import { paintLinux } from './pod/paint-linux.ts';
import { paintPod } from './pod/paint-pod.ts';
import { podLanes } from './pod/pod-lanes.ts';
import { paintContainer } from './paint-container.ts';
import { paintWorkload } from './workload/paint-workload.ts';

export function paintBox(box: Box, room: Room): Painted {
  return withAssumedFoot(room, assumedWords(assumedIn(box)), (above) => paintAboveFoot(box, above));
}

function assumedIn(box: Box): AssumedObjects {
  if (box.kind === 'pod')
    return { programs: box.containers.filter(({ isAssumed }) => isAssumed).map(({ name }) => name) };
  if (box.kind === 'node') return { programs: box.assumedPrograms ?? [] };
  return (box.kind === 'workload' ? box.assumed : undefined) ?? { programs: [] };
}

function paintAboveFoot(box: Box, room: Room): Painted {
  if (box.kind === 'pod') return box.address.isLinux ? paintLinux(box, room) : paintPod(box, room);
  if (box.kind === 'workload') return paintWorkload(box, room);
  if (box.kind === 'container') return paintContainer(box, room);
  return box.kind === 'node' ? paintNode(box, room) : paintLoop(box, room);
}

export function lanesOf(box: Box): Lanes {
  return box.kind === 'pod' ? podLanes(box) : box.lanes;
}
