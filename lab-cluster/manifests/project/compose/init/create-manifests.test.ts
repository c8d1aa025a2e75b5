// Tests the manifests that Compose's settings become, and the messages about bad input.
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { filesInMemory } from '../../../../clients/rendering/files-in-memory.ts';
import { createManifests, type InitOptions } from './create-manifests.ts';

type Files = Readonly<Record<string, string | Uint8Array>>;

function resultOf(files: Files, options?: InitOptions): ReturnType<typeof createManifests> {
  const all = Object.fromEntries(Object.entries(files).map(([path, text]) => [`/shop/${path}`, text]));
  return createManifests({ paths: ['/shop'] }, filesInMemory(all), options);
}

function created(services: string | undefined, others: Files = {}, options?: InitOptions) {
  const result = resultOf(
    { ...(services !== undefined && { 'compose.yaml': `services:\n${services}` }), ...others },
    options,
  );
  if (!result.ok) throw new Error(result.problem);
  const manifests = result.files.filter(({ role }) => role !== 'other');
  const objects = manifests.flatMap(({ text }) =>
    parseAllDocuments(text, { version: '1.1' }).map((each) => each.toJS()),
  );
  const object = (kind: string, name: string): unknown =>
    objects.find((each) => each.kind === kind && each.metadata.name === name);
  const pod = (name: string): unknown =>
    valueAt(object('Deployment', name) ?? object('Job', name), ['spec', 'template', 'spec']);
  return {
    ...result,
    object,
    pod,
    container: (name: string): unknown => valueAt(pod(name), ['containers', 0]),
    names: objects.map(({ kind, metadata }) => `${kind}/${metadata.name}`),
    comments: manifests.flatMap(({ text }) => text.match(/(?<=^ *# ).*/gm) ?? []).join(' '),
  };
}

test('a Dockerfile alone gives a Deployment and a Service, and says if their port is a guess', () => {
  const exposed = created(undefined, { Dockerfile: 'FROM golang:1.24\nEXPOSE 9000\nCMD ["/app"]' });
  expect([exposed.names, exposed.notes]).toEqual([['Deployment/shop', 'Service/shop'], []]);
  expect(exposed.container('shop')).toMatchObject({ image: 'shop', ports: [{ containerPort: 9000 }] });
  expect(created(undefined, { Dockerfile: 'FROM golang:1.24\nCMD ["/app"]' }).notes).toEqual([
    expect.stringContaining('is a guess'),
  ]);
});

test('changes an invalid name in addresses, but not where it names a user or a database', () => {
  const { container, object } = created(`
  my_db: {image: acme/db, container_name: store}
  my-db: {image: acme/other}
  web:
    image: acme/web
    command: [wait, -h, my_db, "store:81"]
    environment: {URL: "pg://my_db@my_db:5432/my_db", DB_HOST: my_db, DB_PORT: 82, DB_NAME: my_db}`);
  expect(container('web')).toMatchObject({
    args: ['wait', '-h', 'my-db-2', 'my-db-2:81'],
    env: ['pg://my_db@my-db-2:5432/my_db', 'my-db-2', '82', 'my_db'].map((value) => ({ value })),
  });
  expect(object('Service', 'my-db-2')).toMatchObject({ spec: { ports: [5432, 82, 81].map((port) => ({ port })) } });
});

test("leaves a public hostname and a service's own label as they are", () => {
  const environment = '{PUBLIC_URL: "https://git.example.com", OTEL_SERVICE_NAME: my_git}';
  const { container } = created(`  my_git: {image: acme/git, hostname: git.example.com, environment: ${environment}}`);
  expect(container('my-git')).toMatchObject({ env: [{ value: 'https://git.example.com' }, { value: 'my_git' }] });
});

test('gives a Service to what is called or published, and a headless one if no port is known', () => {
  const { names, object } = created(`
  web: {image: acme/web, ports: ["8080:80"], depends_on: [api], links: ["cache:redis"]}
  api: {image: acme/api}
  cache: {image: "redis:7"}
  worker: {image: acme/worker}`);
  expect(names.filter((name) => name.startsWith('Service'))).toEqual(
    ['web', 'api', 'cache', 'redis'].map((name) => `Service/${name}`),
  );
  expect([object('Service', 'web'), object('Service', 'api')]).toMatchObject([
    { spec: { ports: [{ port: 80 }] } },
    { spec: { clusterIP: 'None' } },
  ]);
});

test.each([
  ['entrypoint: /start -v, command: [run, "yes"]', { command: ['/start', '-v'], args: ['run', 'yes'] }],
  ['entrypoint: [], command: run', { command: ['run'] }],
  [`command: 'sh -c "echo $$(date) $$$$"'`, { args: ['sh', '-c', 'echo $$(date) $$$'] }],
  [
    'healthcheck: {test: "curl -f localhost:81/up || exit 1", timeout: 500ms}',
    { readinessProbe: { httpGet: { path: '/up', port: 81 }, timeoutSeconds: 1 } },
  ],
  [
    'healthcheck: {test: [CMD, curl, "localhost/up"]}',
    { readinessProbe: { exec: { command: ['curl', 'localhost/up'] } } },
  ],
  ['healthcheck: {test: [CMD, ping, -h, web]}', { readinessProbe: { exec: { command: ['ping', '-h', 'localhost'] } } }],
  ['mem_limit: 1.5g, cpus: 0.5', { resources: { limits: { cpu: '500m', memory: '1536Mi' } } }],
  [
    'user: "1000:2000", cap_add: [CAP_NET_ADMIN]',
    { securityContext: { runAsUser: 1000, runAsGroup: 2000, capabilities: { add: ['NET_ADMIN'] } } },
  ],
])('converts %s', (settings, expected) => {
  expect(created(`  web: {image: acme/web, ${settings}}`).container('web')).toMatchObject(expected);
});

test('a service that must complete becomes a Job', () => {
  const { names } = created(`
  tables: {image: acme/web}
  web: {image: acme/web, depends_on: {tables: {condition: service_completed_successfully}}}`);
  expect(names).toEqual(['Job/tables', 'Deployment/web']);
});

test.each([
  ['box: {image: alpine, command: echo hi}', 'Job'],
  ['db-migrate: {image: acme/web}', 'Job'],
  ['box: {image: acme/web, command: sh -c "report; exit 0"}', 'Job'],
  ['flyway: {image: acme/tables}', 'Job'],
  ['box: {image: alpine, command: tail -f /dev/null}', 'Deployment'],
  ['db-migrate: {image: acme/web, restart: always}', 'Deployment'],
])('%s becomes a %s', (service, kind) => {
  expect(created(`  ${service}`).names[0]).toMatch(`${kind}/`);
});

test.each([
  ['postgres:17', { mountPath: '/var/lib/postgresql/data', subPath: 'data' }],
  ['postgres:18', { mountPath: '/var/lib/postgresql', subPath: 'data' }],
])('mounts the claim of %s where it can start', (image, mount) => {
  const { container, object } = created(`  db: {image: "${image}", volumes: ["db_data:/var/lib/postgresql/data"]}`);
  expect(container('db')).toMatchObject({ volumeMounts: [mount] });
  expect([object('Deployment', 'db'), object('PersistentVolumeClaim', 'db-data')]).toMatchObject([
    { spec: { strategy: { type: 'Recreate' } } },
    {},
  ]);
});

test('pods that share a claim run on one node', () => {
  const { pod } = created(
    '  a: {image: acme/a, volumes: ["files:/a"]}\n  b: {image: acme/b, volumes: ["files:/b:ro"]}',
  );
  expect(JSON.stringify([valueAt(pod('a'), ['affinity']), valueAt(pod('b'), ['affinity'])])).toMatch(
    /^\[null,.*"app":"a"/,
  );
});

test('copies small config files into ConfigMaps, but no source code', () => {
  const { names, object, pod, comments } = created(
    `  proxy: {image: nginx, volumes: ["./conf:/etc/nginx/conf.d"]}
  my_app: {build: app, volumes: ["./app:/code", /code/node_modules]}`,
    {
      'conf/a.conf': 'proxy_pass http://my_app:81;\n',
      'conf/more/b.conf': '',
      'app/Dockerfile': 'FROM node:22',
      'app/a.js': '',
    },
  );
  expect(object('ConfigMap', 'proxy-conf')).toMatchObject({ data: { 'a.conf': 'proxy_pass http://my-app:81;\n' } });
  expect(pod('proxy')).toMatchObject({
    volumes: [{ configMap: { items: [{}, { key: 'more_b.conf', path: 'more/b.conf' }] } }],
  });
  expect([names.filter((name) => /Map|Claim/.test(name)).length, comments]).toEqual([
    1,
    expect.stringContaining("can't mount ./app"),
  ]);
});

test('puts passwords into Secrets, and refers to a private one inside an address', () => {
  const { container, object } = created(
    '  web: {image: acme/web, environment: {API_KEY: abc, TOKEN_TTL: 5, URL: "pg://me:${PW}@db"}}',
    { '.env': 'PW=hush\nUNUSED=1' },
  );
  expect(valueAt(container('web'), ['env'])).toEqual([
    { name: 'PW', valueFrom: { secretKeyRef: { name: 'shop-env', key: 'PW' } } },
    { name: 'API_KEY', valueFrom: { secretKeyRef: { name: 'web', key: 'API_KEY' } } },
    { name: 'TOKEN_TTL', value: '5' },
    { name: 'URL', value: 'pg://me:$(PW)@db' },
  ]);
  expect(['web', 'shop-env'].map((name) => valueAt(object('Secret', name), ['stringData']))).toEqual([
    { API_KEY: 'abc' },
    { PW: 'hush' },
  ]);
});

test("warns against typing a value into a password that's still empty", () => {
  const commentsWith = (name: string): string =>
    created(`  web: {image: acme/web, environment: {${name}: "\${${name}:-}"}}`).comments;
  expect(commentsWith('MAIL_TOKEN')).toContain('use a Secret');
  expect(commentsWith('MAIL_HOST')).not.toContain('use a Secret');
});

test.each(['{build: proxy}', '{image: nginx, volumes: ["./proxy/site.conf:/etc/nginx/conf.d/site.conf"]}'])(
  "says that a pod lacks Docker's DNS server if the nginx of %s asks it",
  (service) => {
    const { comments } = created(`  proxy: ${service}`, {
      'proxy/Dockerfile': 'FROM nginx:1.27\nCOPY site.conf /etc/nginx/conf.d/',
      'proxy/site.conf': 'server {\n  resolver 127.0.0.11;\n}\n',
    });
    expect(comments).toContain("proxy/site.conf uses Docker's DNS server");
  },
);

test('names each setting that has no field in a comment', () => {
  const { comments } = created(`
  web:
    image: acme/web
    build: {context: ., ssh: [default]}
    depends_on: [db]
    networks: [front]
    frobnicate: true
    deploy: {placement: {}, resources: {reservations: {devices: []}}}
    healthcheck: {test: ok, start_interval: 1s}
    ports: [{target: 80, mode: host}]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock", "data:/data:z"]
  db: {image: acme/db}
volumes: {data: {driver: nfs}, spare: }
models: {}`);
  const names =
    'build.ssh depends_on networks frobnicate deploy.placement reservations.devices start_interval ports.mode docker.sock data.driver volumes.spare models';
  expect(names.split(' ').filter((name) => !comments.includes(name))).toEqual([]);
});

test('leaves out the services of a profile until it is chosen', () => {
  const services = '  web: {image: nginx}\n  tool: {image: acme/tool, profiles: [debug]}';
  expect(created(services).notes).toEqual([expect.stringContaining('--profile debug')]);
  for (const { names } of [
    created(services, {}, { profiles: ['debug'] }),
    created(services, { '.env': 'COMPOSE_PROFILES=debug' }),
  ])
    expect(names).toContain('Deployment/tool');
});

test('reads a file that Windows has saved, in UTF-8 or UTF-16', () => {
  const text = 'services:\n  web:\n    image: nginx\n';
  const windows = `\ufeff${text.replaceAll('\n', '\r\n')}`;
  for (const saved of [windows, new Uint8Array(Buffer.from(windows, 'utf16le'))])
    expect(resultOf({ 'compose.yaml': saved })).toEqual(resultOf({ 'compose.yaml': text }));
});

test.each([
  ['', 'compose.yaml:1: the file is empty'],
  ['services:\n  web:\n\timage: nginx', "compose.yaml:3: this isn't valid YAML"],
  ['services:\n  web:\n    image:\u00a0a\n    user: b', 'compose.yaml:3: this line has a no-break space'],
  ['services: [web]', 'compose.yaml:1: services must be a map'],
  ['services:\n  web:\n    ports: [80]', 'compose.yaml:2: service web must have an image or a build'],
  ['services:\n  web:\n    image: ${TAG', 'compose.yaml:3: a variable must look like'],
  ['services:\n  web:\n    image: a\n    depends_on: [db]', 'compose.yaml:4: depends_on names db'],
  ['services:\n  web:\n    image: a\n    secrets: [key]', 'compose.yaml:4: key must be declared'],
  ['services:\n  web:\n    image: a\n    working_dir: [a]', 'compose.yaml:4: working_dir must be a single value'],
  ['services:\n  web:\n    image: a\n    healthcheck: ok', 'compose.yaml:4: healthcheck must be a map'],
  ['services:\n  web:\n    image: a\n    env_file: bad.env', 'bad.env:2: a line must look like NAME=value'],
  ['services:\n  web:\n    extends: web', 'compose.yaml:3: these services extend each other'],
  ['include: [compose.yaml]', 'compose.yaml:1: the Compose files name each other'],
  ['services: &all\n  web: *all', 'too many nested values'],
])('explains what is wrong with %j', (text, problem) => {
  expect(resultOf({ 'compose.yaml': text, 'bad.env': 'A=1\nB="open' })).toMatchObject({
    ok: false,
    problem: expect.stringContaining(problem),
  });
});

test.each([
  ['.env', [{ path: '/shop/.dockerignore', text: '\nk8s/secrets.yaml\n' }]],
  ['.env\r\n', [{ path: '/shop/.dockerignore', text: 'k8s/secrets.yaml\r\n' }]],
  ['.env\nk8s/\n', []],
])('keeps the private values out of an image whose .dockerignore has %j', (ignored, additions) => {
  const files = { Dockerfile: 'FROM nginx\nCOPY . /site', '.env': 'PASSWORD=x', '.dockerignore': ignored };
  expect(created('  web: {build: ., env_file: .env}', files).additions).toEqual(additions);
});

test('renames a private host, and gives no empty value to a variable that Compose requires', () => {
  const environment = '{URL: "pg://u@${DB}:5432", JWT: "${JWT:?set it}", MODE: "${MODE}"}';
  const { object, comments } = created(
    `  my_db: {image: acme/db}\n  web: {image: acme/web, environment: ${environment}}`,
    {
      '.env': 'DB=my_db',
    },
  );
  expect(valueAt(object('Secret', 'shop-env'), ['stringData'])).toEqual({ DB: 'my-db', MODE: '' });
  expect(comments).toContain('Add the key JWT here');
});

test('a read-only container can still write to an anonymous volume', () => {
  const { pod } = created('  web: {image: acme/web, read_only: true, volumes: [/cache]}');
  expect(pod('web')).toMatchObject({
    volumes: [{ emptyDir: {} }],
    containers: [{ volumeMounts: [{ mountPath: '/cache' }] }],
  });
});

test('a command in a comment can be copied as it is', () => {
  const build = `{context: ., args: {GREETING: "hello  ${'big '.repeat(25)}world"}}`;
  const { files } = created(`  web: {build: ${build}, ports: ["80:80"]}`, { Dockerfile: 'FROM nginx' });
  expect(files[0]?.text).toMatch(/# +docker build .*'GREETING=hello {2}big .*world' \.\n/);
  expect(files[0]?.text).toMatch(/# +kubectl port-forward service\/web 8080:80\n/);
});
