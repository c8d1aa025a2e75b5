// Summarises Services, their endpoints, and the objects that route requests to them.
import type { Endpoints } from '../../../api/core/endpoints/kind.ts';
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import type { Gateway, HttpRoute } from '../../../api/gateway/types.ts';
import type { Ingress, IngressBackend } from '../../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { servicesBehind } from '../../../manifests/application/assumptions/assumed-backends.ts';
import { grouped, type Surroundings } from '../../../manifests/application/surroundings.ts';
import { createListIndex } from '../list-index.ts';
import { podsBehind } from '../owned-pods.ts';
import type { WhySource } from '../question.ts';
import { named, type Summary, titles } from './summary.ts';

const MAX_RULES = 5;

const ofService = createListIndex<EndpointSlice>(({ metadata }) => metadata.labels?.['kubernetes.io/service-name']);

export const routingSummaries = {
  Service(service: Service, source: WhySource): Summary {
    const { spec, metadata } = service;
    if (spec.type === 'ExternalName')
      return {
        state: 'is only an alias in DNS',
        facts: ['It maps no ports, and clients still send its own name in the Host header and for TLS'],
      };
    const routes = source.application().around.index(routesByService).get(metadata.uid) ?? [];

    const mapsPorts = spec.ports?.some(({ port, targetPort }) => typeof targetPort === 'number' && targetPort !== port);
    return {
      state: serviceState(service, source),
      facts: [
        routes.length > 0 && `It is a backend of ${titles(routes)}`,
        spec.clusterIP === 'None' &&
          mapsPorts &&
          'A headless Service maps no ports, so clients must call its targetPort',
        spec.sessionAffinity === 'ClientIP' && 'With sessionAffinity ClientIP, each client stays with one pod',
        spec.externalTrafficPolicy === 'Local' &&
          'With externalTrafficPolicy Local, only nodes with one of its pods answer from outside',
        spec.internalTrafficPolicy === 'Local' &&
          'With internalTrafficPolicy Local, a client reaches only the pods on its own node',
        spec.publishNotReadyAddresses === true &&
          'With publishNotReadyAddresses, pods that are not ready get requests too',
      ],
    };
  },
  EndpointSlice(slice: EndpointSlice): Summary {
    const service = slice.metadata.labels?.['kubernetes.io/service-name'];
    const user =
      service === undefined
        ? ', but no label kubernetes.io/service-name ties it to a Service'
        : ` for Service ${service}`;
    return { state: `lists ${named('ready endpoint', readyAddresses(slice))}${user}` };
  },
  Endpoints({ subsets = [] }: Endpoints): Summary {
    const ready = subsets.flatMap(({ addresses = [] }) => addresses.map(({ ip }) => ip));
    return { state: `lists ${named('ready endpoint', ready)} for a Service of the same name` };
  },
  Ingress(ingress: Ingress, source: WhySource): Summary {
    const { rules = [], defaultBackend } = ingress.spec;
    const paths = rules.flatMap(({ host = '', http }) =>
      (http?.paths ?? []).map(
        ({ path = '/', pathType, backend }) => `${host}${path} (${pathType}) goes to ${backendText(backend)}`,
      ),
    );
    const hosts = rules.some(({ host }) => !host) ? [] : rules.flatMap(({ host }) => host ?? []);
    return {
      state: routing(ingress, hosts, source),
      facts: [...paths.slice(0, MAX_RULES), defaultBackend && `Its default backend is ${backendText(defaultBackend)}`],
    };
  },
  HTTPRoute(route: HttpRoute, source: WhySource): Summary {
    const { hostnames = [], parentRefs = [] } = route.spec;
    const parents = new Set(parentRefs.map(({ name }) => `Gateway ${name}`));
    return { state: `${routing(route, hostnames, source)}, through ${listed([...parents])}` };
  },
  Gateway({ status }: Gateway): Summary {
    const listeners = (status?.listeners ?? []).map(
      ({ name, attachedRoutes = 0 }) => `${name} (${counted(attachedRoutes, 'route')})`,
    );
    return { state: `has ${named('listener', listeners)}` };
  },
};

function routing(route: KubeObject, hosts: readonly string[], source: WhySource): string {
  const services = titles(servicesBehind(route, source.application().around));
  return `routes ${listed([...new Set(hosts)], 3) || 'requests'} to ${services || 'no Service'}`;
}

function backendText({ service, resource }: IngressBackend): string {
  return service
    ? `port ${service.port?.name ?? service.port?.number} of Service ${service.name}`
    : `${resource?.kind} ${resource?.name}`;
}

function readyAddresses({ endpoints }: EndpointSlice): readonly string[] {
  return (endpoints ?? []).flatMap(({ addresses, conditions }) => (conditions?.ready === false ? [] : addresses));
}

function routesByService(around: Surroundings): ReadonlyMap<string, readonly KubeObject[]> {
  const routes = [...around.ofKind('Ingress'), ...around.ofKind('HTTPRoute')];
  return grouped(routes, (route) => servicesBehind(route, around).map(({ metadata }) => metadata.uid));
}

function serviceState(service: Service, source: WhySource): string {
  const { length } = podsBehind(service, source).filter(isPodReady);
  if (length > 0) return `selects ${counted(length, 'ready pod')}`;
  const slices = ofService(source.list('endpointslices', service.metadata.namespace), service.metadata.name);
  const isEmpty =
    Object.keys(service.spec.selector ?? {}).length === 0 && !slices.some(({ endpoints }) => endpoints?.length);
  if (isEmpty) return 'has no selector and no endpoints, so it reaches nothing yet';
  return `leads to ${named('endpoint', slices.flatMap(readyAddresses))}`;
}
