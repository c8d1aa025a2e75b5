// Cases in which the flows of packets and lookups name what decided their way.
import { CLIENT, DATABASE, type TaughtActions, WEB } from '../../fixtures/flow-actions.ts';
import { apply } from '../../fixtures/flow-scenarios.ts';

const policy = (spec: string): string =>
  apply(`apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: fence}\nspec: {${spec}}`);
const egress = (more = ''): string =>
  policy(
    `podSelector: {matchLabels: {run: client}}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}, ${more}]`,
  );
const get = (host: string): string => `kubectl exec client -- wget -T3 -qO- ${host}`;
const ingress = (options = ''): string =>
  `kubectl apply -f ingress-nginx.yaml; sleep 20; ${WEB}kubectl create ingress web --class=nginx --rule='shop.example/app*=web:80' ${options}`;
const proxyMode = (mode: string): string =>
  `kubectl -n kube-system get cm kube-proxy -o yaml | sed 's/ mode: .*/ mode: ${mode}/' | kubectl replace -f -
kubectl -n kube-system delete pods -l k8s-app=kube-proxy; kubectl create deployment web --image=nginx --replicas=3`;
const VISIT =
  "curl -s -H 'Host: shop.example' $(kubectl get svc -n ingress-nginx ingress-nginx-controller -o jsonpath={.status.loadBalancer.ingress[0].ip})/app";
const BLOCKED = /NetworkPolicy fence dropped the DNS query, because no egress rule .* UDP port 53/;
const TEST_POD = 'kubectl run test --rm -i --restart=Never --image=busybox:1.28 --';
const EXPOSE = 'kubectl expose deployment web --port=80';

