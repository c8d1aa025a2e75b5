// The client of a request, and the order that sends the same request again.
import { keyOf } from '../../../api/shared/object/object.ts';
import type { PacketOrder } from '../../../components/network/packet-walk-types.ts';
import type { RecordedClient } from '../../../components/network/record/record-types.ts';
import { commandEnded } from '../../../components/node/runtime/decisions.ts';
import type { RequestClient } from '../../../pictures/request/request-types.ts';
import type { CallFacts } from './call-facts.ts';
import { pathPod } from './candidates.ts';
import { entryOf } from './stations.ts';

export function clientOf(client: RecordedClient, call: CallFacts): RequestClient {
  const { source, sender, request, http } = call;
  const { from } = request;
  const address = (client.url ?? mappedAddress(client, call) ?? urlOf(call))
    .replace(/^http:\/\//, '')
    .replace(/^([^/]*)\/$/, '$1');
  // The cluster knows a program on the user's computer only from its request.
  const tool = client.kind === 'computer' ? /^(?:curl|wget)$/.exec(http?.agent.toLowerCase() ?? '')?.[0] : undefined;
  const command = client.command ?? (tool && `${tool} ${address}`);
  const usual = command === undefined ? 'browser' : 'command';
  return {
    kind: client.kind === 'traffic' ? 'traffic' : usual,
    text: sender && command ? source.masked(keyOf(sender), command) : (command ?? address),
    pod: sender && pathPod(source, sender),
    node: from.kind === 'node' ? from.node : sender?.spec.nodeName,
    exitCode: commandEnd(client, call)?.exitCode,
  };
}

/** Undefined if an order cannot do the same, as for a ping, a port-forward or a form. */
export function orderAgain(client: RecordedClient, call: CallFacts): PacketOrder | undefined {
  const { request, walk, sender, source } = call;
  if (client.kind === 'order') return walk.sent;
  // An order logs in nowhere, chooses the right protocol and checks no certificate. So it would succeed without any
  // repair.
  const { fault, result } = request;
  if (result?.failure === 'TLS failed' || (fault !== undefined && !result?.status)) return undefined;
  if (call.hidesHost === true) return undefined;
  const order = equalOrder(client, call);
  const showsSecret =
    sender !== undefined && order?.url !== undefined && source.masked(keyOf(sender), order.url) !== order.url;
  return showsSecret ? undefined : order;
}

function equalOrder(client: RecordedClient, call: CallFacts): PacketOrder | undefined {
  const { request, http, ruled, receiver } = call;
  const { from, address, port, protocol, via } = request;
  if ((protocol ?? via) !== undefined || client.hasTunnel === true || (http?.method ?? 'GET') !== 'GET')
    return undefined;
  // An order would find the host of an Ingress, which the computer's resolver does not.
  if (client.onlyLooksUp === true || (from.kind === 'internet' && address === '')) return undefined;
  const machine = from.kind === 'node' ? { fromNode: from.node } : {};
  const sender = from.kind !== 'internet' && from.pod !== undefined ? { fromPod: from.pod } : machine;
  const isPlainPort = ruled?.spec.ports?.some((each) => each.port === port) === true;
  const isUsualWay = isPlainPort && (from.kind === 'internet') !== (address === ruled?.spec.clusterIP);
  const url = http !== undefined || client.url?.startsWith('http') === true ? (client.url ?? urlOf(call)) : undefined;
  if (ruled !== undefined && isUsualWay) return { ...sender, service: keyOf(ruled), port, ...(url && { url }) };
  if (http !== undefined)
    return {
      ...sender,
      url: `${schemeOf(call)}://${request.asked || address}:${port}${http.path}`,
      headers: [['Host', http.host]],
    };
  if (receiver?.status.podIP === address) return { ...sender, toPod: keyOf(receiver), port };
  return { ...sender, url: url ?? urlOf(call) };
}

/** Simplified: without a Host header, a call to a mapped port of a node is taken to come through the mapping. */
function mappedAddress(client: RecordedClient, call: CallFacts): string | undefined {
  const entry = call.http === undefined ? entryOf(call, client) : undefined;
  return entry?.kind === 'port mapping' ? `${entry.address}:${entry.port}` : undefined;
}

function urlOf(call: CallFacts): string {
  const { asked, address, port } = call.request;
  const { host, path = '' } = call.http ?? {};
  const shownPort = port === 0 || port === 80 ? '' : `:${port}`;
  return `${schemeOf(call)}://${host || `${asked || address}${shownPort}`}${path}`;
}

function schemeOf({ http }: CallFacts): string {
  return http?.isSecure === true ? 'https' : 'http';
}

/** The end of a shell says nothing about one of its commands. */
export function commandEnd(
  { session = 0, command = '' }: RecordedClient,
  { source }: CallFacts,
): { readonly exitCode: number; readonly endUs: number | undefined } | undefined {
  const ended = commandEnded.factsOf(source.endOf(session));
  const isOwn = ended?.command[0]?.split('/').at(-1) === command.split(' ')[0];
  return isOwn && ended !== undefined && 'exitCode' in ended
    ? { exitCode: ended.exitCode, endUs: source.span(session)?.endUs }
    : undefined;
}
