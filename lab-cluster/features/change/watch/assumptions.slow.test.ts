// Tests that a report says what it assumes of the user's tool.
import { expect, test } from 'vitest';
import { flux, manifest, triedChange } from '../testing.ts';

test('names what it assumes of Flux once, and nothing of other tools', async () => {
  const files = (mode: string) => ({
    'app/a.yaml': ['a', 'b'].map((name) => manifest('v1 ConfigMap', name, `data: {mode: ${mode}}`)).join(''),
  });
  const { environments } = await triedChange({ ...flux(), ...files('old') }, files('new'));
  expect(environments[0]?.assumptions.join().match(/Flux waits|Argo CD|HelmRelease/g)).toEqual(['Flux waits']);
});
