// Finds the request that a check has just sent, in the cluster's log of requests.
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { RequestEnds } from '../../../cluster/observe/requests/request-ends.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';

const DNS_PORT = 53;

/** The newest one that began at this instant or later. */
export function requestSince({ parts }: Cluster, startUs: number): LoggedRequest | undefined {
  return [...parts.packets.requests.since(startUs)].findLast(({ origin, port }) => origin === 'user' && port !== DNS_PORT);
}

/** `services/namespace/name` of the Service that had to answer that request, if it failed. */
export function failedServiceSince(cluster: Cluster, startUs: number): string | undefined {
  const [request, ends] = [requestSince(cluster, startUs), new RequestEnds(cluster.parts.store, undefined)];
  if (request === undefined || request.result?.failure === '') return undefined;
  const key = request.choice === undefined ? ends.serviceOf(request) : ends.backendOf(request);
  return key && `services/${key}`;
}
