// Tests where in a document an error of the server is shown.
import { expect, test } from 'vitest';
import { fromYaml } from '../testing/fixtures/from-yaml.ts';
import { positionOf } from './authors-path.ts';

test.each([
  ['spec.template.labels', 'v', 'spec template metadata labels k'],
  ['spec.template.annotations', 'k', 'spec template metadata annotations'],
  ['spec.selector', 'k', 'spec selector k'],
  ['spec.selector', 'other', 'spec selector'],
  ['spec.clusterIPs[0]', '', 'spec clusterIP'],
  ['spec.a[1].{b, c}', '', 'spec a 1'],
])('the error of a built-in kind at %s about "%s" is at %s', (field, value, expected) => {
  const object = fromYaml(
    'apiVersion: v1, kind: Service, spec: {selector: {k: v}, template: {metadata: {labels: {k: v}}}}',
  );
  expect(positionOf({ field, value, detail: '' }, object).path.join(' ')).toBe(expected);
});

test.each([
  ['spec.a.b[0].c', '', ['spec', 'a.b', 0, 'c'], 'spec.a.b[0].c'],
  ['spec[a.b][0]', '', ['spec', 'a.b', 0], 'spec[a.b][0]'],
  ['<nil>', '"spec.d" must validate at least one schema (anyOf)', ['spec', 'd'], 'spec.d'],
  ['<nil>', 'other', [], ''],
])('the error of a custom kind at %s "%s" follows the keys of the object', (field, detail, path, shown) => {
  const object = fromYaml('apiVersion: harbor.example/v1, kind: Boat, spec: {a: {}, a.b: [{}], d: 1}');
  expect(positionOf({ field, detail }, object)).toEqual({ path, field: shown });
});

test.each([
  ['spec.validation.openAPIV3Schema.type', 'spec.versions[0].schema.openAPIV3Schema.type'],
  ['spec.additionalPrinterColumns[1].JSONPath', 'spec.versions[0].additionalPrinterColumns[1].jsonPath'],
  ['status.storedVersions[0]', 'spec.versions'],
  ['spec.conversion.webhookClientConfig.service.name', 'spec.conversion.webhook.clientConfig.service.namespace'],
  ['spec.conversion.webhookClientConfig.service.namespace', 'spec.conversion.webhook.clientConfig.service.name'],
  ['metadata.name', 'metadata.name'],
])('the error of a definition at %s is at %s', (field, expected) => {
  expect(
    positionOf({ field, detail: '' }, { apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition' })
      .field,
  ).toBe(expected);
});
