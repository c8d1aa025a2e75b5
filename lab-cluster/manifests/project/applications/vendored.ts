// Recognises a copy of another project's installation, such as Flux's gotk-components.yaml or Argo CD's install.yaml.

const PROJECTS =
  `fluxcd/ argoproj/argo jetstack/cert-manager ingress-nginx/controller nginx-ingress-controller metallb/ calico/ tigera/
cilium/ flannel longhornio/ metrics-server sealed-secrets-controller external-secrets/ kedacore/ prometheus-operator/ cloudnative-pg/cloudnative-pg
kubernetesui/ istio/pilot knative-releases/ tektoncd/ kyverno/ gatekeeper rook/ceph local-path-provisioner sig-storage/ kube-vip/ strimzi/operator
system-upgrade-controller eck-operator rabbitmqoperator/ envoyproxy/gateway projectcontour/ aws-load-balancer-controller`.split(
    /\s/,
  );

/** It brings its own permissions, and most of its images are those of a known project. */
export function isVendored(text: string): boolean {
  if (!/^kind: (?:ClusterRole|CustomResourceDefinition)\s/m.test(text)) return false;
  const images = imagesIn(text);
  return images.filter((image) => PROJECTS.some((name) => image.includes(name))).length * 2 > images.length;
}

/** Whether one of these charts installs the same project, so that the copy may be an old one. */
export function isReplacedByChart(text: string, charts: ReadonlySet<string>): boolean {
  return imagesIn(text).some((image) => charts.has(image.replace(/^.*\/|(?:-controller)?(?:[:@"'].*)?$/g, '')));
}

function imagesIn(text: string): readonly string[] {
  return text.match(/(?<= image: )\S+/g) ?? [];
}

/** The user's objects need these parts of an installation. */
export function isKeptOfVendored(kind: string | undefined): boolean {
  return kind === 'Namespace' || kind === 'CustomResourceDefinition';
}
