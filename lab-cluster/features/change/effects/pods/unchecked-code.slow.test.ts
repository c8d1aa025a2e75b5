// Tries edits to the command and the probes of an image that kubelab cannot run.
import { expect, test } from 'vitest';
import { manifest, sidesOf, triedChange } from '../../testing.ts';

const probe = (path: string): string => `readinessProbe: {httpGet: {path: ${path}, port: 80}}`;

test.each([
  ['another subcommand', '1', 'command: [shop, «serve|start»]', 'not-judged', 'command'],
  ['another path of a probe', '1', probe('/«up|ready»'), 'not-judged', 'readinessProbe.httpGet.path'],
  ['another path of a new image', '«1|2»', probe('/«up|ready»'), 'passed', 'readinessProbe.httpGet.path'],
  [
    'the path of another probe',
    '1',
    `${probe('/«up|live»')}, livenessProbe: {httpGet: {path: /live, port: 80}}`,
    'passed',
    'readinessProbe.httpGet.path',
  ],
  ['another option', '1', 'args: [serve, --workers, "«2|4»"]', 'passed', 'args'],
  ['an option before the script', '1', 'command: [node, «|--no-warnings, »server.js]', 'passed', 'command'],
  ['another script', '1', 'command: [node, «|worker.js, --config, »server.js]', 'not-judged', 'command'],
  ['a slash before the path', '1', probe('«|/»up'), 'passed', 'readinessProbe.httpGet.path'],
  ['another subcommand of a new image', '«1|2»', 'command: [shop, «serve|start»]', 'passed', 'command'],
  ['a first probe', '1', `«|${probe('/up')}»`, 'passed', 'readinessProbe.httpGet.path'],
])('%s is named as unchecked', async (_, tag, fields, outcome, field) => {
  const container = `{name: main, image: "acme/shop:${tag}", ports: [{containerPort: 80}], ${fields}}`;
  const template = `{metadata: {labels: {app: shop}}, spec: {containers: [${container}]}}`;
  const [old, next] = sidesOf(
    manifest('apps/v1 Deployment', 'shop', `spec: {selector: {matchLabels: {app: shop}}, template: ${template}}`),
  );
  const report = await triedChange({ 'all.yaml': old }, { 'all.yaml': next });
  const texts = [...report.effects.map(({ text }) => text), ...report.environments.flatMap((each) => each.assumptions)];
  expect([report.outcome, texts.filter((text) => text.includes("couldn't check"))]).toEqual([
    outcome,
    [expect.stringContaining(`the new ${field} of container main`)],
  ]);
});
