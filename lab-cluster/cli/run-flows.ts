// The flows of `kubelab run`, for the terminal and for the sequence diagram.
import path from 'node:path';
import { listed } from '../base/text/phrases.ts';
import type { Flow } from '../pictures/flow-types.ts';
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

export function flowsOfRun(cluster: Cluster, { files, roots, hasErrors, hasFailedNode }: Run): readonly Flow[] {
  const [root] = roots;
  if (root === undefined) return [];
  // The diagram is meant to be shared, so it names no folders of this computer.
  const name = listed(files.map((file) => (file === '-' ? 'standard input' : path.basename(path.resolve(file)))));
  const applied = {
    ...flowOf(cluster, root, { file: { name, roots }, hasEnded: true }),
    title: `apply ${name}${hasErrors ? ' (with errors)' : ''}`,
  };
  return [applied, ...(hasFailedNode ? [flowOf(cluster, cluster.newestEpisode, { hasEnded: true })] : [])];
}
