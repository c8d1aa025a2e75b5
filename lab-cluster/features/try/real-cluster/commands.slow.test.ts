// Tests the commands for real clusters. Those for kind and minikube are typed into the simulated terminal.
import { expect, test } from 'vitest';
import { bootWithAddons, createCluster, ScriptRunner } from '../../../index.ts';
import type { RealCommands } from '../../../pictures/real-clusters.ts';
import { screenLines } from '../screen.ts';
import { triedFiles } from '../testing.ts';

type Files = Readonly<Record<string, readonly string[]>>;

function workload(kind: string, image: string, more = ''): string {
  return `apiVersion: apps/v1
kind: ${kind}
metadata: { name: site, namespace: shop }
spec:
  selector: { matchLabels: { app: site } }
  template:
    metadata: { labels: { app: site } }
    spec:
      containers:
        - name: site
          image: ${image}
          ports: [{ containerPort: 80 }]
          ${more}`;
}

function ingress(spec = ''): string {
  const backend = '{ service: { name: site, port: { number: 81 } } }';
  return `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: site, namespace: shop }
spec: { ${spec} rules: [{ host: shop.example, http: { paths: [{ path: /, pathType: Prefix, backend: ${backend} }] } }] }`;
}

const SERVICE = `apiVersion: v1
kind: Service
metadata: { name: site, namespace: shop }
spec: { selector: { app: site }, ports: [{ port: 81, targetPort: 80 }] }`;

const site: Files = {
  'site/Dockerfile': ['FROM nginx:1.27\nRUN echo homemade > /usr/share/nginx/html/index.html'],
  'k8s/app.yaml': [workload('Deployment', 'site'), SERVICE],
  'k8s/namespace.yaml': ['apiVersion: v1\nkind: Namespace\nmetadata: { name: shop }'],
};

async function commandsOf(files: Files): Promise<RealCommands> {
  return (await triedFiles(files, { writesCommands: true })).commands ?? expect.fail('The report has no commands.');
}

/** The last command is a port-forward, and the note above it says what to visit. */
async function pageAfter(files: Files, script: string): Promise<string> {
  const clusterOptions = { preset: 'managed' };
  const runner = new ScriptRunner(bootWithAddons(createCluster(clusterOptions)), { canWait: true, clusterOptions });
  const writes = Object.entries(files).map(
    ([path, documents]) => `mkdir -p $(dirname ${path}); cat > ${path} <<'END'\n${documents.join('\n---\n')}\nEND`,
  );
  const [, curl, url] = /In another terminal: (.*)|Then visit (.*)/.exec(script) ?? [];
  const lines = [...writes, 'set -e', `${script} &`, 'sleep 10', curl ?? `curl ${url}`];
  const { output, exitCode } = await runner.runWaiting(lines.join('\n'));
  expect(exitCode, output).toBe(0);
  return output;
}

test.each([
  ['kind', 'a Service', {}],
  ['minikube', 'a Service', {}],
  ['kind', 'an Ingress without a class', { 'k8s/ingress.yaml': [ingress()] }],
  ['minikube', 'an Ingress without a class', { 'k8s/ingress.yaml': [ingress()] }],
  ['minikube', 'an Ingress of the class nginx', { 'k8s/ingress.yaml': [ingress('ingressClassName: nginx,')] }],
] as const)('the commands for %s lead to the page of an untagged local image behind %s', async (cluster, _, more) => {
  const files = { ...site, ...more };
  expect(await pageAfter(files, (await commandsOf(files))[cluster])).toContain('homemade\n');
});

test('a Dockerfile at the top of the project is built in the current folder', async () => {
  const { 'site/Dockerfile': dockerfile = [], ...manifests } = site;
  const files = { ...manifests, Dockerfile: dockerfile };
  const { kind } = await commandsOf(files);
  expect(kind).toContain('docker build -t site .\n');
  expect(await pageAfter(files, kind)).toContain('homemade\n');
});

test('a Secret that the user must still make from its example is applied with the folder', async () => {
  const { kind } = await commandsOf({
    'k8s/app.yaml': [workload('Deployment', 'nginx:1.27', 'envFrom: [{ secretRef: { name: login } }]')],
    'k8s/secrets.yaml.example': ['apiVersion: v1\nkind: Secret\nmetadata: { name: login, namespace: shop }'],
  });
  expect(kind).toMatch(/Copy k8s\/secrets.yaml.example to k8s\/secrets.yaml,.*kubectl apply -f k8s\n/s);
});

