// A pod that uses the resolver of its node cannot look up the names of Services.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import { addressLink, allAddressesOf } from '../../links/address-link.ts';
import type { Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { defineRule } from '../../rule.ts';
import { forWorkloads } from '../reading/pod-rule.ts';

const causes = defineWording({
  resolverOfNode: (evidence: {
    host: string;
    isOnHost: boolean;
    path: Path;
    value: 'ClusterFirst' | 'ClusterFirstWithHostNet';
  }) => {
    const { host, isOnHost, path, value } = evidence;
    return {
      state: `cannot resolve ${host}`,
      because: `with ${isOnHost ? 'hostNetwork' : 'dnsPolicy Default'} the pod uses the resolver of its node, which does not know the Service name ${host}`,
      repair: replacement({ path }, value, safe(`Set dnsPolicy: ${value}`)),
    };
  },
});

export const nodeResolver = defineRule<Finding>(
  forWorkloads(function* (workload, around) {
    const { spec } = workload;
    const isOnHost = spec.hostNetwork === true && (spec.dnsPolicy ?? 'ClusterFirst') === 'ClusterFirst';
    if (
      (!isOnHost && spec.dnsPolicy !== 'Default') ||
      spec.dnsConfig?.nameservers !== undefined ||
      spec.hostAliases !== undefined
    )
      return;
    // The address of the API server also names the issuer of tokens, which is never called.
    const address = allAddressesOf(workload, around).find(
      (one) =>
        one.use !== 'mention' &&
        !one.setting.isSecret &&
        !/^(?:kubernetes\b|localhost$|127\.)/.test(one.host) &&
        (/\.svc(?:\.|$)/.test(one.host) || addressLink(workload, one, around)?.state === 'whole'),
    );
    if (address === undefined) return;
    const { host, use } = address;
    const path = [...workload.path, 'spec', 'dnsPolicy'];
    const value = spec.hostNetwork === true ? 'ClusterFirstWithHostNet' : 'ClusterFirst';
    yield {
      name: 'node-resolver',
      // A program may ignore a setting.
      outcome: use === 'setting' ? 'may-fail' : 'fails',
      path: isOnHost ? [...workload.path, 'spec', 'hostNetwork'] : path,
      ...causes.resolverOfNode({ host, isOnHost, path, value }),
    };
  }),
);
