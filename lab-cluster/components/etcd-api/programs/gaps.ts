// The commands and flags of the real etcdctl that this one lacks. testing/real-commands/ checks that none is forgotten.
import type { Gap } from '../../../base/text/commands/gaps.ts';

export const etcdctlGaps: readonly Gap[] = [];

export const etcdutlGaps: readonly Gap[] = [];
