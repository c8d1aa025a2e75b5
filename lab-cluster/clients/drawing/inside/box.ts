// The data of any open box at one moment.
import type { BoxBase } from './box-types.ts';

export type Box = BoxBase;
