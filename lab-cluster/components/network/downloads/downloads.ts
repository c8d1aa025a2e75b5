// The manifests of well-known add-ons, by their usual URLs. Each is a short stand-in, and the same for every version in
// the URL.
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import { metricsServer } from '../../addons/metrics-server.ts';
import { releasedPackage } from '../../client/package-file.ts';
import { etcdRelease } from './etcd-release.ts';
import { ingressController, publishedNginx } from './ingress-controllers.ts';
import { textOf, withoutDefault } from './manifest-text.ts';
import { metalLb } from './metallb-manifest.ts';

const RELEASE = 'releases/(?:latest/download|download/[^/]+)';
const RAW = 'raw.githubusercontent.com';
const REF = '(?:refs/\\w+/)?[^/]+';
const CALICO = `(?:${RAW}/projectcalico/calico/${REF}|(?:docs.projectcalico.org|projectcalico.docs.tigera.io)(?:/archive)?(?:/v[^/]+)?)/manifests`;
const INGRESS = `${RAW}/kubernetes/ingress-nginx/${REF}/deploy/static/provider`;
const NOTICE =
  '# A short stand-in of kubelab for the manifest at this URL, the same for every version. It is not for real clusters.\n';

/** A pattern for the URL without its scheme, in which a dot is a dot, and the text. */
const DOWNLOADS: readonly (readonly [string, () => string])[] = [
  [`github.com/(?:flannel-io|coreos)/flannel/${RELEASE}/kube-flannel.yml`, () => textOf('flannel')],
  [`${RAW}/(?:flannel-io|coreos)/flannel/${REF}/Documentation/kube-flannel.yml`, () => textOf('flannel')],
  [`${CALICO}/calico.yaml`, () => textOf('calico')],
  [`${CALICO}/tigera-operator.yaml`, () => textOf('tigera-operator')],
  [`${CALICO}/operator-crds.yaml`, () => textOf('calico-kinds')],
  [`${CALICO}/custom-resources.yaml`, () => textOf('calico-resources')],
  [
    `github.com/kubernetes-sigs/metrics-server/${RELEASE}/components.yaml`,
    () => metricsServer.objects.map((each) => yamlText(each)).join('---\n'),
  ],
  [`${INGRESS}/cloud/deploy.yaml`, publishedNginx],
  [`${INGRESS}/kind/deploy.yaml`, () => ingressController('ingress-nginx', { provider: 'kind' })],
  [
    'kind.sigs.k8s.io/examples/ingress/deploy-ingress-nginx.yaml',
    () => ingressController('ingress-nginx', { provider: 'kind' }),
  ],
  [`${INGRESS}/baremetal/deploy.yaml`, () => ingressController('ingress-nginx', { provider: 'baremetal' })],
  ...(['cloud', 'baremetal', 'kind'] as const).map(
    (provider) =>
      [`kubelab.example/traefik/${provider}.yaml`, () => ingressController('Traefik', { provider })] as const,
  ),
  [`${RAW}/metallb/metallb/${REF}/config/manifests/metallb-native.yaml`, metalLb],
  [`github.com/kubernetes-sigs/gateway-api/${RELEASE}/standard-install.yaml`, () => textOf('crds')],
  [
    `${RAW}/rancher/local-path-provisioner/${REF}/deploy/local-path-storage.yaml`,
    () => withoutDefault(textOf('local-path-storage')),
  ],
  ...['DeviceClass', 'ServiceAccount', 'ClusterRole', 'ClusterRoleBinding', 'PriorityClass', 'DaemonSet'].map(
    (kind) =>
      [
        `(?:k8s|kubernetes).io/examples/dra/driver-install/${kind.toLowerCase()}.yaml`,
        () => gpuDriverPart(kind),
      ] as const,
  ),
];

/** A pattern for a kustomization's folder on GitHub, and the manifest with the same objects. */
const OVERLAYS: readonly (readonly [RegExp, string])[] = [
  [
    /^(?:kubernetes-sigs\/gateway-api\/config\/crd|nginx(?:inc)?\/nginx-gateway-fabric\/config\/crd\/gateway-api\/standard)$/,
    'github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml',
  ],
  [
    /^(kubernetes-sigs\/metrics-server)\/manifests\/(?:base|(?:overlays\/)?release)$/,
    'github.com/$1/releases/latest/download/components.yaml',
  ],
  [
    /^(flannel-io\/flannel)\/Documentation\/kustomization\/kube-flannel$/,
    `${RAW}/$1/HEAD/Documentation/kube-flannel.yml`,
  ],
  [/^(kubernetes\/ingress-nginx)\/(deploy\/static\/provider\/\w+)$/, `${RAW}/$1/HEAD/$2/deploy.yaml`],
  [/^(metallb\/metallb)\/config\/native$/, `${RAW}/$1/HEAD/config/manifests/metallb-native.yaml`],
  [/^(rancher\/local-path-provisioner)\/deploy$/, `${RAW}/$1/HEAD/deploy/local-path-storage.yaml`],
];

export const downloads = {
  /** Undefined if the simulated internet has no file at this URL. */
  find(url: string): string | undefined {
    const place = url.replace(/^https?:\/\/|[?#].*$/g, '');
    const make = DOWNLOADS.find(([pattern]) => new RegExp(`^${pattern.replaceAll('.', '\\.')}$`).test(place))?.[1];
    return make && `${NOTICE}${make()}`;
  },
  /** `folder`: `OWNER/REPOSITORY/PATH` on GitHub. */
  findOverlay(folder: string): string | undefined {
    const overlay = OVERLAYS.find(([pattern]) => pattern.test(folder));
    return overlay && downloads.find(folder.replace(...overlay));
  },
  /** `address` has no scheme. */
  findArchive: (address: string): string | undefined => etcdRelease(address) ?? releasedPackage(address),
  /** The objects that run Calico on each node. */
  calico: (): string => textOf('calico'),
  ingressController,
  gatewayKinds: (): string => textOf('crds'),
  gatewayController: (): string => textOf('controller'),
};

/** The tutorial on kubernetes.io applies one object at a time. */
function gpuDriverPart(kind: string): string {
  return (
    textOf('gpu-driver')
      .split('---\n')
      .find((object) => object.includes(`\nkind: ${kind}\n`)) ?? ''
  );
}
