// Why was no connection made? The end of the packet's way chooses the rule that explains it.
import type { KubeNode } from '../../../api/core/node/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { isInRange } from '../../../base/sim/address.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { verdictText, type WalkEnd } from '../../../components/network/walk-words.ts';
import type { Station } from '../../../pictures/request/request-types.ts';
import { say, strong } from '../../request-flow/wording.ts';
import { asClause } from '../words.ts';
import { withoutEndpoint } from './endpoints.ts';
import {
  closedLocalPort,
  closedNodePort,
  internalAddress,
  outsideSourceRanges,
  pendingBalancer,
  unknownHost,
} from './entries.ts';
import type { FailedCall } from './failed-call.ts';
import { unansweredQuery, unknownName } from './names.ts';
import { policyDrop } from './policies.ts';
import { closedPort } from './ports.ts';
import type { Reason } from './reason.ts';
import { refusedByService } from './services.ts';
import { shownAddress } from './citations.ts';

type Summary = readonly [type: Reason['type'], station: Station, label: string];

/** For the ends that no object explains further. */
const SUMMARIES: Readonly<Partial<Record<WalkEnd['type'], Summary>>> = {
  noTarget: ['no-such-name', 'entry', 'does not exist'],
  badUrl: ['no-such-name', 'entry', 'invalid address'],
  unknownHost: ['no-such-name', 'entry', 'unknown host'],
  noClusterIp: ['internal-address', 'entry', 'no cluster IP'],
  notRunning: ['not-ready', 'port', 'pod not running'],
  noSandbox: ['not-ready', 'port', 'pod not running'],
  noSender: ['not-ready', 'entry', 'sender not running'],
  noMachine: ['no-such-name', 'entry', 'no such node'],
  noNodes: ['no-entrance', 'entry', 'no node'],
  noHealthyNode: ['no-entrance', 'entry', 'no healthy node'],
  privateAddress: ['no-entrance', 'entry', 'no route'],
  unannounced: ['no-entrance', 'entry', 'not announced'],
  noArp: ['no-entrance', 'entry', 'not announced'],
  routerDown: ['network-down', 'entry', 'router down'],
  nodeDown: ['network-down', 'crossing', 'node down'],
  link: ['network-down', 'crossing', 'lost on the link'],
  loop: ['network-down', 'crossing', 'routing loop'],
  noForwarding: ['network-down', 'crossing', 'forwarding is off'],
  staleRule: ['stale-rules', 'port', 'pod is gone'],
  noRule: ['no-entrance', 'service', 'unused address'],
  noSite: ['outside-host', 'port', 'host not simulated'],
  siteClosed: ['outside-host', 'port', 'port not simulated'],
};

export function lostConnection(call: FailedCall, loss: WalkEnd): Reason {
  if (loss.type === 'policy') return policyDrop(call, loss);
  if (loss.query !== undefined || loss.type === 'noNameServer') return unansweredQuery(call);
  if (loss.type === 'staleRule' && call.request.address === loss.address)
    return unusedPodAddress(shownAddress(call, loss.address));
  return explainedLoss(call, loss) ?? summarised(call, loss);
}

function explainedLoss(call: FailedCall, loss: WalkEnd): Reason | undefined {
  const { service } = call;
  switch (loss.type) {
    case 'unknownName':
    case 'noAddress':
      return unknownName(call, loss.name);
    case 'podClosed':
    case 'loopback':
      return closedPort(call, loss);
    case 'unknownHost':
      return unknownHost(call, loss.name);
    case 'internal':
    case 'privateAddress':
    case 'unannounced':
    case 'noArp':
      return internalAddress(call) ?? (service && withoutEndpoint(call, service));
    case 'nodeClosed':
      if (service !== undefined) return refusedByService(call, service, loss);
      return call.request.protocol === 'icmp' ? undefined : closedNodePort(call, loss);
    case 'noRule':
      return unreachableNode(call, loss.address) ?? (service && refusedByService(call, service, loss));
    default:
      return service && lossAtService(call, service, loss);
  }
}

function lossAtService(call: FailedCall, service: Service, loss: WalkEnd): Reason | undefined {
  switch (loss.type) {
    case 'localClosed':
      return closedLocalPort(call, service, loss);
    case 'pending':
      return pendingBalancer(call, service);
    case 'sourceRanges':
      return outsideSourceRanges(service, loss.source);
    case 'noHealthyNode':
    case 'noReadyPod':
      return withoutEndpoint(call, service);
    case 'noPort':
    case 'noListener':
    case 'noRealServer':
    case 'rule':
      return refusedByService(call, service, loss);
    default:
      return undefined;
  }
}

/**
 * The address is that of a pod, so no rule of a Service is missing. For the past, it is not known whether the machine
 * was off.
 */
function unreachableNode({ source }: FailedCall, address: string): Reason | undefined {
  const node = source
    .list<KubeNode>('nodes')
    .find(({ spec }) => spec?.podCIDR !== undefined && isInRange(address, spec.podCIDR));
  if (node === undefined) return undefined;
  const { name } = node.metadata;
  const isOff = source.lostMachine(name) === 'off';
  return {
    type: 'network-down',
    station: 'crossing',
    blames: 'unknown',
    object: node,
    label: isOff ? 'node down' : 'no route',
    detail: isOff ? `${name} is switched off` : `no route to the pods of ${name}`,
    because: say`the request was for a pod on ${name}, ${strong(isOff ? 'which is switched off' : 'to which no route leads')}`,
  };
}

function summarised(call: FailedCall, loss: WalkEnd): Reason {
  const [type, station, label] = SUMMARIES[loss.type] ?? ['unknown', 'answer', 'no connection'];
  const clause = verdictText(withShownAddress(call, loss)).replace(/\.$/, '');
  const blames = type === 'no-such-name' ? 'request' : 'unknown';
  return {
    type,
    station,
    blames,
    label,
    detail: clause,
    because: say`no connection was made. ${clause}`,
    summary: say`${asClause(clause)}`,
  };
}

/** Such an end has the host, address or port that the client has asked for. */
function withShownAddress(call: FailedCall, loss: WalkEnd): WalkEnd {
  const { asked, address, port } = call.request;
  const isAsked = (value: unknown): value is string | number => value === asked || value === address || value === port;
  const fields = Object.entries(loss).map(([name, value]) => [
    name,
    name !== 'type' && isAsked(value) ? shownAddress(call, value) : value,
  ]);
  return Object.fromEntries(fields) as WalkEnd;
}

/** The client has called the address itself, so no rule is to blame. */
function unusedPodAddress(address: string): Reason {
  return {
    type: 'stale-rules',
    station: 'port',
    blames: 'unknown',
    label: 'no such pod',
    detail: 'no pod has this address now',
    because: say`no pod has the address ${strong(address)} now. A new pod usually gets a new one`,
    advice: safe('Call a Service, whose address stays the same'),
  };
}
