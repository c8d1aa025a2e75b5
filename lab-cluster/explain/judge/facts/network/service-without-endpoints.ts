// Why can a Service not be reached? Its workload has no ready pod, nothing routes its address, or its load balancer has
// none.
import type { KubeNode } from '../../../../api/core/node/types.ts';
import { isPodReady } from '../../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { Service } from '../../../../api/core/service/types.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { newestEvent } from '../../object-events.ts';
import { type Ask, defineQuestion, type Finding, type WhySource } from '../../question.ts';
import { selectedPods, selectorLink } from '../../request/failed-call.ts';
import { citing } from '../../request/reason.ts';
import { addressCauses, endpointCauses } from '../../wording/services.ts';
import { failingPart } from '../../wording/shared.ts';

export const serviceWithoutEndpoints = defineQuestion<Service>({
  kinds: ['Service'],
  cause: 'no-pods',
  answer(service, source, ask) {
    const { selector = {}, type } = service.spec;
    // A Service without a selector gets its endpoints from the user.
    if (type === 'ExternalName' || Object.keys(selector).length === 0) return undefined;
    const selected = selectedPods(service, source);
    return selected.length === 0 ? withoutPods(service, source, ask) : unready(service, selected, ask);
  },
});

function withoutPods(service: Service, source: WhySource, ask: Ask): Finding {
  const link = selectorLink(service, source);
  const workload = link?.targets.find(({ kind }) => kind !== 'Pod');
  // The model leaves the link open if an operator may create the pods.
  if (link?.state === 'unknown') return { ...endpointCauses.podsUnknown({ why: link.why }), isAssumed: true };
  // A selector that matches nothing at all is a mistake, which an earlier question reports.
  if (workload === undefined) return { ...endpointCauses.noPods(service), ...citing(service, ['spec', 'selector']) };
  const found = ask(workload);
  if (found !== undefined) return failingPart('noEndpoints', workload, found);
  if (link?.targets.every((each) => valueAt(each, ['spec', 'replicas']) === 0))
    return { ...endpointCauses.scaledToZero(), ...citing(workload, ['spec', 'replicas']), cause: 'scaled-to-zero' };
  return endpointCauses.idleWorkload(workload);
}

function unready({ spec, metadata }: Service, selected: readonly Pod[], ask: Ask): Finding | undefined {
  if (spec.publishNotReadyAddresses === true || selected.some(isPodReady)) return undefined;
  for (const pod of selected) {
    const found = ask(pod);
    if (found !== undefined) return failingPart('noReadyEndpoints', pod, found);
  }
  return { ...endpointCauses.podsStarting({ metadata }), type: 'transient' };
}

export const serviceWithoutProxy = defineQuestion<Service>({
  kinds: ['Service'],
  cause: 'component-down',
  answer({ spec }, source) {
    if (!spec.clusterIP || spec.clusterIP === 'None' || spec.selector === undefined) return undefined;
    if (source.list('daemonsets', 'kube-system').some(({ metadata }) => metadata.name === 'kube-proxy'))
      return undefined;
    // A cluster without add-ons runs kube-proxy as a plain process, which may not have written its rules yet.
    const runsAsPod = source.list('pods', 'kube-system').length > 0;
    return runsAsPod && source.hasServiceRules?.() === false ? addressCauses.noProxy() : undefined;
  },
});

export const serviceWithoutAddress = defineQuestion<Service>({
  kinds: ['Service'],
  cause: 'no-load-balancer',
  answer(service, source) {
    const { spec, status, metadata } = service;
    if (spec.type !== 'LoadBalancer' || (status.loadBalancer.ingress ?? []).length > 0) return undefined;
    if (source.isStopped('cloud-controller-manager')) return addressCauses.cloudManagerStopped();
    const metalLb = metalLbOf(source);
    if (metalLb === undefined && !hasProvider(source)) return withoutProvider(service, source);
    if (metalLb !== undefined && !isConfigured(source, metalLb)) return addressCauses.noPools(metalLb.metadata);
    const failure = newestEvent(source, service, [
      'SyncLoadBalancerFailed',
      'UnAvailableLoadBalancer',
      'AllocationFailed',
    ])?.message;
    return { ...addressCauses.notCreated({ failure, metadata }), type: 'awaits-controller' };
  },
});

function withoutProvider(service: Service, source: WhySource): Finding {
  const open = selectedPods(service, source).flatMap(({ spec }) => spec.containers.flatMap(({ ports = [] }) => ports));
  const isOnNodes = service.spec.ports?.every(({ port }) => open.some(({ hostPort }) => hostPort === port));
  if (isOnNodes) return { ...addressCauses.onHostPorts(), type: 'harmless' };
  return isMinikube(source) ? addressCauses.noTunnel(service.metadata) : addressCauses.noProvider();
}

export function isMinikube(source: WhySource): boolean {
  return source.list('nodes').some((node) => node.metadata.labels?.['minikube.k8s.io/name'] !== undefined);
}

/** Providers label their nodes with the region. */
function hasProvider(source: WhySource): boolean {
  return source
    .list<KubeNode>('nodes')
    .some(({ metadata }) => metadata.labels?.['topology.kubernetes.io/region'] !== undefined);
}

/** The pod of its controller. */
function metalLbOf(source: WhySource): Pod | undefined {
  return source.list<Pod>('pods').find(({ spec }) => isMetalLbController(spec));
}

export function isMetalLbController({ containers }: Pick<Pod['spec'], 'containers'>): boolean {
  return containers.some(({ image = '' }) => image.includes('metallb/controller'));
}

function isConfigured(source: WhySource, { metadata }: Pod): boolean {
  if (source.list('ipaddresspools.metallb.io', metadata.namespace).length > 0) return true;
  return source.list('configmaps', metadata.namespace).some(({ metadata: { name } }) => name === 'config');
}
