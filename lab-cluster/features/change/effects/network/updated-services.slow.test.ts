// Tests that a port which moves in a rollout is reported, unless the Service follows its name.
import { expect, test } from 'vitest';
import { type Files, manifest, triedChange } from '../../testing.ts';

function api(port: number, target: string, outer = 80): Files {
  const container = `{name: api, image: "example.com/api:${port}", ports: [{name: http, containerPort: ${port}}]}`;
  const template = `{metadata: {labels: {app: api}}, spec: {containers: [${container}]}}`;
  return {
    'api.yaml': manifest(
      'apps/v1 Deployment',
      'api',
      `spec: {selector: {matchLabels: {app: api}}, template: ${template}}`,
    ),
    'service.yaml': manifest(
      'v1 Service',
      'api',
      `spec: {selector: {app: api}, ports: [{port: ${outer}, targetPort: ${target}}]}`,
    ),
  };
}

test('a targetPort that moves together with the port of its Service is reported', async () => {
  expect((await triedChange(api(3000, '3000', 3000), api(8080, '8080', 8080))).lines).toContain(
    'unavailable port-moved api',
  );
});

test.each([
  ['8080', ['unavailable port-moved api']],
  ['http', []],
])('the new targetPort %s gives %j', async (target, expected) => {
  const { lines } = await triedChange(api(3000, '3000'), api(8080, target));
  expect(lines.filter((line) => line.includes('unavailable'))).toEqual(expected);
});
