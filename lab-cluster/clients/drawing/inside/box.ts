// The data of any open box at one moment.
import type { LoopBox } from './loop/loop-types.ts';
import type { NodeBox } from './node/node-types.ts';

export type Box = LoopBox | NodeBox;
