// Draws the sequence diagram of `kubelab run --sequence`.
import path from 'node:path';
import { listed } from '../base/text/phrases.ts';
import { sequenceFile } from '../clients/drawing/sequence/sequence-file.ts';
import { type Cluster, flowOf, type SpanId } from '../index.ts';

interface Run {
  readonly files: readonly string[];
  /** The first span of each write. */
  readonly roots: readonly SpanId[];
  /** An object was rejected. If the client rejected it, no step shows that. */
  readonly hasErrors: boolean;
  /** The newest episode is the failure of a node. */
  readonly hasFailedNode: boolean;
}

/** Throws an error with a sentence if there is nothing to draw. */
export function sequenceOfRun(cluster: Cluster, { files, roots, hasErrors, hasFailedNode }: Run): string {
  const [root] = roots;
  if (root === undefined) throw new Error('no sequence diagram was written, because no change was sent to the API server');
  // The file is meant to be shared, so it names no folders of this computer.
  const name = listed(files.map((file) => (file === '-' ? 'standard input' : path.basename(path.resolve(file)))));
  const applied = {
    ...flowOf(cluster, root, { file: { name, roots }, hasEnded: true }),
    title: `apply ${name}${hasErrors ? ' (with errors)' : ''}`,
  };
  const flows = [applied, ...(hasFailedNode ? [flowOf(cluster, cluster.newestEpisode)] : [])];
  if (flows.every(({ steps }) => steps.length === 0))
    throw new Error('no sequence diagram was written, because the trace has dropped the first steps. End the run sooner with --until');
  return sequenceFile(flows);
}
