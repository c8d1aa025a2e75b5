// Warnings about Services. Models pkg/api/service/warnings.go.
import { warningsOfCidr, warningsOfIp, warningsOfIps } from '../../shared/addresses/ip.ts';
import { append } from '../../shared/append.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { Service } from './types.ts';

const HINTS = 'service.kubernetes.io/topology-aware-hints';

export function warningsOfService(
  { metadata, spec }: Service,
  _previous: Service | undefined,
  release: Release,
): readonly string[] {
  const {
    type,
    clusterIP = '',
    clusterIPs = [],
    externalIPs = [],
    loadBalancerIP,
    loadBalancerSourceRanges = [],
    sessionAffinity,
  } = spec;
  const warnings: string[] = [];
  if (metadata.annotations?.[HINTS] !== undefined)
    warnings.push(`annotation ${HINTS} is deprecated, please use service.kubernetes.io/topology-mode instead`);
  if (clusterIP !== '' && clusterIP !== 'None') append(warnings, warningsOfIps('spec.clusterIPs', clusterIPs));
  const isHeadless = type === 'ClusterIP' && clusterIP === 'None';
  if (isHeadless) {
    if (loadBalancerIP) warnings.push('spec.loadBalancerIP is ignored for headless services');
    if (externalIPs.length > 0) warnings.push('spec.externalIPs is ignored for headless services');
    if (sessionAffinity !== 'None') warnings.push('spec.SessionAffinity is ignored for headless services');
  }
  append(warnings, warningsOfIps('spec.externalIPs', externalIPs));
  if (externalIPs.length > 0 && !isHeadless && type !== 'ExternalName' && release.has('ExternalIPsWarning'))
    warnings.push('spec.externalIPs is deprecated and may no longer be implemented in some clusters');
  if (loadBalancerIP) warnings.push(...warningsOfIp('spec.loadBalancerIP', loadBalancerIP));
  for (const [index, cidr] of loadBalancerSourceRanges.entries())
    warnings.push(...warningsOfCidr(`spec.loadBalancerSourceRanges[${index}]`, cidr));
  if (type === 'ExternalName' && externalIPs.length > 0)
    warnings.push('spec.externalIPs is ignored when spec.type is "ExternalName"');
  if (type !== 'ExternalName' && spec.externalName)
    warnings.push('spec.externalName is ignored when spec.type is not "ExternalName"');
  if (spec.trafficDistribution === 'PreferClose' && release.has('PreferCloseWarning'))
    warnings.push('spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"');
  return warnings;
}

export function warningsOfServiceStatus({ status }: Service): readonly string[] {
  return (status.loadBalancer.ingress ?? []).flatMap(({ ip }, index) =>
    ip ? warningsOfIp(`status.loadBalancer.ingress[${index}]`, ip) : [],
  );
}
