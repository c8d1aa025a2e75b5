// NetworkPolicy: which connections a group of pods can accept and open.
// Models pkg/apis/networking/validation/validation.go ValidateNetworkPolicy.
import { cidrContains, parseCidr } from '../../../base/text/ip.ts';
import type { IntOrString, Protocol } from '../../core/pod/spec/container.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { legacyCidr, warningsOfCidr } from '../../shared/addresses/ip.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { type FieldError, forbidden, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { portName, portNumber } from '../../shared/names/names.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration } from '../../shared/object/generation-and-status.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { LabelSelector } from '../../shared/selectors/label-selector.ts';
import { printSelector } from '../../shared/selectors/selector.ts';
import { type Errors, follow, validateSelector } from '../../shared/validation/common-rules.ts';

export interface NetworkPolicyPort {
  readonly protocol?: Protocol;
  readonly port?: IntOrString;
  readonly endPort?: number;
}

export interface NetworkPolicyPeer {
  readonly podSelector?: LabelSelector;
  readonly namespaceSelector?: LabelSelector;
  readonly ipBlock?: { readonly cidr: string; readonly except?: readonly string[] };
}

export interface NetworkPolicySpec {
  readonly podSelector: LabelSelector;
  readonly ingress?: readonly {
    readonly ports?: readonly NetworkPolicyPort[];
    readonly from?: readonly NetworkPolicyPeer[];
  }[];
  readonly egress?: readonly {
    readonly ports?: readonly NetworkPolicyPort[];
    readonly to?: readonly NetworkPolicyPeer[];
  }[];
  readonly policyTypes?: readonly ('Ingress' | 'Egress')[];
}

export interface NetworkPolicy extends KubeObject {
  readonly apiVersion: 'networking.k8s.io/v1';
  readonly kind: 'NetworkPolicy';
  readonly spec: NetworkPolicySpec;
}

export const networkPolicies: Kind<NetworkPolicy> = defineKind<NetworkPolicy>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'NetworkPolicy',
  plural: 'networkpolicies',
  singular: 'networkpolicy',
  shortNames: ['netpol'],
  categories: [],
  namespaced: true,
  subresources: [],
  setDefaults: (policy) => {
    const spec = writable((policy.spec ??= { podSelector: {} }));
    spec.podSelector ??= {};
    for (const { ports = [] } of [...(spec.ingress ?? []), ...(spec.egress ?? [])])
      for (const port of ports) port.protocol ??= 'TCP';
    // A policy without egress rules applies only to incoming connections.
    if ((spec.policyTypes?.length ?? 0) === 0)
      spec.policyTypes = (spec.egress?.length ?? 0) > 0 ? ['Ingress', 'Egress'] : ['Ingress'];
  },
  prepareForCreate: beginGeneration,
  prepareForUpdate: (next, previous) => countGeneration(next, previous, !deepEqual(next.spec, previous.spec)),
  validate: validateNetworkPolicy,
  // Upstream first validates the policy like a new one and then as an update, which repeats the same checks. See
  // `skipsFirstCheck`.
  validateUpdate: (next, previous, release) => {
    const once = validateNetworkPolicy(next, release, previous);
    return [...once, ...once];
  },
  warnings: warningsOfNetworkPolicy,
  columns: [
    nameColumn,
    column('Pod-Selector', 'The pods to which the policy applies.', ({ spec }) => printSelector(spec.podSelector)),
    ageColumn,
  ],
});

type RangeRule = (range: string) => readonly string[];

const PROTOCOLS = ['TCP', 'UDP', 'SCTP'];
const POLICY_TYPES = ['Ingress', 'Egress'];

function validateNetworkPolicy(
  { spec }: NetworkPolicy,
  release: Release,
  previous?: NetworkPolicy,
): readonly FieldError[] {
  const errors: Errors = [];
  const stored = previous && rangesOf(previous);
  const rule: RangeRule = (range) => legacyCidr(range, release, stored);
  validateSelector(errors, 'spec.podSelector', spec.podSelector);
  for (const [index, { ports = [], from = [] }] of (spec.ingress ?? []).entries()) {
    const at = `spec.ingress[${index}]`;
    for (const [place, port] of ports.entries()) validatePort(errors, `${at}.ports[${place}]`, port);
    for (const [place, peer] of from.entries()) validatePeer(errors, `${at}.from[${place}]`, peer, rule);
  }
  for (const [index, { ports = [], to = [] }] of (spec.egress ?? []).entries()) {
    const at = `spec.egress[${index}]`;
    for (const [place, port] of ports.entries()) validatePort(errors, `${at}.ports[${place}]`, port);
    for (const [place, peer] of to.entries()) validatePeer(errors, `${at}.to[${place}]`, peer, rule);
  }
  const types = spec.policyTypes ?? [];
  if (types.length > POLICY_TYPES.length) {
    errors.push(invalid('spec.policyTypes', types, 'may not specify more than two policyTypes'));
    return errors;
  }
  for (const [index, type] of types.entries())
    if (!POLICY_TYPES.includes(type)) errors.push(notSupported(`spec.policyTypes[${index}]`, type, POLICY_TYPES));
  return errors;
}

