// Tells start-up from failure. Kubernetes starts pods in no fixed order, so a correct application calls Services that
// are not ready yet.
import type { Service } from '../../../api/core/service/types.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Diagram } from '../../../pictures/diagram-types.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import type { StoreObserver } from '../observe-store.ts';
import type { RequestEnds } from './request-ends.ts';

/** A Service counts as new for this long after its creation, or after the start of the cluster. */
const START_US = 120_000_000;
/** kube-proxy writes its rules at most once a second. */
const RULES_LAG_US = 1_500_000;

/**
 * Whether a new Service refused a pod's call for lack of endpoints, before any call got through, and has endpoints now.
 * The returned function must get all requests, oldest first.
 */
export function createEarlyCallTest(
  store: StoreObserver,
  ends: RequestEnds,
  { lines }: Diagram,
): (request: LoggedRequest) => boolean {
  const ready = new Set(lines.filter(({ endpoints }) => endpoints?.length).map(({ from }) => from));
  const reached = new Set<string>();
  return (request) => {
    const { pod, address, port, origin, from, outcome, startUs } = request;
    if (pod !== '') reached.add(address);
    const isRejected = address !== '' && (outcome === 'refused' || outcome === 'unroutable');
    if (!isRejected || reached.has(address) || origin === 'user' || from.kind === 'internet') return false;
    const name = ends.serviceOf(request);
    const before = (plural: string, byUs: number) =>
      startUs < byUs ? undefined : store.objectAt(`${plural}/${name}`, startUs - byUs);
    if (!ready.has(`services/${name}`) || before('services', START_US) !== undefined) return false;
    // A wrong port or a stopped kube-proxy gives the same errors, and those are failures.
    const hasPort =
      (before('services', 0) as Service | undefined)?.spec.ports?.some((each) => each.port === port) === true;
    return hasPort && valueAt(before('endpoints', RULES_LAG_US), ['subsets', 0, 'addresses', 0]) === undefined;
  };
}
