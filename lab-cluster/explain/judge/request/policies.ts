// Why did a NetworkPolicy drop a packet? Compares the connection with the rule that comes nearest to allowing it.
import type { KubeNode } from '../../../api/core/node/types.ts';
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { NetworkPolicy } from '../../../api/networking/network-policy/kind.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { selectorText } from '../../../api/shared/selectors/selector.ts';
import { isInRange } from '../../../base/sim/address.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import {
  allowsPeer,
  allowsPort,
  type PolicyRule,
  rulesOf,
} from '../../../manifests/application/hazards/network/policy-reach.ts';
import type { Surroundings } from '../../../manifests/application/surroundings.ts';
import type { AlternativeRequest } from '../../../pictures/request/cause-types.ts';
import { say, strong } from '../../request-flow/wording.ts';
import { context, cite, citePod, kindAndName, observed, shownAddress } from './citations.ts';
import { type FailedCall, objectNamed } from './failed-call.ts';
import { type Drop, droppedPort, nearestMismatch, type PolicyMismatch } from './policy-mismatch.ts';
import type { Citation, Reason } from './reason.ts';

export function policyDrop(call: FailedCall, drop: Drop): Reason {
  const policies = drop.policies.flatMap((key) => objectNamed<NetworkPolicy>('NetworkPolicy', key, call.around) ?? []);
  const [object] = policies;
  const nearest = nearestMismatch(drop, {
    policies,
    pods: call.source.list<Pod>('pods'),
    namespaces: call.source.list('namespaces'),
  });
  const fields = nearest ? citeMismatch(call, drop, nearest) : citeDenial(call, drop, object);
  if (drop.query !== undefined) {
    const hasRuleForPort = nearest !== undefined && nearest.difference.type !== 'port';
    return { ...blockedQuery(drop, object), ...(hasRuleForPort && { fields }) };
  }
  const [found, admitted] = (fields ?? []).map(
    (field) => field && [field.name, field.value].join(isLabel(field) ? '=' : ' '),
  );
  const deniesAll = object !== undefined && nearest === undefined;
  const other =
    drop.side === 'ingress' ? drop.source : `${shownTarget(call, drop.address)}:${shownTarget(call, drop.port)}`;
  const mismatch = found && admitted ? `admits ${admitted}, not ${found}` : `no ${drop.side} rule admits ${other}`;
  const clause = nearest ? `it admits ${admitted}, but ${differenceText(call, drop, nearest)}` : mismatch;

  return {
    type: 'policy-drop',
    station: drop.side,
    blames: 'policy',
    object,
    label: 'dropped',
    detail: deniesAll ? `the policy denies all ${drop.side}` : mismatch,
    because: say`a NetworkPolicy ${strong('dropped this connection')}${dropRemark(call)}`,
    summary: say`${policyName(nearest?.policy ?? object)} dropped the connection: ${deniesAll ? `it denies all ${drop.side}` : clause}`,
    fields,
    advice: safe(
      (nearest && (adviceOnAddress(call, drop, nearest) ?? adviceOnRule(call, drop, nearest))) ??
        `To allow it, add an ${drop.side} rule`,
    ),
    alternative: drop.side === 'ingress' ? fromAdmittedPod(call, drop, policies) : undefined,
  };
}

/**
 * Behind a Service, the address and the port are those of its pod. Otherwise the client may have them from a Secret.
 */
function shownTarget(call: FailedCall, part: string | number): string {
  return call.service === undefined ? shownAddress(call, part) : String(part);
}

function dropRemark({ author, sender, receiver }: FailedCall): string {
  if (author === 'application') return ', which the application needs';
  return [sender, receiver].every((pod) => pod !== undefined && isPodReady(pod)) ? '. Both pods are fine' : '';
}

function policyName(policy: NetworkPolicy | undefined): string {
  return policy === undefined ? 'a NetworkPolicy' : kindAndName(policy);
}

