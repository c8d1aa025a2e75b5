// Tests which fields of a mistake can explain a symptom that has shown at a known field.
import { expect, test } from 'vitest';
import type { MistakeName } from '../../../base/causes/catalogue.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { readObjectLine } from '../../../testing/fixtures/object-line.ts';
import { isAtOtherField } from './confirmed-mistakes.ts';

const pathOf = (text: string) => text.split('.').map((step) => (/^\d+$/.test(step) ? Number(step) : step));

test.each<[MistakeName, string, 'can' | 'cannot', string]>([
  ['probe-misses-container', 'readinessProbe.httpGet.port', 'can', 'readinessProbe'],
  ['probe-misses-container', 'readinessProbe.httpGet.port', 'cannot', 'livenessProbe'],
  ['probe-misses-container', 'livenessProbe.httpGet.port', 'cannot', 'livenessProbe.httpGet.path'],
  ['probe-gives-up-early', 'livenessProbe', 'cannot', 'livenessProbe.httpGet.path'],
  ['wrong-unit', 'resources.limits.memory', 'can', 'resources.limits.memory'],
  ['wrong-unit', 'resources.limits.cpu', 'cannot', 'resources.limits.memory'],
  ['write-to-read-only', 'volumeMounts.1.readOnly', 'can', 'volumeMounts.1.mountPath'],
  ['write-to-read-only', 'volumeMounts.0.readOnly', 'cannot', 'volumeMounts.1.mountPath'],
  ['mount-blocks-token', 'volumeMounts.0.mountPath', 'can', 'volumeMounts.1.mountPath'],
  ['volume-permission', 'securityContext', 'can', 'volumeMounts.1.mountPath'],
])('%s at %s %s explain a symptom at %s', (name, field, verdict, observed) => {
  const { first: object, source } = readObjectLine('Pod p');
  const mistake = { name, object, path: ['spec', 'containers', 0, ...pathOf(field)] } as unknown as Mistake;
  const application = { ...source.application(), mistakesOf: () => [mistake] };
  expect(isAtOtherField(mistake, pathOf(observed), { ...source, application: () => application })).toBe(
    verdict === 'cannot',
  );
});
