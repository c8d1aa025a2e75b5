// Tests the selectors in access reviews.
import { expect, test } from 'vitest';
import { fieldErrorBody } from '../../../api/shared/errors/field-errors.ts';
import { fromYaml } from '../../../testing/fixtures/from-yaml.ts';
import { readSelectors, validateSelectors } from './selector-attributes.ts';

const AT = 'spec.resourceAttributes.';

test.each([
  [
    'fieldSelector: {rawSelector: a=b}, labelSelector: {requirements: [{key: a, operator: Exists}, {key: a, operator: In, values: [b]}]}',
    [],
  ],
  ['fieldSelector: {}', ['fieldSelector.requirements: Required value']],
  [
    'labelSelector: {rawSelector: a, requirements: [{key: a, operator: x}]}',
    ['labelSelector.rawSelector: Invalid value'],
  ],
  [
    'fieldSelector: {requirements: [{operator: In}, {key: -a, operator: Exists, values: [-b]}]}',
    [
      'fieldSelector.requirements[0].key: Required value',
      'fieldSelector.requirements[0].values: Required value',
      'fieldSelector.requirements[1].values: Forbidden',
    ],
  ],
  [
    'labelSelector: {requirements: [{key: -a, operator: In, values: [-b]}]}',
    ['labelSelector.requirements[0].key: Invalid value', 'labelSelector.requirements[0].values[0]: Invalid value'],
  ],
])('%s has the errors %j', (attributes, expected) => {
  const errors = validateSelectors(fromYaml(attributes));
  expect(errors.map((error) => `${error.field.replace(AT, '')}: ${fieldErrorBody(error).split(':')[0]}`)).toEqual(
    expected,
  );
});

test.each([
  ['', '', []],
  ['fieldSelector: {rawSelector: a=b}, labelSelector: {rawSelector: a}', 'a=b', []],
  ['fieldSelector: {rawSelector: a}, labelSelector: {rawSelector: "a in"}', '', ['fieldSelector', 'labelSelector']],
  [
    'fieldSelector: {requirements: [{key: a, operator: In, values: [b]}, {key: c, operator: NotIn, values: [d]}]}',
    'a=b,c!=d',
    [],
  ],
  [
    'fieldSelector: {requirements: [{key: a, operator: In, values: [b]}, {key: c, operator: In, values: [d, e]}]}',
    'a=b',
    ['fieldSelector partially'],
  ],
  [
    'fieldSelector: {requirements: [{key: a, operator: x, values: [b]}]}, labelSelector: {requirements: [{operator: x}]}',
    '',
    ['fieldSelector', 'labelSelector'],
  ],
  ['labelSelector: {requirements: [{operator: In}, {operator: Exists}]}', '', []],
  ['labelSelector: {requirements: [{operator: In}, {operator: x}]}', '', ['labelSelector partially']],
])('"%s" selects the fields "%s" and ignores %j', (attributes, fieldSelector, ignored) => {
  expect(readSelectors(fromYaml(attributes))).toEqual({
    fieldSelector,
    problems: ignored.map((what) => `${AT}${what} ignored due to parse error`),
  });
});
