// Tests that the report of a failed rollout claims nothing that only the failure makes it seem.
import { expect, test } from 'vitest';
import { claim, manifest, sidesOf, triedChange, web } from '../testing.ts';

async function linesOf(text: string): Promise<readonly string[]> {
  const [old, next] = sidesOf(text);
  return (await triedChange({ 'all.yaml': old }, { 'all.yaml': next })).lines;
}

test('a new mistake that hides an old one is no repair', async () => {
  const server = web({
    image: 'acme/web:1',
    container: 'ports: [{containerPort: 80}]\n          command: [gunicorn, --bind, "«0.0.0.0|127.0.0.1»:80", app]',
  });
  const pod = '{containers: [{name: main, image: "acme/mail:1", ports: [{containerPort: 25}]}]}';
  const stray = `spec: {selector: {matchLabels: {app: mail}}, template: {metadata: {labels: {app: mail, tier: front}}, spec: ${pod}}}`;
  const lines = await linesOf(server + manifest('apps/v1 Deployment', 'mail', stray));
  expect(lines.filter((line) => /^(?:!|repaired)/.test(line))).toEqual([expect.stringMatching(/^!fails-now/)]);
});

test('a claim is still in use while the new pods are rejected', async () => {
  const server = web({
    spec: 'strategy: {type: Recreate}',
    pod: 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]',
    container: 'volumeMounts: [{name: data, mountPath: /data}]«|\n          securityContext: {privileged: true}»',
  });
  const namespace = manifest('v1 Namespace', 'default', '', 'labels: {pod-security.kubernetes.io/enforce: baseline}');
  const lines = await linesOf(namespace + claim('data') + server);
  expect(lines.filter((line) => /^(?:!|left-behind)/.test(line))).toEqual([expect.stringMatching(/^!fails-now/)]);
});
