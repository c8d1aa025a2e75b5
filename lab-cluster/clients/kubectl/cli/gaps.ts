// The commands and flags of the real kubectl that this one lacks. testing/real-commands/ checks that none is forgotten.
import type { Gap } from '../../../base/text/commands/gaps.ts';

export const kubectlGaps: readonly Gap[] = [];
