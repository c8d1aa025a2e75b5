// The backends, Services, Secrets and IngressClasses that exist in every situation.
import { createRequest, issueCertificate } from '../../base/x509/issue.ts';
import { createPrivateKey } from '../../base/x509/private-key.ts';
import { ingressClass, type Manifest } from './situation.ts';

export interface ShortService {
  readonly name: string;
  readonly namespace?: string;
  /** The backend that the Service selects. Without one, the Service has no endpoints. */
  readonly backend?: string;
  readonly port?: number;
  readonly portName?: string;
  readonly targetPort?: number;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly spec?: { readonly type?: string; readonly externalName?: string; readonly externalIPs?: readonly string[] };
}

/** Each backend is a whoami that speaks plain HTTP on this port, and listens on no other. */
export const BACKEND_PORT = 8080;
/** The value is the backend's namespace. */
export const BACKENDS = { a: 'default', b: 'default', c: 'default', d: 'other' } as const;
export const TRAEFIK_CONTROLLER = 'traefik.io/ingress-controller';
/** The recording has this address for the Service `balancer`. A simulated cluster assigns another one. */
export const BALANCER_ADDRESS = '192.0.2.10';

const SERVICE = 'traefik.ingress.kubernetes.io/service';

export const SERVICES: readonly ShortService[] = [
  ...Object.entries(BACKENDS).map(([name, namespace]) => ({ name, namespace, backend: name })),
  { name: 'empty' },
  { name: 'closed', backend: 'a', targetPort: 9999 },
  { name: 'port-443', backend: 'a', port: 443 },
  { name: 'named-https', backend: 'a', portName: 'https' },
  { name: 'named-https-web', backend: 'a', portName: 'https-web' },
  { name: 'scheme-http', backend: 'a', port: 443, annotations: { [`${SERVICE}.serversscheme`]: 'http' } },
  { name: 'scheme-https', backend: 'a', annotations: { [`${SERVICE}.serversscheme`]: 'https' } },
  { name: 'misspelt', backend: 'a', annotations: { [`${SERVICE}.serverscheme`]: 'http' } },
  { name: 'alias', spec: { type: 'ExternalName', externalName: 'a.default.svc.cluster.local' } },
  { name: 'balancer', spec: { type: 'LoadBalancer' } },
  { name: 'node-port', spec: { type: 'NodePort' } },
  { name: 'external-ip', spec: { externalIPs: ['192.0.2.20'] } },
];

/**
 * Each Secret has a certificate for one host. Its common name is the name of the Secret, so that an answer can say
 * which one it was.
 */
const CERTIFICATES = { 'shop-tls': 'shop.example', 'blog-tls': 'blog.example', 'wildcard-tls': '*.shop.example' };

export function serviceOf(service: ShortService): Manifest {
  const { name, namespace = 'default', backend = 'none', annotations, spec } = service;
  const { port = 80, portName = 'http', targetPort = BACKEND_PORT } = service;
  const ports = [{ name: portName, port, targetPort, protocol: 'TCP' }];
  const selector = spec?.type === 'ExternalName' ? {} : { selector: { app: backend } };
  const metadata = { name, namespace, ...(annotations && { annotations }) };
  return { apiVersion: 'v1', kind: 'Service', metadata, spec: { type: 'ClusterIP', ports, ...selector, ...spec } };
}

/** Neither class is the default one, so the API server adds no class to an Ingress. */
export function classesAndSecrets(): readonly Manifest[] {
  const secrets = Object.entries(CERTIFICATES).map(([name, host]) => secretOf(name, host));
  return [ingressClass('traefik', TRAEFIK_CONTROLLER), ingressClass('nginx', 'k8s.io/ingress-nginx'), ...secrets];
}

function secretOf(name: string, host: string): Manifest {
  const key = createPrivateKey('ECDSA', name);
  const request = createRequest(key, {
    commonName: name,
    subject: {},
    dnsNames: [host],
    ipAddresses: [],
    uris: [],
    emailAddresses: [],
  });
  const profile = {
    isCA: false,
    usages: ['server auth'],
    notBeforeMs: Date.UTC(2020, 0),
    notAfterMs: Date.UTC(2049, 0),
  };
  const { pem } = issueCertificate({ request: request.pem, issuerKey: key, issuerCertificate: '', ...profile });
  const data = { 'tls.crt': btoa(pem), 'tls.key': btoa(key) };
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace: 'default' },
    type: 'kubernetes.io/tls',
    data,
  };
}
