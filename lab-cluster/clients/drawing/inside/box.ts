// The data of any open box at one moment.
import type { LoopBox } from './loop/loop-types.ts';
import type { NodeBox } from './node/node-types.ts';
import type { PodBox } from './pod-types.ts';

export type Box = PodBox | LoopBox | NodeBox;
