// Draws the ways from outside into an application: Services with an outside address, Ingress controllers and Gateways.
import { TRAEFIK } from '../../../api/networking/ingress/controllers.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { PROXY_OF } from '../../../api/gateway/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { CardKey } from '../../../pictures/diagram-types.ts';
import { OUTSIDE } from '../../../pictures/line-key.ts';
import type { Link } from '../model-types.ts';
import { grouped } from '../surroundings.ts';
import { workloadOf } from '../workload.ts';
import { bareCard, type Sketch } from './sketch.ts';

interface Product {
  /** In the name of its classes, or in their controller. */
  readonly word: string;
  readonly image: RegExp;
}

const PRODUCTS: readonly Product[] = [
  { word: 'nginx', image: /ingress-nginx\/controller|nginx-ingress(?:-controller)?(?:[:@]|$)/ },
  { word: 'traefik', image: TRAEFIK.image },
  { word: 'haproxy', image: /haproxy.*ingress/ },
  { word: 'kong', image: /(?:^|\/)kong(?:-gateway)?(?:[:@]|$)/ },
];
const RELEASE = 'app.kubernetes.io/name';

/** The workload that serves each Ingress or Gateway. Its card also stands for the other objects of its installation. */
export function foldControllers(sketch: Sketch): ReadonlyMap<CardKey, CardKey> {
  const candidates = sketch.shown('workload').flatMap(([key, object]) => {
    const containers = workloadOf(object)?.spec.containers ?? [];
    const product = PRODUCTS.find(({ image }) => containers.some((container) => image.test(container.image ?? '')));
    return product === undefined
      ? []
      : [{ key, word: product.word, options: containers.flatMap(({ args = [] }) => args) }];
  });
  const controllers = new Map<CardKey, CardKey>();
  for (const [key, route] of candidates.length === 0 ? [] : sketch.shown('route')) {
    const link = classLink(sketch, route);
    if (link === undefined || link.state === 'broken') continue;
    const [named] = link.targets;
    const written = valueAt(named, ['spec', 'controller']) ?? valueAt(named, ['spec', 'controllerName']);
    const name = typeof written === 'string' ? written : link.wants.name;
    const fitting = candidates.filter(({ word }) => {
      if (route.kind === 'Gateway') return word === TRAEFIK.className && name.includes(word);
      return name === '' ? hasAddress(route) || word === TRAEFIK.className : name.includes(word);
    });
    const chosen = fitting.find(({ options }) => options.includes(`--controller-class=${name}`)) ?? fitting[0];
    if (chosen !== undefined) controllers.set(key, chosen.key);
  }
  for (const key of new Set(controllers.values())) foldInstallation(sketch, key);
  foldProxies(sketch);
  return controllers;
}

export function addEntrances(sketch: Sketch, controllers: ReadonlyMap<CardKey, CardKey>): void {
  const enter = (to: CardKey, link?: Link): void => {
    sketch.cards.set(OUTSIDE, bareCard(OUTSIDE, 'outside', 'Outside', 'exists'));
    sketch.connect(OUTSIDE, to, 'enters', link);
  };
  for (const [key, route] of sketch.shown('route')) {
    const link = classLink(sketch, route);
    const controller = controllers.get(key);
    if (controller !== undefined) {
      enter(controller);
      sketch.connect(controller, key, 'routes');
    } else if (link !== undefined) enter(key, link);
  }
  for (const [key, service] of sketch.shown('service')) {
    const { type, externalIPs = [] } = (service as Service).spec;
    if (type === 'LoadBalancer' || type === 'NodePort' || externalIPs.length > 0) enter(key);
  }
  for (const [key, object] of sketch.shown('workload')) {
    const { containers = [], hostNetwork } = workloadOf(object)?.spec ?? {};
    if (hostNetwork !== true && containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort))) enter(key);
  }
}

function classLink({ application }: Sketch, route: KubeObject): Link | undefined {
  return application.linksOf(route).find(({ wants }) => wants.kind === `${route.kind}Class`);
}

function hasAddress(ingress: KubeObject): boolean {
  return valueAt(ingress, ['status', 'loadBalancer', 'ingress', 0]) !== undefined;
}

/** The Services of the controller, its configuration, and the Jobs that make its certificates. */
function foldInstallation(sketch: Sketch, controller: CardKey): void {
  const object = sketch.objects.get(controller) as KubeObject;
  const { namespace, labels } = object.metadata;
  const linksOf = (from: KubeObject): readonly Link[] => sketch.application.linksOf(from);
  for (const [key, service] of sketch.shown('service'))
    if (linksOf(service).some(({ role, targets }) => role === 'selects' && targets.includes(object)))
      sketch.absorb([key], controller);
  for (const [key, { kind, metadata }] of sketch.shown('workload')) {
    const isOfRelease = labels?.[RELEASE] !== undefined && metadata.labels?.[RELEASE] === labels[RELEASE];
    if (kind === 'Job' && metadata.namespace === namespace && isOfRelease) sketch.absorb([key], controller);
  }
  for (const { role, wants } of linksOf(object))
    if (role === 'needs' && (wants.kind === 'Secret' || wants.kind === 'ConfigMap'))
      sketch.absorb([sketch.keyOfName(wants)], controller);
}

/** The controller of a Gateway makes a Deployment and a Service for it. */
function foldProxies(sketch: Sketch): void {
  const gateways = grouped(sketch.shown('route'), ([, { kind, metadata }]) =>
    kind === 'Gateway' ? [`${metadata.namespace}/${metadata.name}`] : [],
  );
  if (gateways.size === 0) return;
  for (const [key, { metadata }] of [...sketch.shown('workload'), ...sketch.shown('service')]) {
    const [gateway] = gateways.get(metadata.annotations?.[PROXY_OF] ?? '')?.[0] ?? [];
    if (gateway !== undefined) sketch.absorb([key], gateway);
  }
}
