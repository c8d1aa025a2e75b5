// Tests the rules of the modes ipvs and nftables, as their programs print them.
import { expect, test } from 'vitest';
import type { Service } from '../../../api/core/service/types.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import { ipvsText } from '../../../base/sim/ipvs.ts';
import { saveText } from '../../../base/sim/netfilter.ts';
import { nftText } from '../../../base/sim/nftables-text.ts';
import { IpvsRuleset } from './ipvs-rules.ts';
import { NftablesRuleset } from './nftables-rules.ts';
import { ServiceBlock } from './service-block.ts';

const meta = { uid: 'u', resourceVersion: '1', creationTimestamp: '2026-01-01T00:00:00Z', namespace: 'ns1' };

function block(spec: Partial<Service['spec']> = {}): ServiceBlock {
  const service: Service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { ...meta, name: 'svc1' },
    spec: {
      type: 'NodePort',
      clusterIP: '172.30.0.41',
      ports: [{ name: 'p80', port: 80, protocol: 'TCP', nodePort: 30_080 }],
      ...spec,
    },
    status: { loadBalancer: {} },
  };
  const slice: EndpointSlice = {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { ...meta, name: 'svc1-abc' },
    addressType: 'IPv4',
    ports: [{ name: 'p80', port: 80, protocol: 'TCP' }],
    endpoints: ['10.180.0.1', '10.180.0.2'].map((ip) => ({ addresses: [ip], conditions: { ready: true } })),
  };
  return new ServiceBlock(service, [slice], { nodeName: 'node-1', clusterCidr: '10.0.0.0/8' });
}

test('nftables gives chains the same names as upstream, and chooses endpoints at random', () => {
  const text = nftText(new NftablesRuleset([block()]), '10.0.1.1');
  expect(text).toContain('chain service-ULMVA6XW-ns1/svc1/tcp/p80 {');
  expect(text).toContain('chain endpoint-5OJB2KTY-ns1/svc1/tcp/p80__10.180.0.1/80 {');
  expect(text).toMatch(/numgen random mod 2 vmap \{ 0 : goto endpoint-5OJB2KTY-\S+, 1 : goto endpoint-\S+ \}/);
  expect(text).toContain('ip daddr 172.30.0.41 ip saddr != 10.0.0.0/8 jump mark-for-masquerade');
  expect(text).toContain('dnat to 10.180.0.1:80');
});

test('ipvs has a virtual server for each address of the Service, and few packet rules', () => {
  const ruleset = new IpvsRuleset([block({ sessionAffinity: 'ClientIP' })]);
  expect(ipvsText(ruleset.ipvs, '10.0.1.1')).toBe(
    `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn
TCP  10.0.1.1:30080 rr persistent 10800
  -> 10.180.0.1:80                Masq    1      0          0         
  -> 10.180.0.2:80                Masq    1      0          0         
TCP  172.30.0.41:80 rr persistent 10800
  -> 10.180.0.1:80                Masq    1      0          0         
  -> 10.180.0.2:80                Masq    1      0          0         
`,
  );
  expect(saveText(ruleset)).toContain(
    '-A KUBE-SERVICES ! -s 10.0.0.0/8 -m comment --comment "Kubernetes service cluster ip + port for masquerade purpose" -m set --match-set KUBE-CLUSTER-IP dst,dst -j KUBE-MARK-MASQ',
  );
});
