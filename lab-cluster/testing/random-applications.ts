// Draws working applications of two to four tiers, and single edits of them whose result is known.
import type { Rng } from '../base/sim/sim.ts';
import { flowIngress, flowManifest, flowService, flowWorkload } from '../manifests/project/needs/testing.ts';

export interface EditedApplication {
  /** The tiers and the edit, for the name of a test. */
  readonly title: string;
  /** Visitors arrive at an Ingress for shop.example.com, or else at the load balancer `front`. */
  readonly hasIngress: boolean;
  readonly before: string;
  readonly after: string;
  readonly works: boolean;
}

const CONTROLLER =
  'https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.12.1/deploy/static/provider/cloud/deploy.yaml';
export const INSTALL_INGRESS = `kubectl apply -f ${CONTROLLER}; kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller`;

/** In a template, `«title|old|new»` is an edit that breaks the application, and `‹title|old|new›` a harmless one. */
const EDIT = /[«‹]([^|]*)\|([^|]*)\|([^»›]*)[»›]/g;

const variables = (values: Readonly<Record<string, string>>): string =>
  `env: [${Object.entries(values)
    .map(([name, value]) => `{ name: ${name}, value: "${value}" }`)
    .join(', ')}]`;

const UNKNOWN = 'ports: [{ containerPort: 80 }]';

/** Each has a Service `app` on port 80. */
const BACKENDS: Readonly<Record<string, readonly string[]>> = {
  echo: [
    flowWorkload('app', {
      image: 'hashicorp/http-echo',
      container: 'args: ["-listen=:«echo port|80|81»", "-text=‹text|hello|welcome›"]',
    }),
    flowService('app'),
  ],
  'WordPress, MySQL': [
    flowWorkload('app', {
      image: 'wordpress',
      container: variables({
        WORDPRESS_DB_HOST: 'db',
        WORDPRESS_DB_USER: 'root',
        WORDPRESS_DB_PASSWORD: '«password|first123|other456»',
        WORDPRESS_DB_NAME: '«database name|blog|blogs»',
      }),
    }),
    flowService('app'),
    flowWorkload('db', {
      image: 'mysql:8.0',
      container: variables({ MYSQL_ROOT_PASSWORD: 'first123', MYSQL_DATABASE: 'blog' }),
    }),
    flowService('db', 'db', 'ports: [{ port: 3306, targetPort: «database port|3306|3307» }]'),
  ],
  'API, PostgreSQL': [
    flowWorkload('app', {
      image: 'acme/api:‹API version|1|2›',
      container: `${UNKNOWN}, ${variables({ DATABASE_URL: 'postgres://«user|shop|store»:«password|first123|other456»@db:5432/shop' })}`,
    }),
    flowService('app'),
    flowWorkload('db', {
      image: 'postgres:16',
      container: variables({ POSTGRES_USER: 'shop', POSTGRES_PASSWORD: 'first123' }),
    }),
    flowService('db', 'db', 'ports: [{ port: 5432 }]'),
  ],
  'API, Redis': [
    flowWorkload('app', {
      image: 'acme/api:1',
      container: `${UNKNOWN}, ${variables({ REDIS_URL: 'redis://db:6379/0' })}`,
    }),
    flowService('app'),
    flowWorkload('db', {
      image: 'redis:7',
      container: 'args: [--maxmemory, ‹memory|64mb|96mb›«password||, --requirepass, first123»]',
    }),
    flowService('db', 'db', 'ports: [{ port: 6379 }]'),
  ],
};

function proxy(name: string, next: string, service: string, header: string): readonly string[] {
  const action = `«${name} answer|proxy_pass http://${next}:80|return 500»; «${name} redirect||if ($uri = /) { return 302 /; }»`;
  const container = [
    `volumeMounts: [{ name: settings, mountPath: /etc/nginx/conf.d }]`,
    `readinessProbe: { tcpSocket: { port: «${name} readiness probe|80|81» } }`,
    `livenessProbe: { tcpSocket: { port: «${name} liveness probe|80|81» } }`,
    `resources: { «${name} field|requests|request»: { cpu: ‹${name} CPU|50m|80m› } }`,
  ];
  return [
    flowManifest(
      'ConfigMap',
      name,
      `data: { default.conf: "server { listen 80; location / { ${header}${action} } }" }`,
    ),
    flowWorkload(name, {
      image: `nginx:«${name} image|1.27|1.277»`,
      spec: `replicas: ‹${name} replicas|1|2›,`,
      container: container.join(', '),
      pod: `volumes: [{ name: settings, configMap: { name: «${name} ConfigMap|${name}|${name}s» } }]`,
    }),
    flowService(
      name,
      `«${name} selector|${name}|${name}x»`,
      `${service} ports: [{ port: 80, targetPort: «${name} targetPort|80|8080» }]`,
    ),
  ];
}

/** The edit resumes it. */
const job = (edit: string, command: string): string =>
  flowWorkload(`job-${command.length}`, {
    kind: 'Job',
    image: 'busybox:1.36',
    spec: `suspend: ${edit}, backoffLimit: 0,`,
    container: `command: [sh, -c, "sleep 120; ${command}"]`,
  });
const JOBS = [job('«failing Job|true|false»', 'exit 1'), job('‹Job|true|false›', 'true')];

export function randomApplication(rng: Rng): EditedApplication {
  const pick = <T>(items: readonly T[]): T => items[rng.below(items.length)] as T;
  const [backend, objects] = pick(Object.entries(BACKENDS));
  const [hasIngress, hasMiddle] = [pick([true, false]), pick([true, false])];
  // WordPress redirects to the host that it was asked for, which must be the visitor's.
  const header = backend.startsWith('WordPress') ? 'proxy_set_header Host $host; ' : '';
  const template = [
    ...objects,
    ...(hasMiddle ? proxy('middle', 'app', '', header) : []),
    ...proxy('front', hasMiddle ? 'middle' : 'app', hasIngress ? '' : 'type: LoadBalancer,', header),
    ...(hasIngress ? [flowIngress('shop', 'front', 'ingressClassName: nginx', 'number: «Ingress port|80|81»')] : []),
    ...JOBS,
  ].join('\n---\n');
  // The few edits of the backend would seldom be drawn otherwise.
  const own = [...objects.join('\n').matchAll(EDIT)].length;
  const edits = [...template.matchAll(EDIT)];
  const chosen = pick(pick([edits, edits, edits.slice(0, own)]));
  const textWith = (edit: RegExpExecArray | undefined): string =>
    template.replace(EDIT, (_, _title, old: string, edited: string, index: number) =>
      index === edit?.index ? edited : old,
    );
  const tiers = [hasIngress ? 'Ingress' : 'load balancer', 'nginx', ...(hasMiddle ? ['nginx'] : []), backend];
  return {
    title: `${tiers.join(', ')}, with an edit of the ${chosen[1]}`,
    hasIngress,
    before: textWith(undefined),
    after: textWith(chosen),
    works: chosen[0].startsWith('‹'),
  };
}
