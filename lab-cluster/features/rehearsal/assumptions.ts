// Words what every rehearsal assumes. Runs add what they assume about one application.
import { listed } from '../../base/text/phrases.ts';
import type { Variation } from './rehearsal-types.ts';
import type { Size } from './release/sizing.ts';

export function assumptionsOf(
  { workers, nodeCpus, nodeMemoryGi }: Size,
  variations: readonly Variation[],
): readonly string[] {
  const range = (field: keyof Variation['timing']): string => {
    const seconds = variations.map(({ timing }) => timing[field] / 1000);
    return `${Math.min(...seconds)} to ${Math.max(...seconds)} s`;
  };
  return [
    `The cluster has ${workers} nodes in 3 zones, each with ${nodeCpus} CPUs and ${nodeMemoryGi} GiB, so it has room for extra pods.`,
    `Each scenario ran with the seeds ${listed(variations.map(({ seed }) => String(seed)))}. In one run, pods got the worst nodes that their manifests allow.`,
    `A program without an image file starts in ${range('startMs')}, and stops in ${range('stopMs')}. A server refuses new connections after SIGTERM.`,
    `Packet rules on nodes lag by ${range('rulesLagMs')}, and load balancers by a further ${range('balancerLagMs')}.`,
    'Each request is short, has its own connection, and is not retried. Any answer below status 500 is a success. One pod can handle the whole load.',
  ];
}
