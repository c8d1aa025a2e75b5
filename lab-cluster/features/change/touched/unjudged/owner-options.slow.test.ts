// Tests that a change to an option that is not modelled is named, even if all objects stay the same.
import { expect, test } from 'vitest';
import { flux, manifest, triedChange } from '../../testing.ts';

const app = {
  'app/a.yaml': manifest('v1 ConfigMap', 'a', 'data: {a: "x${SITE}", b: "x${NEVER}"}', 'namespace: default'),
};

test.each([
  ['future: 1', 'future: 2', 'changes spec.future,'],
  ['decryption: {provider: sops}', '', 'changes spec.decryption,'],
  ['postBuild: {substitute: {SITE: ""}}', 'postBuild: {substitute: {SIDE: ""}}', 'has no value for SITE.'],
])('names a change of %s', async (before, after, text) => {
  expect(JSON.stringify(await triedChange({ ...app, ...flux(before) }, flux(after)))).toContain(
    `Kustomization shop ${text}`,
  );
});
