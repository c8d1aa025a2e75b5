// The ingress controllers that kubelab simulates, and which of them an Ingress asks for.
import type { Container } from '../../core/pod/spec/container.ts';
import type { Ingress } from './types.ts';

export interface IngressController {
  readonly name: 'Traefik' | 'ingress-nginx';
  /** The usual name of its IngressClass. */
  readonly className: string;
  /** `spec.controller` of that class. */
  readonly controller: string;
  /** Also matches the value that a second installation gets. */
  readonly anyController: RegExp;
  readonly annotationPrefix: string;
  /** The images that the simulation runs as this controller. */
  readonly image: RegExp;
  /** Where the simulated internet has its manifest. `PROVIDER` stands for cloud, baremetal or kind. */
  readonly manifestUrl: string;
  /** If that address is made up, the file in walkthroughs/samples that a real kubectl can apply instead. */
  readonly sample?: string;
  /** The Deployment of that manifest. */
  readonly deployment: { readonly namespace: string; readonly name: string };
  readonly minikube: { readonly addOn: string; readonly namespace: string };
  /** It serves an Ingress without a class, also if its own class is not the default one. */
  readonly takesUnclassed: boolean;
  /** It serves an Ingress also if it has no address to write into the status. */
  readonly servesWithoutAddress: boolean;
  /** The same process can also serve HTTPRoutes. */
  readonly servesGateways: boolean;
  /** A sentence on which of several matching rules it chooses. */
  readonly precedence: string;
  /** What removes the prefix of a path, to follow "remove it with". */
  readonly rewriting: string;
  /** The object and the annotation that choose between HTTP and HTTPS for a backend. */
  readonly backendProtocol: { readonly kind: 'Ingress' | 'Service'; readonly annotation: string };
  /** Its own kind of route, which is not simulated. */
  readonly customRoute?: string;
  /** A sentence for everyone who installs it. */
  readonly caveat?: string;
}

export const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';
export const DEFAULT_CLASS_ANNOTATION = 'ingressclass.kubernetes.io/is-default-class';

export const TRAEFIK: IngressController = {
  name: 'Traefik',
  className: 'traefik',
  controller: 'traefik.io/ingress-controller',
  anyController: /^traefik\.io\/ingress-controller$/,
  annotationPrefix: 'traefik.ingress.kubernetes.io/',
  // Release 1 has other options, and is not simulated.
  image: /^(?:docker\.io\/|ghcr\.io\/traefik\/|(?:.*\/)?library\/)?traefik(?::(?!v?1\b)|@|$)/,
  // Traefik publishes a chart, and no single manifest.
  manifestUrl: 'https://kubelab.example/traefik/PROVIDER.yaml',
  sample: 'traefik.yaml',
  deployment: { namespace: 'traefik', name: 'traefik' },
  minikube: { addOn: 'traefik', namespace: 'kube-system' },
  takesUnclassed: true,
  servesWithoutAddress: true,
  servesGateways: true,
  precedence: 'Traefik prefers the longest one, unless the annotation router.priority says otherwise',
  rewriting: 'a Middleware of the type stripPrefix',
  backendProtocol: { kind: 'Service', annotation: 'service.serversscheme' },
  customRoute: 'IngressRoute',
};

export const INGRESS_NGINX: IngressController = {
  name: 'ingress-nginx',
  className: 'nginx',
  controller: 'k8s.io/ingress-nginx',
  anyController: /ingress-nginx|^k8s\.io\/.*nginx/,
  annotationPrefix: 'nginx.ingress.kubernetes.io/',
  image: /ingress-nginx\/controller(?:-chroot)?(?:[:@]|$)/,
  manifestUrl:
    'https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/PROVIDER/deploy.yaml',
  deployment: { namespace: 'ingress-nginx', name: 'ingress-nginx-controller' },
  minikube: { addOn: 'ingress', namespace: 'ingress-nginx' },
  takesUnclassed: false,
  servesWithoutAddress: false,
  servesGateways: false,
  precedence: 'ingress-nginx prefers the longest path, and among equal paths the oldest Ingress',
  rewriting: 'the annotation rewrite-target',
  backendProtocol: { kind: 'Ingress', annotation: 'backend-protocol' },
  caveat:
    'ingress-nginx was retired in March 2026 and gets no more fixes, so a new cluster should use another controller',
};

export const INGRESS_CONTROLLERS: readonly IngressController[] = [TRAEFIK, INGRESS_NGINX];

const OTHER_CLASSES = /alb|gce|haproxy|kong|contour|istio|cilium|azure|apisix|higress|tailscale|openshift/;

/** The old annotation counts before the field. */
export function classNameOf({ metadata, spec }: Ingress): string | undefined {
  return metadata.annotations?.[CLASS_ANNOTATION] ?? spec.ingressClassName;
}

/**
 * The controller that the class or the annotations of an Ingress suggest. Undefined if they suggest none, or another
 * product.
 */
export function hintedController(ingress: Ingress): IngressController | undefined {
  const name = classNameOf(ingress) ?? '';
  const keys = Object.keys(ingress.metadata.annotations ?? {});
  if (name.includes(TRAEFIK.className)) return TRAEFIK;
  if (OTHER_CLASSES.test(name)) return undefined;
  const annotated = (controller: IngressController): boolean =>
    keys.some((key) => key.startsWith(controller.annotationPrefix));
  // The controller of F5 has the class nginx, too.
  const isOfF5 = keys.some((key) => /^nginx\.(?:org|com)\//.test(key));
  if (name === INGRESS_NGINX.className) return isOfF5 && !annotated(INGRESS_NGINX) ? undefined : INGRESS_NGINX;
  return INGRESS_CONTROLLERS.find(annotated);
}

/** Undefined if the Ingress names a class that neither installation has. */
export function controllerToInstall(ingress: Ingress): IngressController | undefined {
  const name = classNameOf(ingress);
  return name === undefined
    ? (hintedController(ingress) ?? TRAEFIK)
    : INGRESS_CONTROLLERS.find(({ className }) => className === name);
}

export function controllerOfClass(controller: string | undefined): IngressController | undefined {
  return INGRESS_CONTROLLERS.find(({ anyController }) => anyController.test(controller ?? ''));
}

/** The controller that runs in these containers. */
export function controllerIn(containers: readonly Pick<Container, 'image'>[] = []): IngressController | undefined {
  return INGRESS_CONTROLLERS.find(({ image }) => containers.some((container) => image.test(container.image ?? '')));
}