function differenceText(call: FailedCall, drop: Drop, { difference }: PolicyMismatch): string {
  const end = drop.side === 'ingress' ? 'the sender' : 'the receiver';
  if (difference.type === 'port') return `the connection uses ${usedPort(call, drop).value}`;
  if (difference.type === 'address') return `${end} has the address ${shownTarget(call, difference.address)}`;
  const { namespace } = difference.pod.metadata;
  if (difference.type === 'namespace') return `${end} is in the namespace ${namespace}`;
  const { type, key, value } = difference;
  const label = value === undefined ? `no label ${key}` : `${key}=${value}`;
  return `${type === 'label' ? end : `the namespace ${namespace}`} has ${label}`;
}

/** Undefined unless the rule lacks only the port, or a pod only a label. */
function adviceOnRule(
  call: FailedCall,
  { side, protocol, port }: Drop,
  { peer, difference }: PolicyMismatch,
): string | undefined {
  if (difference.type === 'port' && protocol !== 'icmp')
    return `To allow it, add an ${side} rule for ${protocol.toUpperCase()} port ${shownTarget(call, port)}`;
  const wanted = difference.type === 'label' ? peer?.podSelector?.matchLabels?.[difference.key] : undefined;
  if (difference.type !== 'label' || wanted === undefined) return undefined;
  const end = side === 'ingress' ? 'sender' : 'receiver';
  return `To allow it, add an ${side} rule, or give the ${end} the label ${difference.key}=${wanted}`;
}

function isLabel({ place }: Citation): boolean {
  return place?.path.some((step) => step === 'labels' || step === 'matchLabels') === true;
}

function blockedQuery({ side }: Drop, policy: NetworkPolicy | undefined): Reason {
  return {
    type: 'dns-blocked',
    station: 'lookup',
    blames: 'policy',
    object: policy,
    label: 'DNS query dropped',
    detail: `no ${side} rule allows UDP 53 to CoreDNS`,
    because: say`a NetworkPolicy ${strong('dropped the DNS query')}, so the pod cannot resolve any name`,
    summary: say`${policyName(policy)} dropped the DNS query: no ${side} rule allows UDP port 53 to CoreDNS`,
    fields: [
      policy && cite(policy, ['spec', side], 'no rule for DNS'),
      context('DNS needs', 'port', 'UDP 53 in kube-system'),
    ],
    advice: safe('Allow port 53 to CoreDNS, with UDP and TCP'),
  };
}

/** For an ipBlock with an address that the rules of a Service had replaced before the policy saw the packet. */
function adviceOnAddress(
  { request, service, source }: FailedCall,
  { side }: Drop,
  { peer, difference }: PolicyMismatch,
): string | undefined {
  const range = peer?.ipBlock?.cidr;
  if (range === undefined || service === undefined || difference.type !== 'address') return undefined;
  if (side === 'egress' && request.address === service.spec.clusterIP && isInRange(request.address, range))
    return 'Policies see the pod’s address, not the cluster IP. Use a podSelector';
  const ofNodes = source.list<KubeNode>('nodes').flatMap(({ status }) => status.addresses ?? []);
  const isMasqueraded =
    request.from.kind === 'internet' && ofNodes.some(({ address }) => address === difference.address);
  return isMasqueraded
    ? 'The node replaced the client’s address. To keep it, set externalTrafficPolicy to Local'
    : undefined;
}

/** Only by its labels: whether an ipBlock has a pod's address is left open. */
function admits(
  rule: PolicyRule,
  policy: NetworkPolicy,
  { metadata: { namespace, labels = {} } }: Pod,
  around: Surroundings,
): boolean {
  const peers = rule.peers.filter(({ ipBlock }) => ipBlock === undefined);
  return (
    rule.peers.length === 0 ||
    (peers.length > 0 && allowsPeer({ ...rule, peers }, policy, { namespace, labels }, around))
  );
}

