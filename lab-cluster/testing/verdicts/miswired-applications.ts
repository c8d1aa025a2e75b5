// Draws working applications, and one changed port, name, label or key for each, after which the files disagree.
import type { Rng } from '../../base/sim/sim.ts';

export interface MiswiredApplication {
  /** The tiers and the change, for the name of a test. */
  readonly title: string;
  readonly hasIngress: boolean;
  readonly working: string;
  /** The working one with a change that does no harm. */
  readonly annotated: string;
  readonly miswired: string;
}

interface Tier {
  readonly name: string;
  readonly image: string;
  /** Where its program listens. */
  readonly port: number;
  readonly speaks: 'http' | 'tcp';
  readonly code: 'known' | 'unknown';
  /** Variables that it needs. */
  readonly env?: readonly string[];
}

/** In a template, `«title|value»` is a value that has to agree with another line. */
const WIRE = /«([^|]*)\|([^»]*)»/g;

const SERVERS: readonly Omit<Tier, 'name'>[] = [
  { image: 'nginx:1.27', port: 80, speaks: 'http', code: 'known' },
  { image: 'httpd:2.4', port: 80, speaks: 'http', code: 'known' },
  { image: 'ghcr.io/acme/shop:1.4', port: 8080, speaks: 'http', code: 'unknown' },
  { image: 'ghcr.io/acme/store:2.0', port: 3000, speaks: 'http', code: 'unknown' },
];

const BACKENDS: readonly (Tier & { readonly variable: string; readonly scheme: string })[] = [
  {
    name: 'cache',
    image: 'redis:7',
    port: 6379,
    speaks: 'tcp',
    code: 'known',
    variable: 'REDIS_URL',
    scheme: 'redis://',
  },
  {
    name: 'api',
    image: 'ghcr.io/acme/api:3.1',
    port: 5000,
    speaks: 'http',
    code: 'unknown',
    variable: 'API_URL',
    scheme: 'http://',
  },
  {
    name: 'database',
    image: 'postgres:16',
    port: 5432,
    speaks: 'tcp',
    code: 'known',
    env: ['{ name: POSTGRES_PASSWORD, value: first123 }'],
    variable: 'DATABASE_URL',
    scheme: 'postgres://postgres:first123@',
  },
];

/** What a pod uses beside its image: the object, and the fields that name it. */
interface Extra {
  readonly object: string;
  readonly env?: string;
  readonly container?: string;
  readonly pod?: string;
}

const EXTRAS: readonly Extra[] = [
  {
    object: manifest('v1 ConfigMap', 'settings', 'data: { colour: blue }'),
    env: '{ name: COLOUR, valueFrom: { configMapKeyRef: { name: «ConfigMap|settings», key: «key of the ConfigMap|colour» } } }',
  },
  {
    object: manifest('v1 Secret', 'login', 'stringData: { token: quokka-heron }'),
    env: '{ name: TOKEN, valueFrom: { secretKeyRef: { name: «Secret|login», key: «key of the Secret|token» } } }',
  },
  {
    object: manifest('v1 ConfigMap', 'features', 'data: { MODE: quick }'),
    container: 'envFrom: [{ configMapRef: { name: «ConfigMap of all variables|features» } }]',
  },
  {
    object: manifest(
      'v1 PersistentVolumeClaim',
      'uploads',
      'spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }',
    ),
    container: 'volumeMounts: [{ name: «name of the volume|files», mountPath: /uploads }]',
    pod: 'volumes: [{ name: files, persistentVolumeClaim: { claimName: «claim|uploads» } }]',
  },
  { object: manifest('v1 ServiceAccount', 'runner', ''), pod: 'serviceAccountName: «ServiceAccount|runner»' },
];

