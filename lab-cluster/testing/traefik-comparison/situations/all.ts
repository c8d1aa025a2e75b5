// All situations in which the simulated Traefik is compared with the real one. None of them may depend on a tie between
// rules.
import type { Situation } from '../situation.ts';
import { BACKEND_SITUATIONS } from './backends.ts';
import { CLASS_SITUATIONS } from './classes.ts';
import { ENTRY_POINT_SITUATIONS } from './entry-points.ts';
import { RULE_SITUATIONS } from './rules.ts';
import { STATUS_SITUATIONS } from './status.ts';
import { TLS_SITUATIONS } from './tls.ts';

export const SITUATIONS: readonly Situation[] = [
  ...CLASS_SITUATIONS,
  ...RULE_SITUATIONS,
  ...BACKEND_SITUATIONS,
  ...TLS_SITUATIONS,
  ...ENTRY_POINT_SITUATIONS,
  ...STATUS_SITUATIONS,
];
