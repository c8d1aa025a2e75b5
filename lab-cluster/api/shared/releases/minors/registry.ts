// The minor releases that the lab simulates, oldest first.
import { minor34 } from './1-34.ts';
import { minor35 } from './1-35.ts';
import { minor36 } from './1-36.ts';
import { minor37 } from './1-37.ts';

export const minors = [minor34, minor35, minor36, minor37] as const;
