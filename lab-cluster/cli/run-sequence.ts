// Draws the sequence diagram of `kubelab run --sequence`.
import type { Flow } from '../pictures/flow-types.ts';
import { sequenceFile } from '../pictures/sequence/sequence-file.ts';

/** Throws an error with a sentence if there is nothing to draw. */
export function sequenceOfRun(flows: readonly Flow[]): string {
  if (flows.length === 0)
    throw new Error('no sequence diagram was written, because no change was sent to the API server');
  if (flows.every(({ steps }) => steps.length === 0))
    throw new Error(
      'no sequence diagram was written, because the trace has dropped the first steps. End the run sooner with --until',
    );
  return sequenceFile(flows);
}
