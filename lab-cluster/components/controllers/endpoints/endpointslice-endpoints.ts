// Describes the pods behind a Service as endpoints, with the hints that spec.trafficDistribution asks for.
// Models staging/src/k8s.io/endpointslice/utils.go.
import type { Pod } from '../../../api/core/pod/types.ts';
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { Endpoint } from '../../../api/discovery/endpoint-slice/types.ts';
import type { PortGroup } from './endpointslice-plan.ts';
import { hasEndpoint, hostnameOf, PortGroups, resolvePorts } from './service-members.ts';

/** The endpoints of a Service's pods, by their ports. */
export function groupsOf(
  service: Service,
  members: Iterable<Pod>,
  zoneOf: (node: string) => string | undefined,
): readonly PortGroup[] {
  const groups = new PortGroups<{ readonly ports: PortGroup['ports']; readonly endpoints: Endpoint[] }>();
  for (const pod of members) {
    if (!hasEndpoint(pod, 'with-terminating')) continue;
    const ports = resolvePorts(service, pod);
    // A pod that lacks the named ports is listed too, in a slice without ports.
    groups
      .of(ports, () => ({ ports, endpoints: [] }))
      .endpoints.push(endpointOf(service, pod, zoneOf(pod.spec.nodeName ?? '')));
  }
  return groups.all();
}

/** Caches one object for each version of a pod, so that a pass over a large Service creates none. */
const endpointsOfPods = new WeakMap<Pod, Endpoint>();

/**
 * The hints for kube-proxy that spec.trafficDistribution asks for. Models staging/src/k8s.io/endpointslice/trafficdist.
 */
function hintsOf({ spec }: Service, { conditions, zone, nodeName }: Endpoint): Endpoint['hints'] {
  if (spec.trafficDistribution === undefined || conditions?.ready !== true) return undefined;
  const forNodes =
    spec.trafficDistribution === 'PreferSameNode' && nodeName !== undefined ? { forNodes: [{ name: nodeName }] } : {};
  if (zone === undefined && forNodes.forNodes === undefined) return undefined;
  return { ...(zone === undefined ? {} : { forZones: [{ name: zone }] }), ...forNodes };
}

function endpointOf(service: Service, pod: Pod, zone: string | undefined): Endpoint {
  const hostname = hostnameOf(service, pod);
  const serving = isPodReady(pod);
  const terminating = pod.metadata.deletionTimestamp !== undefined;
  const ready = service.spec.publishNotReadyAddresses === true || (serving && !terminating);
  const known = endpointsOfPods.get(pod);
  if (
    known !== undefined &&
    known.hostname === hostname &&
    known.conditions?.ready === ready &&
    known.zone === zone &&
    service.spec.trafficDistribution === undefined &&
    known.hints === undefined
  )
    return known;
  const { namespace, name, uid } = pod.metadata;
  const endpoint: Endpoint = {
    addresses: [pod.status.podIP ?? ''],
    conditions: { ready, serving, terminating },
    ...(hostname === undefined ? {} : { hostname }),
    targetRef: { kind: 'Pod', ...(namespace === undefined ? {} : { namespace }), name, uid },
    ...(pod.spec.nodeName === undefined ? {} : { nodeName: pod.spec.nodeName }),
    ...(zone === undefined ? {} : { zone }),
  };
  const hints = hintsOf(service, endpoint);
  if (hints !== undefined) return { ...endpoint, hints };
  endpointsOfPods.set(pod, endpoint);
  return endpoint;
}