function validatePort(errors: Errors, at: string, { protocol, port, endPort }: NetworkPolicyPort): void {
  if (protocol !== undefined && !PROTOCOLS.includes(protocol))
    errors.push(notSupported(`${at}.protocol`, protocol, PROTOCOLS));
  if (port === undefined) {
    if (endPort !== undefined)
      errors.push(invalid(`${at}.endPort`, endPort, 'may not be specified when `port` is not specified'));
  } else if (typeof port === 'number') {
    for (const problem of portNumber(port)) errors.push(invalid(`${at}.port`, port, problem));
    if (endPort === undefined) return;
    // Upstream prints the value of `port` here.
    if (endPort < port) errors.push(invalid(`${at}.endPort`, port, 'must be greater than or equal to `port`'));
    for (const problem of portNumber(endPort)) errors.push(invalid(`${at}.endPort`, endPort, problem));
  } else {
    if (endPort !== undefined)
      errors.push(invalid(`${at}.endPort`, endPort, 'may not be specified when `port` is non-numeric'));
    follow(errors, `${at}.port`, port, portName);
  }
}

function validatePeer(errors: Errors, at: string, peer: NetworkPolicyPeer, rule: RangeRule): void {
  const { podSelector, namespaceSelector, ipBlock } = peer;
  if (podSelector !== undefined) validateSelector(errors, `${at}.podSelector`, podSelector);
  if (namespaceSelector !== undefined) validateSelector(errors, `${at}.namespaceSelector`, namespaceSelector);
  if (ipBlock !== undefined) validateBlock(errors, `${at}.ipBlock`, ipBlock, rule);
  const given = [podSelector, namespaceSelector, ipBlock].filter((one) => one !== undefined).length;
  if (given === 0) errors.push(required(at, 'must specify a peer'));
  else if (given > 1 && ipBlock !== undefined)
    errors.push(forbidden(at, 'may not specify both ipBlock and another peer'));
}

function validateBlock(
  errors: Errors,
  at: string,
  { cidr = '', except = [] }: NonNullable<NetworkPolicyPeer['ipBlock']>,
  rule: RangeRule,
): void {
  if (cidr === '') {
    errors.push(required(`${at}.cidr`));
    return;
  }
  follow(errors, `${at}.cidr`, cidr, rule);
  const range = parseCidr(cidr);
  if (range === undefined) return;
  for (const [index, text] of except.entries()) {
    const here = `${at}.except[${index}]`;
    follow(errors, here, text, rule);
    const hole = parseCidr(text);
    if (hole === undefined) continue;
    if (!cidrContains(range, hole.ip) || range.bits >= hole.bits)
      errors.push(invalid(here, text, 'must be a strict subset of `cidr`'));
  }
}

function rangesOf({ spec }: NetworkPolicy): readonly string[] {
  const peers = [
    ...(spec.ingress ?? []).flatMap(({ from }) => from ?? []),
    ...(spec.egress ?? []).flatMap(({ to }) => to ?? []),
  ];
  return peers.flatMap(({ ipBlock }) => (ipBlock === undefined ? [] : [ipBlock.cidr, ...(ipBlock.except ?? [])]));
}

function warningsOfNetworkPolicy({ spec }: NetworkPolicy): readonly string[] {
  const ofPeers = (at: string, peers: readonly NetworkPolicyPeer[] = []): readonly string[] =>
    peers.flatMap(({ ipBlock }, index) => {
      if (ipBlock === undefined) return [];
      const here = `${at}[${index}].ipBlock`;
      const { cidr = '', except = [] } = ipBlock;
      return [
        ...warningsOfCidr(`${here}.cidr`, cidr),
        ...except.flatMap((one, place) => warningsOfCidr(`${here}.except[${place}]`, one)),
      ];
    });
  return [
    ...(spec.ingress ?? []).flatMap(({ from }, index) => ofPeers(`spec.ingress[${index}].from`, from)),
    ...(spec.egress ?? []).flatMap(({ to }, index) => ofPeers(`spec.egress[${index}].to`, to)),
  ];
}
