// Tells start-up from failure. Kubernetes starts pods in no fixed order, so a correct application calls Services that are not ready yet.
import type { Diagram } from '../../../clients/drawing/diagram-types.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import type { StoreObserver } from '../observe-store.ts';
import type { RequestEnds } from './request-ends.ts';

/** A Service counts as new for this long after its creation, or after the start of the cluster. */
const START_US = 120_000_000;

/**
 * Whether a new Service refused a pod's call for lack of endpoints, before any call got through, and has endpoints now.
 * The returned function must get all requests, oldest first.
 */
export function createEarlyCallTest(store: StoreObserver, ends: RequestEnds, { lines }: Diagram): (request: LoggedRequest) => boolean {
  const ready = new Set(lines.filter(({ endpoints }) => endpoints?.length).map(({ from }) => from));
  const reached = new Set<string>();
  return (request) => {
    const { pod, address, origin, from, result, startUs } = request;
    if (pod !== '') reached.add(address);
    if (result?.failure !== 'refused' || reached.has(address) || origin === 'user' || from.kind === 'internet') return false;
    const service = `services/${ends.serviceOf(request)}`;
    return ready.has(service) && (startUs < START_US || store.objectAt(service, startUs - START_US) === undefined);
  };
}
