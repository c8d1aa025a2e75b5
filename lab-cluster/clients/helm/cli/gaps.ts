// The commands and flags of the real helm that this one lacks. testing/real-commands/ checks that none is forgotten.
import type { Gap } from '../../../base/text/commands/gaps.ts';

export const helmGaps: readonly Gap[] = [];
