// Finds the stretch of a Deployment's way that matters now, how far its pods have come, and the link at which they
// stop.
import { type BuildPart, type Chain, type Construction, OF_TRAFFIC } from './construction-types.ts';

export type Station =
  'deployment' | 'replicaSet' | 'pods' | 'placed' | 'running' | 'service' | 'address' | 'name' | 'outside';

export interface Stretch {
  readonly stations: readonly Station[];
  /** What makes each station from the one before it, in the order in which it is needed. */
  readonly links: readonly (readonly [BuildPart, ...BuildPart[]])[];
  /** How many pods have reached each station. An object counts as 1. */
  readonly counts: readonly number[];
  /** The link at which the missing part holds something up, or -1. */
  readonly stop: number;
}

/** The way to a running pod comes first. Once pods run, the way on to a customer replaces it. */
export function stretchOf({ parts, missing, chain }: Construction): Stretch {
  const isServing =
    chain !== undefined && chain.ready > 0 && parts.network === 'running' && OF_TRAFFIC.includes(missing);
  const stretch = isServing ? wayToCustomer(chain, parts) : wayToNode(chain, parts);
  const { links, counts } = stretch;
  const holdsUp = (makers: readonly BuildPart[], index: number): boolean =>
    makers.includes(missing) && (counts[index] ?? 0) > (counts[index + 1] ?? 0);
  return { ...stretch, stop: parts[missing] === 'absent' ? links.findIndex(holdsUp) : -1 };
}

function wayToNode(chain: Chain | undefined, parts: Construction['parts']): Omit<Stretch, 'stop'> {
  // A network plugin reaches the API server through kube-proxy.
  const network: readonly BuildPart[] = parts.network === 'running' ? ['network'] : ['proxy', 'network'];
  return {
    stations: ['deployment', 'replicaSet', 'pods', 'placed', 'running'],
    links: [['controllers'], ['controllers'], ['scheduler', 'kubelet', ...network], ['kubelet', 'network']],
    counts: chain ? [1, Number(chain.replicaSet !== undefined), chain.pods, chain.placed, chain.ready] : [],
  };
}

function wayToCustomer({ ready, service }: Chain, parts: Construction['parts']): Omit<Stretch, 'stop'> {
  const hasEndpoints = service !== undefined && service.readyEndpoints > 0;
  const isRouted = hasEndpoints && parts.proxy === 'running';
  const reached = [
    service !== undefined,
    isRouted,
    isRouted && parts.dns === 'running',
    isRouted && service.externalIp !== undefined,
  ];
  return {
    stations: ['pods', 'service', 'address', 'name', 'outside'],
    links: [['controllers'], ['proxy'], ['dns'], ['balancer']],
    counts: [ready, ...reached.map(Number)],
  };
}
