// Reads from the path of a request which pod answered, and how the request entered the cluster. Pure.
import { answeringCall, chosenPod } from '../../lab-cluster/pictures/request/connections.ts';
import type { PathEntry, RequestPath } from '../../lab-cluster/pictures/request/request-types.ts';
import type { PageAnswer } from './protocol.ts';

const ENTRIES: Readonly<Record<PathEntry['kind'], string>> = {
  'cloud balancer': 'the load balancer',
  MetalLB: 'MetalLB',
  tunnel: 'the tunnel',
  'node address': 'a port of a node',
  'port mapping': 'a port mapping',
  hostPort: 'a hostPort',
  'port-forward': 'a forwarded port',
  localhost: 'localhost',
};

export function answererOf(path: RequestPath): string | undefined {
  const answering = path.calls[answeringCall(path)];
  return chosenPod(answering)?.object.split('/').at(-1) ?? answering?.host?.name;
}

export function isAssumed({ walk }: PageAnswer): boolean {
  const calls = walk?.flow?.path?.calls ?? [];
  return (
    walk?.assumed !== undefined ||
    calls.some(({ answer, assumedFrom }) => answer.kind === 'assumed' && assumedFrom === undefined)
  );
}

/** Empty if the request did not come from outside. */
export function entryText({ calls: [{ entry }] }: RequestPath): string {
  return entry === undefined || entry.address === ''
    ? ''
    : `through ${ENTRIES[entry.kind]}, ${entry.address}:${entry.port}`;
}

/** Set if a real browser could not have sent this request. */
export function detourText(
  { detour, walk }: PageAnswer,
  { isProject }: { readonly isProject?: boolean | undefined } = {},
): string | undefined {
  if (detour === 'pending') return 'The load balancer has no address yet, so the request used the node port.';
  if (isProject === true)
    return detour && 'This is a preview, just for you. Customers outside the cluster can’t reach this Service.';
  const { pod, node = 'a node' } = walk?.flow?.path?.client ?? {};
  const sender = pod === undefined ? node : `pod ${pod.object.split('/').at(-1)}`;
  const isOwnNode =
    pod === undefined && walk?.flow?.path?.calls[0].pods.some((each) => each.role === 'chosen' && each.node === node);
  const caveat = isOwnNode ? ' NetworkPolicies never block a pod’s own node.' : '';
  return detour && `Sent from ${sender}: this Service is not reachable from outside the cluster.${caveat}`;
}

/** The port is open, but belongs to a database or another server without pages. */
export function isOtherProtocol({ url, walk }: PageAnswer): boolean {
  const kind = walk?.flow?.path?.calls[0].answer.kind;
  return url.startsWith('tcp:') && (kind === 'connected' || kind === 'assumed');
}