test('a cluster with a registry gets the image under a new name, after its namespace', async () => {
  const { registry } = await commandsOf(site);
  expect(registry.split('\n').filter((line) => /^\w/.test(line))).toEqual([
    'kubectl config current-context',
    'docker build -t site site',
    'REGISTRY=registry.example.com/you',
    'docker tag site "$REGISTRY"/site',
    'docker push "$REGISTRY"/site',
    'kubectl apply -f k8s/namespace.yaml',
    'kubectl apply -f k8s/app.yaml',
    'kubectl set image -n shop deployment/site site="$REGISTRY"/site',
    'kubectl rollout status -n shop deployment/site --timeout=5m',
    'kubectl port-forward -n shop service/site 8080:81',
  ]);
});

test('the commands work for a project whose files are all at its top', async () => {
  const files = {
    Dockerfile: site['site/Dockerfile'] ?? [],
    'build.sh': ['docker build -t site .'],
    'app.yaml': [workload('Deployment', 'site')],
    'service.yaml': [SERVICE],
  };
  expect(await pageAfter(files, (await commandsOf(files)).kind)).toContain('homemade\n');
});

test('a build argument from .env is named, but its value is never printed', async () => {
  const args = '{ PYPI_REPO: "${PYPI_REPO}", STAGE: "${STAGE}", COLOUR: red }';
  const { kind } = await commandsOf({
    ...site,
    'compose.yaml': [`services: { site: { image: site, build: { context: site, args: ${args} } } }`],
    '.env': ['PYPI_REPO=https://bob:hunter2@pypi.example/simple\nSTAGE=hunter3'],
  });
  expect(kind).toContain('docker build -t site --build-arg COLOUR=red --build-arg PYPI_REPO --build-arg STAGE site\n');
  expect(kind).toContain('First export PYPI_REPO and STAGE.');
  expect(kind).not.toContain('hunter');
});

test('a placeholder that kubelab has filled in is named before the Apply', async () => {
  const { kind } = await commandsOf({ 'k8s/app.yaml': [workload('Deployment', 'nginx:${TAG}'), SERVICE] });
  expect(kind).toMatch(/replace these with values:\n# {3}k8s\/app.yaml: .*\$\{TAG}\n.*kubectl apply/s);
});

test('what no command can do is a note before the Apply', async () => {
  const app = workload('StatefulSet', 'site', 'envFrom: [{ secretRef: { name: login } }]');
  const { kind } = await commandsOf({ ...site, 'k8s/app.yaml': [app, SERVICE] });
  const [before] = kind.split('kubectl apply');
  expect(before).toContain('#   k8s/app.yaml:11: use imagePullPolicy: IfNotPresent\n');
  expect(before).toMatch(/# {3}.*Secret login/);
});

test('without a controller for its class, the Service behind the Ingress is opened', async () => {
  const other = SERVICE.replace('name: site', 'name: frontend');
  const { kind } = await commandsOf({ ...site, 'k8s/ingress.yaml': [other, ingress('ingressClassName: alb,')] });
  expect(kind).toMatch(/must provide:\n.*alb.*port-forward -n shop service\/site 8080:81$/s);
});

test('an overlay and a chart are applied with their own tools', async () => {
  const { minikube } = await commandsOf({
    'web/kustomization.yaml': ['resources: [app.yaml]'],
    'web/app.yaml': [workload('Deployment', 'nginx:1.27')],
    'chart/Chart.yaml': ['apiVersion: v2\nname: front\nversion: 1.0.0'],
    'chart/templates/service.yaml': [SERVICE],
  });
  expect(minikube).toContain('kubectl create namespace shop\n');
  expect(minikube).toContain('kubectl apply -k web\n');
  expect(minikube).toMatch(/^helm upgrade --install \w+ \.\/chart$/m);
  expect(minikube).not.toContain('docker');
});

test.each(['site', 'ghcr.io/acme/site:1'])('the report lists the built image %s as a need', async (image) => {
  const report = await triedFiles({ ...site, 'k8s/app.yaml': [workload('Deployment', image), SERVICE] });
  const screen = screenLines(report, { columns: 120, showsAll: false }).map(({ lead, body }) =>
    [...lead, ...body].map(({ text }) => text).join(''),
  );
  const needs = screen.slice(screen.indexOf('Your cluster needs')).join('\n');
  expect(needs).toMatch(new RegExp(`Images +${image}\\n.*--commands kind`, 's'));
  expect(/pushed to one, or loaded/.test(needs)).toBe(image === 'site');
});
