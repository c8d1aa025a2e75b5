// The steps that install the Ingress controller on a real cluster, and that open the application there.
import { INGRESS_NGINX, type IngressController } from '../../../api/networking/ingress/controllers.ts';
import { shellLine } from '../../../base/text/shell-word.ts';
import { rankedEntrances } from '../../../manifests/application/entrances/ranked-entrances.ts';
import { askedController, takesAnyController } from '../../../manifests/project/needs/ingress-needs.ts';
import type { Need } from '../../../manifests/project/needs/need-types.ts';
import type { RealCluster } from '../../../pictures/real-clusters.ts';
import type { Written } from '../try-types.ts';
import { kubectlOn, type Step } from './step.ts';

type Named = Parameters<typeof kubectlOn>[0];

interface IngressSteps {
  readonly steps: readonly Step[];
  /** The needs that the steps meet. */
  readonly met: readonly Need[];
  /** The Service of the installed controller. */
  readonly service?: Named;
}

const LOCAL_PORT = 8080;

export function ingressSteps({ needs }: Written, cluster: RealCluster): IngressSteps {
  const first = needs.find((need) => need.kind === 'IngressClass' && askedController(need) !== undefined);
  const asked = first && askedController(first);
  if (first === undefined || asked === undefined) return { steps: [], met: [] };
  // Only ingress-nginx has a manifest for kind, which also serves Ingresses without a class.
  const controller = cluster === 'kind' && takesAnyController(first) ? INGRESS_NGINX : asked;
  const { namespace } = cluster === 'minikube' ? controller.minikube : controller.deployment;
  const metadata = { namespace, name: controller.deployment.name };
  const step: Step = {
    comment: `Install ${controller.name} as the Ingress controller${cluster === 'registry' ? ', unless your cluster has one' : ''}.`,
    notes: controller.caveat === undefined ? [] : [`${controller.caveat}.`],
    commands: [
      ...installCommands(controller, cluster),
      kubectlOn({ kind: 'Deployment', metadata }, 'rollout', 'status'),
    ],
  };
  const met = needs.filter((need) => need.kind === 'IngressClass' && askedController(need) === asked);
  return { steps: [step], met, service: { kind: 'Service', metadata } };
}

function installCommands(controller: IngressController, cluster: RealCluster): readonly string[] {
  if (cluster === 'minikube') return [`minikube addons enable ${controller.minikube.addOn}`];
  if (controller === INGRESS_NGINX)
    return [`kubectl apply -f ${controller.manifestUrl.replace('PROVIDER', cluster === 'kind' ? 'kind' : 'cloud')}`];
  return [
    'helm repo add traefik https://traefik.github.io/charts',
    `helm upgrade --install traefik traefik/traefik -n ${controller.deployment.namespace} --create-namespace`,
  ];
}

/** A port-forward works on every cluster, whether or not it has load balancers. */
export function openStep({ model }: Written, controller: Named | undefined): Step {
  const ranked = rankedEntrances(model).filter(({ serves }) => serves === 'page' || serves === 'unknown');
  const services = ranked.filter(({ object }) => object.kind === 'Service');
  const [best] = ranked;
  // A route without its controller leads nowhere, so the Service behind its best rule takes its place.
  const behind = best?.entrance.detail.match(/[a-z\d-]+/g) ?? ([] as readonly string[]);
  const isUsable = best?.object.kind === 'Service' || (best?.object.kind === 'Ingress' && controller !== undefined);
  const main = isUsable ? best : (services.find(({ object }) => behind.includes(object.metadata.name)) ?? services[0]);
  if (main === undefined) return { comment: 'See what runs.', commands: ['kubectl get pods -A'] };
  const { scheme = 'http', host, port, path = '/' } = main.entrance.request;
  const isIngress = main.object.kind === 'Ingress';
  const url = `${scheme}://localhost:${LOCAL_PORT}${path}`;
  const curl = shellLine(['curl', ...(scheme === 'https' ? ['-k'] : []), '-H', `Host: ${host}`, url]);
  const target = isIngress ? { http: 80, https: 443 }[scheme] : port;
  return {
    comment: 'Open your app. This command keeps running until you press Ctrl+C.',
    notes: [isIngress && host !== undefined ? `In another terminal: ${curl}` : `Then visit ${url}`],
    commands: [
      `${kubectlOn(isIngress && controller ? controller : main.object, 'port-forward')} ${LOCAL_PORT}:${target}`,
    ],
  };
}
