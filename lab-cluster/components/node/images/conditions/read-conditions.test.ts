// Tests the errors for start conditions in image files, and the choice of fields by version.
import { expect, test } from 'vitest';
import { ImageCatalogue } from '../image-catalogue.ts';
import { readImageText } from '../image-file.ts';

test.each([
  [
    'conditions: [{cause: a, repair: b}]',
    'conditions[0].when: is required; write {} for a condition that always holds',
  ],
  ['conditions: [{when: {}, cause: a}]', 'conditions[0].repair: is required'],
  [
    'conditions: [{when: {data: new}, cause: a, repair: b}]',
    'conditions[0].when.data: needs the field data.folder in the image file',
  ],
  [
    'conditions: [{when: {unsett: [A]}, cause: a, repair: b}]',
    'conditions[0].when.unsett: unknown field; did you mean "unset"?',
  ],
  ['versions: [{from: v2}]', 'versions[0].from: must be a version such as "8.4", not "v2"'],
  [
    'data: {folder: data}',
    'data.folder: must begin with / or with a choice such as {--dir|DATA_DIR|/data}, not "data"',
  ],
  ['volumes: [data]', 'volumes: must be absolute paths without a / at the end'],
])('rejects %s', (field, problem) => {
  expect(readImageText(`image: shop\n${field}`)).toEqual({ ok: false, problems: [problem] });
});

test.each([
  ['mongo:4.4', ['curl', 'mongosh']],
  ['mongo:5', ['curl']],
  ['mongo:6.0.1-jammy', ['curl', 'mongo']],
  ['mongo', ['curl', 'mongo']],
  [`mongo@sha256:${'7'.repeat(64)}`, ['curl']],
])('%s lacks the commands %j', (name, commands) => {
  const found = new ImageCatalogue().find(name);
  expect(found && 'definition' in found && Object.keys(found.definition.lacks ?? {})).toEqual(commands);
});