function usedPort(call: FailedCall, { protocol, port }: Drop): Citation {
  return observed(
    'The connection has',
    'port',
    protocol === 'icmp' ? 'ICMP' : `${protocol.toUpperCase()} ${shownTarget(call, port)}`,
  );
}

function citeDenial(call: FailedCall, drop: Drop, policy: NetworkPolicy | undefined): Reason['fields'] {
  return [
    usedPort(call, drop),
    policy && { ...cite(policy, ['spec', 'policyTypes'], 'nothing', drop.side), title: 'The policy admits' },
  ];
}

function citeMismatch(
  call: FailedCall,
  drop: Drop,
  { policy, rule, rulePath, peer, peerPath, difference }: PolicyMismatch,
): Reason['fields'] {
  const title = drop.side === 'ingress' ? 'The sender has' : 'The receiver has';
  const admitted = (path: Path, value: string, name?: string): Citation => ({
    ...cite(policy, path, value, name),
    title: 'The policy admits',
  });
  const selected = (field: 'podSelector' | 'namespaceSelector', key: string): Citation => {
    const wanted = peer?.[field]?.matchLabels?.[key];
    if (wanted === undefined) return admitted([...peerPath, field], selectorText(peer?.[field]));
    return admitted([...peerPath, field, 'matchLabels', key], wanted);
  };
  switch (difference.type) {
    case 'port': {
      const ports = rule.ports.map((each) =>
        [each.protocol ?? 'TCP', each.endPort ? `${each.port}-${each.endPort}` : (each.port ?? [])].flat().join(' '),
      );
      return [usedPort(call, drop), admitted([...rulePath, 'ports', 0, 'port'], listed(ports))];
    }
    case 'address': {
      const own = observed(title, 'address', difference.address);
      if (peer?.ipBlock === undefined)
        return [own, admitted(peerPath, selectorText(peer?.podSelector) || 'by namespace', 'pods')];
      const { cidr, except = [] } = peer.ipBlock;
      return [own, admitted([...peerPath, 'ipBlock'], except.length > 0 ? `${cidr} except ${listed(except)}` : cidr)];
    }
    case 'namespace': {
      const { pod } = difference;
      const own = {
        ...cite(call.around.topOwner(pod), ['metadata', 'namespace'], pod.metadata.namespace ?? ''),
        title,
      };
      if (peer?.namespaceSelector === undefined)
        return [own, admitted(peerPath, policy.metadata.namespace ?? '', 'namespace')];
      return [
        own,
        admitted([...peerPath, 'namespaceSelector'], selectorText(peer.namespaceSelector), 'namespace label'),
      ];
    }
    case 'namespace label': {
      const { pod, key, value = '(not set)' } = difference;
      return [
        observed(`Namespace ${pod.metadata.namespace} has`, `label ${key}`, value),
        selected('namespaceSelector', key),
      ];
    }
    case 'label': {
      const { pod, key, value = '(not set)' } = difference;
      return [{ ...citePod(call, pod, ['metadata', 'labels', key], value), title }, selected('podSelector', key)];
    }
  }
}

function fromAdmittedPod(
  call: FailedCall,
  drop: Drop,
  policies: readonly NetworkPolicy[],
): AlternativeRequest | undefined {
  const { around, service, request, receiver } = call;
  const port = droppedPort(drop, receiver);
  const isAdmitted = (pod: Pod): boolean =>
    policies.some((policy) =>
      rulesOf(policy, 'Ingress').some((rule) => allowsPort(rule, port) && admits(rule, policy, pod, around)),
    );
  const pod = around.ofKind<Pod>('Pod').find((each) => each !== receiver && isPodReady(each) && isAdmitted(each));
  if (pod === undefined || drop.protocol !== 'tcp') return undefined;
  const target =
    service?.spec.clusterIP === request.address
      ? { service: keyOf(service), port: request.port }
      : { toPod: drop.pod, port: drop.port };
  return { label: `Send from ${around.topOwner(pod).metadata.name}`, order: { ...target, fromPod: keyOf(pod) } };
}