export const PACKET_ACTIONS: TaughtActions = {
  'names the search domain that misses a Service of another namespace': {
    needsAddons: true,
    setup: `${WEB}kubectl create ns other; kubectl -n other run client --image=busybox -- sleep 3600`,
    action: 'kubectl -n other exec client -- wget -T3 -qO- web',
    says: ['NXDOMAIN', 'own namespace'],
    has: ['search domain is other.svc.cluster.local', 'web.default'],
  },
  'names the policy that blocks the lookup of a program': {
    needsAddons: true,
    setup: WEB + CLIENT + egress(),
    action: get('web'),
    says: [BLOCKED],
  },
  'names the same policy for kubelab packet': {
    needsAddons: true,
    setup: WEB + CLIENT + egress(),
    action: 'kubelab packet svc/web --from pod/client',
    says: [BLOCKED],
  },
  'names the policy that allows a lookup and a request': {
    needsAddons: true,
    setup: WEB + CLIENT + egress('{ports: [{port: 53, protocol: UDP}]}'),
    action: get('web.default'),
    has: ['search domain svc.cluster.local'],
    says: ['fence allowed the query', 'fence allowed the packet, by egress rule 1'],
  },
  'says which pods a new policy isolates': {
    setup: WEB,
    action: policy('podSelector: {}'),
    says: ['enforces NetworkPolicy fence on 3 pods. It allows no ingress'],
  },
  'shows all addresses of a headless Service': {
    hasGoldenFile: true,
    needsAddons: true,
    setup: DATABASE + CLIENT,
    action: get('db'),
    says: ['addresses of 3 pods, because Service db is headless'],
    lacks: ['picked'],
  },
  'shows the alias of an ExternalName Service for nslookup': {
    isQuick: true,
    needsAddons: true,
    setup: `${CLIENT}kubectl create service externalname docs --external-name=example.com`,
    action: 'kubectl exec client -- nslookup docs',
    says: ['alias of example.com, because Service docs has the type ExternalName'],
  },
  'shows the second hop of a node port': {
    setup: 'kubectl create deploy web --image=nginx; kubectl create service nodeport web --tcp=80:80 --node-port=30080',
    action:
      "curl -s $(kubectl get nodes -o wide --no-headers | grep -v $(kubectl get pods -o jsonpath={.items[0].spec.nodeName}) | awk '{print $6}' | head -1):30080",
    says: [/picked a pod on node-\d/, 'open on every node'],
    has: ['SNAT'],
  },
  'names a port that the Service lacks': {
    needsAddons: true,
    setup: WEB + CLIENT,
    action: get('web:8080'),
    says: ['Service web has no port 8080, only 80'],
  },
  'follows the request of a test pod': {
    needsAddons: true,
    setup: WEB,
    action: `${TEST_POD} wget -qO- web`,
    says: ['resolved web', 'Pod test got 200 OK'],
  },
  'follows the request of a test pod with a shell': {
    needsAddons: true,
    setup: WEB,
    action: `${TEST_POD} sh -c 'echo start; wget -qO- web | head -4'`,
    says: ['Pod test got 200 OK'],
  },
  'names the rule of a new Ingress': {
    setup: WEB,
    action: "kubectl create ingress web --rule='shop.example/app*=web:80'",
    says: ['Ingress web asks to send shop.example/app to Service web:80.'],
    has: ['needs a controller of its class'],
  },
  'names the rule of a new HTTPRoute': {
    setup: `kubectl apply -f gateway-api/; ${WEB}`,
    action: apply(
      'apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {name: shop}\nspec: {parentRefs: [{name: gw}], hostnames: [shop.example], rules: [{backendRefs: [{name: web, port: 80}]}]}',
    ),
    says: ['HTTPRoute shop asks to send shop.example/ to Service web:80.'],
  },
  'ends a rollout with the rules for the new pod only': {
    setup: `kubectl create deployment web --image=nginx:1.27; ${EXPOSE}`,
    action: 'kubectl set env deployment/web A=b',
    has: ['100%'],
    lacks: ['50%'],
  },
  'shows a new probe pass, and the final endpoints of each Service': {
    isQuick: true,
    setup: `${WEB}${EXPOSE} --name=second`,
    action: `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"httpGet":{"port":80}}}]}}}}'`,
    seconds: 60,
    says: ['its readiness probe passed', 'now lists 3 pods each'],
  },
  'tells the endpoints of two Services apart': {
    isQuick: true,
    setup: WEB + CLIENT,
    action: apply(
      'apiVersion: v1\nkind: Service\nmetadata: {name: many}\nspec: {selector: {app: web}, ports: [{port: 80}]}',
      'apiVersion: v1\nkind: Service\nmetadata: {name: one}\nspec: {selector: {run: client}, ports: [{port: 80}]}',
    ),
    says: ['3 pods for Service many and 1 pod for Service one'],
  },
  'shows the lookup of a test pod': {
    hasGoldenFile: true,
    needsAddons: true,
    setup: WEB,
    action: `${TEST_POD} nslookup web`,
    says: ['to the Service’s cluster IP'],
  },
  'names a wrong targetPort': {
    needsAddons: true,
    setup: `${CLIENT}kubectl create deploy web --image=nginx; ${EXPOSE} --target-port=8080`,
    action: get('web'),
    says: ['nothing in it listens on port 8080, the Service’s targetPort'],
  },
  'names the host and the path that an Ingress passes on': {
    needsAddons: true,
    setup: ingress(),
    action: VISIT,
    has: ['shop.example/app', 'The path stays'],
    says: ['path /app of Ingress web', '404 Not Found for /app'],
  },
  'names the path that an Ingress rewrites': {
    needsAddons: true,
    setup: ingress('--annotation=nginx.ingress.kubernetes.io/rewrite-target=/'),
    action: VISIT,
    has: ['rewrote the path to /.'],
    says: ['200 OK'],
  },
  'names the weight and the backend of an HTTPRoute': {
    setup: `kubectl apply -f gateway-api/; sleep 20; ${WEB}${EXPOSE} --name=canary\n${apply(
      'apiVersion: gateway.networking.k8s.io/v1\nkind: Gateway\nmetadata: {name: gw}\nspec: {gatewayClassName: kubelab, listeners: [{name: http, protocol: HTTP, port: 80}]}',
      'apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {name: shop}\nspec: {parentRefs: [{name: gw}], rules: [{backendRefs: [{name: web, port: 80, weight: 90}, {name: canary, port: 80, weight: 10}]}]}',
    )}`,
    action: 'curl -s $(kubectl get gateway gw -o jsonpath={.status.addresses[0].value})',
    says: ['HTTPRoute shop, and chose Service web, whose weight is 90 of 100'],
  },
  'shows the rules of IPVS': {
    needsAddons: true,
    setup: proxyMode('ipvs'),
    action: EXPOSE,
    says: ['IPVS rules'],
    has: ['rr, weight 1'],
    lacks: ['--probability'],
  },
  'shows the rules of nftables': {
    needsAddons: true,
    setup: proxyMode('nftables'),
    action: EXPOSE,
    says: ['nftables rules'],
    has: ['numgen random mod 3'],
    lacks: ['--probability'],
  },
};
