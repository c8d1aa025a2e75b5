// Runs the images of a project in a cluster.
import { beforeAll, expect, test } from 'vitest';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { runningFacts } from '../../../explain/view-model/running-workloads.ts';
import { ImageCatalogue } from '../../../components/node/images/image-catalogue.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { imagesOfProject, podManifest } from './testing.ts';

const TEXTS = {
  'compose.yaml': 'services: {web: {build: ./web, image: "notes-web:v1"}}',
  'web/Dockerfile': 'FROM nginx:1.27',
  'site/Dockerfile': 'FROM nginx:alpine\nENV P=81\nCOPY dist /srv\nCOPY a /etc/nginx/templates/default.conf.template',
  'site/a': 'server { listen ${P}; root /srv; }',
  'api/Dockerfile': 'FROM node:22\nRUN npm ci\nENV PORT=3000\nEXPOSE 3000\nUSER node\nCMD ["npm", "start"]',
  'crlf/Dockerfile': 'FROM busybox\nCOPY start.sh /\nENTRYPOINT ["/start.sh"]',
  'crlf/start.sh': '#!/bin/sh\r\nsleep 999\r\n',
  'other/Dockerfile': 'FROM nginx',
};
const probe = (port: number): string => `readinessProbe: {httpGet: {port: ${port}}}`;
const PODS = [
  ['local', `image: "notes-web:v1", ${probe(80)}`, /^true .*is running and ready/],
  ['never', 'image: "notes-web:v1", imagePullPolicy: Never', /^true .*is running and ready/],
  [
    'private',
    `image: 123456789012.dkr.ecr.eu-west-1.amazonaws.com/site, ${probe(81)}`,
    /^true .*only assumed.*without the copy of dist/s,
  ],
  ['usual', `image: api, ${probe(3000)}`, /^true .*only assumed.*npm start, port 3000/s],
  ['moved', `image: api, env: [{name: PORT, value: "81"}], ${probe(81)}`, /^true .*only assumed/],
  ['wrong', `image: api, ${probe(81)}`, /^false .*api\/Dockerfile names port 3000/s],
  ['script', 'image: api, command: [sh, -c, "cd /src && npm run worker"]', /^true .*only assumed/],
  ['named', 'image: api, securityContext: {runAsNonRoot: true}', /^false .*non-numeric user \(node\)/],
  ['owner', 'image: api, command: [sh, -c, "mkdir /opt/cache && /worker"]', /^false .*may work with the real image/],
  [
    'doubtful',
    `image: unclear, ports: [{containerPort: 81}], ${probe(81)}`,
    /^true .*only assumed.*may come from other\/Dockerfile/s,
  ],
  ['crlf', 'image: crlf', /^false .*Windows line endings/],
] as const;
const MANIFESTS = PODS.map(([name, fields]) => podManifest(name, fields)).join('');
const { definitions } = imagesOfProject(TEXTS, MANIFESTS);

let cluster: ReturnType<typeof bootedCluster>;
let runner: ScriptRunner;
beforeAll(() => {
  cluster = bootedCluster({ addons: false, workers: 1, images: definitions() });
  runner = new ScriptRunner(cluster, { files: { 'pods.yaml': MANIFESTS } });
  runner.run('kubectl apply -f pods.yaml; sleep 70');
});

test.each(PODS)('the pod %s has the right state and verdict', (name, _, expected) => {
  expect(runner.run(`kubectl get pod ${name} -o jsonpath='{..ready} '; kubelab why pod/${name}`).output).toMatch(
    expected,
  );
});

test('a placeholder has the user and the variables of its Dockerfile', () => {
  expect(runner.run("kubectl exec usual -- sh -c 'id -u; echo $PORT'").output).toBe('1000\n3000\n');
});

test('the card of a running pod shows the port of its Dockerfile', () => {
  const [pod, { around }] = [cluster.objectAt('pods/default/usual') as KubeObject, cluster.parts.application.at()];
  expect(runningFacts(pod, { loop: undefined, pods: [] }, around).status).toBe('port 3000');
});

test('a script with Windows line ends fails as with runc', () => {
  expect(runner.run('kubectl logs crlf').output).toBe('exec /start.sh: no such file or directory\n');
});

test('a running cluster takes the images as an input, and saves them', () => {
  const [first, second] = [new ImageCatalogue(), new ImageCatalogue()];
  expect(first.registry.apply({ type: 'registry', change: 'project', images: [{ project: {} } as never] })).toBe(false);
  first.registry.apply({ type: 'registry', change: 'project', images: definitions() });
  second.registry.load(first.registry.save() ?? '');
  expect([second.find('notes-web:v1'), second.find('notes-web:v2')]).toMatchObject([
    { definition: { project: { runs: 'server' } } },
    { missing: 'repository' },
  ]);
});
