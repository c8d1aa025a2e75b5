// Ends a pass with the result of its last write.
import type { Result } from '../../api/shared/errors/status.ts';
import { done, type Outcome, retry } from './reconcile-loop.ts';
import type { Decision } from '../../base/sim/decision.ts';
import { attempted } from './pass-decisions.ts';

export function afterWrite(written: Result<unknown>, decision: Decision): Outcome {
  return written.ok ? done(decision) : retry(written.status, attempted(decision));
}
