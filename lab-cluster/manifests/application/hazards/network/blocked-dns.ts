// A policy for egress also blocks the queries to the cluster's DNS server, unless a rule allows them.
import type { NetworkPolicy } from '../../../../api/networking/network-policy/kind.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import { isUnreadable } from '../../look-up.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import type { Workload } from '../../workload.ts';
import { nameOf } from '../reading/neighbours.ts';
import { canPoliciesBlock } from './ignored-policy.ts';
import {
  allowsPeer,
  allowsPort,
  NAMESPACE_NAME,
  policiesFor,
  type PolicyRule,
  rulesOf,
  workloadsIn,
} from './policy-reach.ts';

const DNS_PORT = { number: 53, protocol: 'UDP', name: 'dns' };
/** Distributions give their DNS pods one of these labels. */
const DNS_PODS = [{ 'k8s-app': 'kube-dns' }, { 'k8s-app': 'coredns' }, { 'k8s-app': 'node-local-dns' }].map(
  (labels) => ({
    namespace: 'kube-system',
    labels,
  }),
);
const DNS_RULE = {
  to: [{ namespaceSelector: { matchLabels: { [NAMESPACE_NAME]: 'kube-system' } } }],
  ports: [
    { port: 53, protocol: 'UDP' },
    { port: 53, protocol: 'TCP' },
  ],
};

const causes = defineWording({
  dnsBlocked: ({
    attempt,
    workload,
    own,
  }: {
    attempt: PolicyRule | undefined;
    workload: Workload;
    own: readonly PolicyRule[];
  }) => {
    const cause =
      attempt === undefined
        ? 'no egress rule allows port 53 to the DNS server in kube-system'
        : allowsPort(attempt, DNS_PORT)
          ? 'the rule for port 53 does not select the DNS pods in kube-system'
          : 'the rule for port 53 allows only TCP, and DNS uses UDP';
    return {
      state: 'blocks DNS',
      because: `${cause}, so ${nameOf(workload.object)} cannot resolve any name`,
      repair: {
        ...safe('Add an egress rule for port 53 with UDP and TCP to kube-system'),
        edits: [{ op: 'set', path: ['spec', 'egress', own.length], value: DNS_RULE }],
      },
    };
  },
});

export const blockedDns = defineRule<Finding, NetworkPolicy>({
  kinds: ['NetworkPolicy'],
  *find(object, around) {
    // A policy without rules is meant to block everything.
    const own = rulesOf(object, 'Egress');
    if (own.length === 0 || !canPoliciesBlock(around) || isUnreadable({ kind: 'NetworkPolicy', name: '' }, around))
      return;
    const allowsDns = (policy: NetworkPolicy): boolean =>
      rulesOf(policy, 'Egress').some(
        (rule) =>
          allowsPort(rule, DNS_PORT) &&
          (JSON.stringify(rule.peers).includes('openshift') ||
            DNS_PODS.some((peer) => allowsPeer(rule, policy, peer, around))),
      );
    if (allowsDns(object)) return;
    const workload = workloadsIn(object.metadata.namespace, object.spec.podSelector, around).find(
      (one) =>
        one.spec.dnsPolicy?.startsWith('ClusterFirst') !== false && !policiesFor(one, 'Egress', around).some(allowsDns),
    );
    if (workload === undefined) return;
    const attempt = own.find(({ ports }) => ports.some(({ port }) => port === 53));
    yield {
      name: 'egress-blocks-dns',
      outcome: 'may-fail',
      object,
      path: ['spec', 'egress', ...(attempt === undefined ? [] : [own.indexOf(attempt)])],
      ...causes.dnsBlocked({ attempt, workload, own }),
    };
  },
});
