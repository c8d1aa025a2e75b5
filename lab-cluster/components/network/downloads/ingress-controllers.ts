// The manifests of the ingress controllers, for each way in which clients can reach a cluster.
import { INGRESS_NGINX, type IngressController, TRAEFIK } from '../../../api/networking/ingress/controllers.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { IngressVariant } from '../../../base/text/remedy.ts';
import { textOf, withoutDefault } from './manifest-text.ts';

const AS_DEFAULT = '  annotations:\n    ingressclass.kubernetes.io/is-default-class: "true"';
const PROVIDER = '--providers.kubernetesingress';
const NODE_IP = `          env:
            - name: NODE_IP
              valueFrom: {fieldRef: {fieldPath: status.hostIP}}
`;

export function ingressController(
  name: IngressController['name'],
  variant: IngressVariant = { provider: 'cloud' },
): string {
  const text = name === INGRESS_NGINX.name ? ingressNginx(variant) : traefik(variant);
  return variant.node === undefined
    ? text
    : inPodSpec(text, `nodeSelector: {kubernetes.io/hostname: ${variant.node}}\n`);
}

/**
 * On minikube, it has the values that the add-on gives to the chart. Its Ingresses get an address only from
 * `minikube tunnel`.
 */
function traefik({ provider }: IngressVariant): string {
  // As in the chart, Ingresses may name Middlewares.
  const sample = textOf('traefik').replace(/^( +- )--providers\./m, '$1--providers.kubernetescrd\n$&');
  const publishing = (option: string): string =>
    sample
      .replace('type: LoadBalancer', 'type: NodePort')
      .replace(/--providers.*publishedservice=.*/, `${PROVIDER}.${option}`);
  if (provider === 'cloud') return sample;
  if (provider === 'baremetal')
    return publishing('ingressendpoint.ip=$(NODE_IP)').replace('          args:', `${NODE_IP}$&`);
  if (provider === 'kind') return onNode(publishing('ingressendpoint.hostname=localhost'));
  const { namespace } = TRAEFIK.minikube;
  const objects = sample.slice(sample.indexOf('---\n') + '---\n'.length);
  return onNode(
    objects.replaceAll('namespace: traefik', `namespace: ${namespace}`).replace('=traefik/', `=${namespace}/`),
  );
}

/** On one node, it also serves Ingresses without a class. */
function ingressNginx({ provider, address = 'localhost' }: IngressVariant): string {
  if (provider === 'cloud') return textOf('ingress-nginx');
  const text = publishedNginx().replace('type: LoadBalancer', 'type: NodePort');
  if (provider === 'baremetal') return text;
  return onNode(text)
    .replace(
      /^( +- )--publish-service=.*/m,
      `$1--publish-status-address=${address}\n$1--watch-ingress-without-class=true`,
    )
    .replace('kind: IngressClass\nmetadata:', provider === 'minikube' ? `$&\n${AS_DEFAULT}` : '$&');
}

/** Adds to the sample what guides rely on: a label to wait for, and the ConfigMap with the controller's settings. */
export function publishedNginx(): string {
  const metadata = { name: 'ingress-nginx-controller', namespace: 'ingress-nginx' };
  return withoutDefault(textOf('ingress-nginx'))
    .replace(/^ {8}app.kubernetes.io\/name: .*\n/m, '$&        app.kubernetes.io/component: controller\n')
    .replace('resources: [services,', '$& configmaps,')
    .replace('apiVersion: apps/v1', `${yamlText({ apiVersion: 'v1', kind: 'ConfigMap', metadata })}---\n$&`)
    .replace(/^( +- )--controller-class=.*/m, `$&\n$1--configmap=${metadata.namespace}/${metadata.name}`);
}

/**
 * The controller listens on the ports 80 and 443 of its node.
 * Simplified: it prefers a node with the label ingress-ready, and then the control plane. Real versions need that
 * label, or take any node.
 */
function onNode(text: string): string {
  const role = 'node-role.kubernetes.io/control-plane';
  const preferred = (key: string, weight: number): object => ({
    weight,
    preference: { matchExpressions: [{ key, operator: 'Exists' }] },
  });
  const placement = yamlText({
    affinity: {
      nodeAffinity: {
        preferredDuringSchedulingIgnoredDuringExecution: [preferred('ingress-ready', 100), preferred(role, 50)],
      },
    },
    tolerations: [{ key: role, effect: 'NoSchedule' }],
  });
  return inPodSpec(text, placement)
    .replace(
      'spec:\n  selector:\n    matchLabels:',
      'spec:\n  strategy:\n    type: Recreate\n  selector:\n    matchLabels:',
    )
    .replace(/^( +)containerPort: (?:80|8000)$/m, '$&\n$1hostPort: 80')
    .replace(/^( +)containerPort: 8?443$/m, '$&\n$1hostPort: 443');
}

function inPodSpec(text: string, fields: string): string {
  return text.replace(/^ {6}containers:/m, `${fields.replace(/^(?=.)/gm, '      ')}$&`);
}