export function miswiredApplication(rng: Rng): MiswiredApplication {
  const front = { name: 'front', ...pick(rng, SERVERS) };
  // A known web server would not read the variable.
  const backend = front.code === 'unknown' && toss(rng) ? pick(rng, BACKENDS) : undefined;
  const hasIngress = toss(rng);
  const extras = EXTRAS.filter(() => toss(rng));
  const objects = extras.map(({ object }) => object);
  if (backend !== undefined) {
    const address = `«host in the variable|${backend.name}»:«port in the variable|${backend.port}»`;
    extras.push({ object: '', env: `{ name: ${backend.variable}, value: "${backend.scheme}${address}" }` });
    objects.push(...tierManifests(rng, backend, [], `{ port: ${backend.port}, targetPort: TARGET }`));
  }
  objects.push(...tierManifests(rng, front, extras, '{ port: 80, targetPort: TARGET }'));
  if (hasIngress) objects.push(ingress());

  const template = objects.join('---\n');
  const wire = pick(rng, [...template.matchAll(WIRE)]);
  const [, title, right = ''] = wire;
  const wrong = wrongValue(rng, right);
  const working = template.replace(WIRE, '$2');
  const images = [front, backend].flatMap((tier) => tier?.image ?? []).join(' and ');
  return {
    title: `${images}${hasIngress ? ' behind an Ingress' : ''}, with ${wrong} as the ${title}`,
    hasIngress,
    working,
    annotated: working.replaceAll('\nmetadata: { ', '\nmetadata: { annotations: { team: shop }, '),
    miswired: template.replace(WIRE, (_, _title, value: string, index: number) =>
      index === wire.index ? wrong : value,
    ),
  };
}

function tierManifests(rng: Rng, tier: Tier, extras: readonly Extra[], servicePort: string): readonly string[] {
  const { name, image, port } = tier;
  const usesName = toss(rng);
  const target = usesName ? 'main' : port;
  // A known program listens where it always does, so a declared number matters only to those who use its name.
  const isDeclaredWire = tier.code === 'unknown' ? !usesName : usesName;
  const declared = isDeclaredWire ? `«containerPort of ${name}|${port}»` : port;
  const probePort = `port: «port of the probe of ${name}|${target}»`;
  const action = tier.speaks === 'http' ? `httpGet: { path: /, ${probePort} }` : `tcpSocket: { ${probePort} }`;
  const probe = pick(rng, ['readinessProbe', 'livenessProbe', 'startupProbe']);
  const env = [...(tier.env ?? []), ...extras.flatMap((extra) => extra.env ?? [])];
  const container = [
    `name: main, image: "${image}"`,
    `ports: [{ name: main, containerPort: ${declared} }]`,
    `${probe}: { ${action}, initialDelaySeconds: ${pick(rng, [5, 20, 300])} }`,
    `env: [${env.join(', ')}]`,
    ...extras.flatMap((extra) => extra.container ?? []),
  ];
  const pod = [`containers: [{ ${container.join(', ')} }]`, ...extras.flatMap((extra) => extra.pod ?? [])];
  const template = `{ metadata: { labels: { app: ${name} } }, spec: { ${pod.join(', ')} } }`;
  const ports = servicePort.replace('TARGET', `«targetPort of ${name}|${target}»`);
  const selector = `«key in the selector of ${name}|app»: «selector of ${name}|${name}»`;
  // A rolling update can hang on a disk, whatever the change is.
  const strategy = pod.some((field) => field.includes('claimName')) ? 'Recreate' : 'RollingUpdate';
  return [
    manifest(
      'apps/v1 Deployment',
      name,
      `spec: { strategy: { type: ${strategy} }, selector: { matchLabels: { app: ${name} } }, template: ${template} }`,
    ),
    manifest('v1 Service', name, `spec: { selector: { ${selector} }, ports: [${ports}] }`),
  ];
}

function ingress(): string {
  const backend = '{ service: { name: «Service of the Ingress|front», port: { number: «port of the Ingress|80» } } }';
  const rule = `{ host: shop.example.com, http: { paths: [{ path: /, pathType: Prefix, backend: ${backend} }] } }`;
  return manifest('networking.k8s.io/v1 Ingress', 'shop', `spec: { ingressClassName: nginx, rules: [${rule}] }`);
}

/** A slip of the fingers, or something quite different. */
function wrongValue(rng: Rng, right: string): string {
  if (/^\d+$/.test(right)) return pick(rng, [String(Number(right) + 1), '9000', '8000']);
  return pick(rng, [`${right}s`, right.slice(0, -1), `${right}-v2`, 'other']);
}

function manifest(type: string, name: string, body: string): string {
  const [apiVersion, kind] = type.split(' ');
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: ${name} }\n${body}\n`;
}

function pick<T>(rng: Rng, items: readonly T[]): T {
  return items[rng.below(items.length)] as T;
}

function toss(rng: Rng): boolean {
  return rng.below(2) === 0;
}
