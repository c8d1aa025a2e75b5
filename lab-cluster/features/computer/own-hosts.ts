// Recognises the host names of the user's own cluster, so that curl and wget do not take them for hosts of the real
// internet.
import type { HttpRoute } from '../../api/gateway/types.ts';
import type { Ingress } from '../../api/networking/ingress/types.ts';
import { coversHost } from '../../base/text/host-names.ts';
import { ROUTE_PLURALS } from '../../cluster/observe/requests/request-ends.ts';
import { type ComputerLink, machinesOf } from './computer-link.ts';

/** Undefined unless an Ingress, an HTTPRoute or a Service has this name. */
export function noteOnOwnHost(link: ComputerLink, host: string, port: number): string | undefined {
  if (machinesOf(link) === undefined) return undefined;
  const { store } = link.cluster.parts;
  const isHost = (hostname = ''): boolean => hostname !== '' && coversHost(hostname, host);
  const advice = (owner: string, address: string): string =>
    `${host} is a host of your ${owner}, but DNS does not lead there. Use curl --resolve ${host}:${port}:${address}, or add the line "${address} ${host}" to /etc/hosts.`;
  for (const { metadata, spec, status } of store.listAt<Ingress>(ROUTE_PLURALS.Ingress)) {
    if (spec.rules?.some((rule) => isHost(rule.host)) !== true) continue;
    const address = status.loadBalancer.ingress?.[0]?.ip;
    const pending =
      address === undefined ? ' kubectl get ingress shows ADDRESS once a controller serves the Ingress.' : '';
    return advice(`Ingress ${metadata.name}`, address ?? 'ADDRESS') + pending;
  }
  for (const { metadata, spec } of store.listAt<HttpRoute>(ROUTE_PLURALS.HTTPRoute))
    if (spec?.hostnames?.some(isHost) === true)
      return `${advice(`HTTPRoute ${metadata.name}`, 'ADDRESS')} kubectl get gateway shows ADDRESS.`;
  for (const { metadata } of store.listAt('services'))
    if (host === `${metadata.name}.${metadata.namespace}`)
      return `${host} is the name of a Service, which only pods can resolve. From your computer, use kubectl port-forward.`;
  return undefined;
}
