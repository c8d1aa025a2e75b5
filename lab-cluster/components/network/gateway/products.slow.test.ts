// Tests that the images of well-known implementations serve their own classes, side by side in one cluster.
import { beforeEach, expect, test } from 'vitest';
import { GatewayLab, reasons } from '../../../testing/fixtures/gateway-lab.ts';

let lab: GatewayLab;

const NAMES = {
  eg: 'gateway.envoyproxy.io/gatewayclass-controller',
  nginx: 'example.com/my-nginx',
  traefik: 'traefik.io/gateway-controller',
};
const TRAEFIK = '--providers.kubernetesgateway';

function looseCrd(kind: string, plural: string, group: string, version: string): string {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const spec = {
    group,
    scope: 'Namespaced',
    names: { kind, plural },
    versions: [{ name: version, served: true, storage: true, schema }],
  };
  return JSON.stringify({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec,
  });
}

beforeEach(() => {
  lab = new GatewayLab();
  lab.install('crds.yaml');
  lab.applyText(looseCrd('EnvoyProxy', 'envoyproxies', 'gateway.envoyproxy.io', 'v1alpha1'));
  lab.applyText(looseCrd('NginxProxy', 'nginxproxies', 'gateway.nginx.org', 'v1alpha2'));
  lab.addBackend('web');
  lab.run(`kubectl create namespace infra
    kubectl create clusterrolebinding infra --clusterrole=cluster-admin --serviceaccount=infra:default
    kubectl -n infra create job certs --image=envoyproxy/gateway:v1.9.0 -- envoy-gateway certgen
    kubectl -n infra run eg --image=envoyproxy/gateway:v1.9.0 -- server
    kubectl -n infra run nginx --image=ghcr.io/nginx/nginx-gateway-fabric:2.6.7 -- controller --gateway-ctlr-name=${NAMES.nginx}
    kubectl -n infra run istiod --image=istio/pilot:1.30.3 -- discovery
    kubectl -n infra run plain --image=traefik:v3.7.11
    kubectl -n infra run traefik --image=traefik:v3.7.11 -- --entryPoints.web.address=:8000/tcp ${TRAEFIK} \\
      ${TRAEFIK}.statusaddress.service.name=traefik ${TRAEFIK}.statusaddress.service.namespace=infra
    kubectl -n infra expose pod traefik --type=LoadBalancer --port=80 --target-port=8000`);
  for (const [name, controllerName] of Object.entries(NAMES)) lab.apply('GatewayClass', name, { controllerName });
  const all = [...Object.keys(NAMES), 'istio'];
  for (const name of all)
    lab.apply('Gateway', name, {
      gatewayClassName: name,
      listeners: [{ name: 'web', protocol: 'HTTP', port: name === 'traefik' ? 8000 : 80 }],
    });
  const rules = [{ matches: [{ path: { value: '/web' } }], backendRefs: [{ name: 'web', port: 80 }] }];
  lab.apply('HTTPRoute', 'web', { parentRefs: all.map((name) => ({ name })), rules });
  lab.run('sleep 45');
});

test.each([
  ['eg', ''],
  ['nginx', '<center>nginx</center>'],
  ['istio', 'server: istio-envoy'],
  ['traefik', '404 page not found'],
])('the Gateway of %s routes requests, and has its own page for 404', (name, text) => {
  expect(reasons(lab.gateway(name).status?.conditions)).toBe('Accepted Programmed');
  expect(lab.answerTo(`${lab.addressOf(name)}/web`)).toBe('web');
  expect(lab.run(`curl -si ${lab.addressOf(name)}/`)).toMatch(new RegExp(`^HTTP/1.1 404 .*${text}`, 's'));
});

test('each controller keeps the status of the others in a shared route', () => {
  expect(lab.reasonsOfRoute('default/web')).toEqual(Array.from({ length: 4 }, () => 'Accepted ResolvedRefs'));
  const version = 'kubectl get httproute web -o jsonpath={.metadata.resourceVersion}';
  expect(lab.run(version)).toBe(lab.run(`sleep 20; ${version}`));
});

test('Traefik is a controller only with its option, and refuses a port that is no entry point', () => {
  expect(lab.cluster.parts.kernel.isRunning('gateway-controller/plain')).toBe(false);
  lab.apply('Gateway', 'traefik', {
    gatewayClassName: 'traefik',
    listeners: [{ name: 'web', protocol: 'HTTP', port: 80 }],
  });
  expect(lab.why('gateways', 'default/traefik')).toContain('no entry point has the port 80; there are 8000');
});

test('an HTTP listener of Traefik takes no request with TLS', () => {
  expect(lab.run(`curl -sk https://${lab.addressOf('traefik')}:80/web`)).toContain('404 page not found');
});

test('the job of Envoy Gateway creates its Secret, and its proxies follow their EnvoyProxy and end with their Gateway', () => {
  expect(lab.run('kubectl -n infra get job/certs secret/envoy-gateway')).toMatch(
    /certs +Complete.*envoy-gateway +kubernetes.io\/tls/s,
  );
  const parametersRef = { group: 'gateway.envoyproxy.io', kind: 'EnvoyProxy', namespace: 'default', name: 'own' };
  const spec = { provider: { kubernetes: { envoyService: { type: 'ClusterIP' } } } };
  lab.applyText(
    JSON.stringify({
      apiVersion: 'gateway.envoyproxy.io/v1alpha1',
      kind: 'EnvoyProxy',
      metadata: { name: 'own' },
      spec,
    }),
  );
  lab.apply('GatewayClass', 'eg', { controllerName: NAMES.eg, parametersRef });
  expect(lab.addressOf('eg')).toMatch(/^10\.96\./);
  const proxy = 'kubectl -n infra get deploy,svc -o name -l gateway.envoyproxy.io/owning-gateway-name=eg';
  expect(lab.run(proxy)).toMatch(/^deployment.apps\/envoy-default-eg-\w{8}\nservice\//);
  expect(lab.run(`kubectl delete gateway eg > /dev/null; sleep 10; ${proxy}`)).toBe('');
});
