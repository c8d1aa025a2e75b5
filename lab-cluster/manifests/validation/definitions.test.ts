// Tests what the editor shows for custom resources and for their definitions. `‸` marks the cursor.
import { describe, expect, test } from 'vitest';
import { checkManifest } from '../../index.ts';
import { completionsAt } from './assist/completion.ts';
import { helpAt } from './assist/hover.ts';
import { proposedText } from './assist/snippets.ts';
import { noSurroundings } from './assist/surroundings.ts';
import { changed, marked } from './assist/testing.ts';
import { Definitions } from './definitions.ts';
import { livePath, refOfLivePath } from './live-edit.ts';
import { finished, ManifestReader } from './manifest-reader.ts';

const DEFINITION = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: boats.harbor.example
spec:
  group: harbor.example
  scope: Namespaced
  names: { plural: boats, kind: Boat }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [rig, crew]
              x-kubernetes-validations:
                - { rule: "!has(self.knots) || self.rig == 'motor'", message: too fast, fieldPath: .knots }
              properties:
                rig: { type: string, enum: [sail, motor], description: What moves it. }
                knots: { type: integer, maximum: 40 }
                masts: { type: integer, enum: [1, 2], default: 1 }
                tags: { type: object, additionalProperties: { type: string, maxLength: 3 } }
                berth: { type: object, properties: { a: { type: string }, b: { type: string } }, not: { required: [a, b] } }
                crew:
                  type: array
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: { type: string }
`;
const boat = (spec: string): string =>
  `apiVersion: harbor.example/v1\nkind: Boat\nmetadata:\n  name: ada\nspec:\n  ${spec}\n`;
const VALID = 'rig: sail\n  crew: []';

function editor(files: Readonly<Record<string, string>> = { '/crd.yaml': DEFINITION }) {
  const definitions = new Definitions();
  for (const [file, text] of Object.entries(files)) definitions.setFile(file, text);
  const reader = new ManifestReader(checkManifest, definitions);
  const problems = (text: string, file = '/a/b.yaml') => finished(reader.read(file, text)).problems;
  const underlined = (text: string, file?: string) =>
    problems(text, file).map(({ start, end }) => text.slice(start, end));
  const offers = (text: string) =>
    completionsAt(...marked(text), { ...noSurroundings, catalogFor: reader.catalogFor('/a/b.yaml', text) }).offers;
  return { definitions, reader, problems, underlined, offers };
}

describe('a custom resource', () => {
  test.each([
    ['a misspelt field', `${VALID}\n  knts: 3`.replace('sail', 'motor'), 'knts', 'Change to `knots`'],
    ['an unsupported value', 'rig: Sail\n  crew: []', 'Sail', 'Change to `sail`'],
    ['a number that is too high', 'rig: motor\n  crew: []\n  knots: 41', '41', 'Change to `40`'],
    ['a text for a number', 'rig: motor\n  crew: []\n  knots: "4"', '"4"', 'Change to `4`'],
    ['a number for a text', 'rig: sail\n  crew:\n    - name: 1.10', '1.10', 'Put `1.10` in quotes'],
    ['a missing list', 'rig: sail', 'spec', 'Add `crew`'],
  ])('with %s gets an underline and a fix', (_, spec, word, title) => {
    const { problems, underlined } = editor();
    const text = boat(spec);
    expect(underlined(text)).toEqual([word]);
    const [fix] = problems(text)[0]?.fixes ?? [];
    expect(fix?.title).toBe(title);
    expect(problems(changed(text, fix?.changes ?? []))).toEqual([]);
  });

  test.each([
    ['a CEL rule', 'knots: 12', '12'],
    ['a key with dots', 'tags: { a.b/c: long }', 'long'],
    ['`not`, whose error has no field', 'berth:\n    a: x\n    b: z', 'berth'],
  ])('is underlined at the field for %s', (_, field, word) => {
    expect(editor().underlined(boat(`${VALID}\n  ${field}`))).toEqual([word]);
  });

  test('gets a note without a definition, and a correction for a version that is not served', () => {
    expect(editor({}).problems(boat(VALID))).toMatchObject([
      { severity: 'information', message: /no valid CustomResourceDefinition/ },
    ]);
    expect(editor().problems(boat(VALID).replace('/v1', '/v2'))[0]?.fixes[0]?.title).toBe(
      'Change to `harbor.example/v1`',
    );
  });

  test('follows changes of the definition, and prefers that in its file, then the nearest', () => {
    const { definitions, underlined } = editor();
    const text = boat('rig: motor\n  crew: []\n  knots: 30');
    expect(underlined(text)).toEqual([]);
    definitions.setFile('/a/near.yaml', DEFINITION.replace('40', '20'));
    expect(underlined(text)).toEqual(['30']);
    expect(underlined(`${text}---\n${DEFINITION}`)).toEqual([]);
    expect(underlined(`${text}---\n${DEFINITION.replace('40', '10')}`)).toEqual(['30']);
    definitions.setFile('/a/near.yaml', null);
    expect(underlined(text)).toEqual([]);
  });

  test('is not checked by a definition that lacks any one line, or is checked without a crash', () => {
    const lines = DEFINITION.split('\n');
    const counts = lines.map(
      (_, at) => editor({}).problems(`${lines.toSpliced(at, 1).join('\n')}---\n${boat(VALID)}`).length,
    );
    expect(counts.filter((count) => count > 0).length).toBeGreaterThan(20);
  });

  test('gets completion of fields, values and kinds', () => {
    const inserts = (text: string) =>
      editor()
        .offers(text)
        .map(({ insert }) => insert.trim());
    expect(inserts(boat('‸'))).toEqual(['crew:\n  -', 'rig:', 'berth:', 'knots:', 'masts:', 'tags:']);
    expect(inserts(boat('crew:\n    ‸'))).toEqual(['- name:']);
    expect(inserts(boat('masts: ‸'))).toEqual(['1', '2']);
    expect(inserts(boat('x: 1').replace('name: ada', '‸'))).toContain('labels:');
    expect(inserts('apiVersion: harbor.example/v1\nkind: ‸')).toEqual(['Boat']);
  });

  test('has a snippet that is valid', () => {
    const { offers, problems } = editor();
    const text = proposedText(offers('‸').find(({ name }) => name === 'Boat')?.insert ?? '');
    expect(text).toBe(boat('rig: sail\n  crew:\n    - name: example').replace(' ada', ' my-boat'));
    expect(problems(text)).toEqual([]);
  });

  test('has hovers with description, values, default and limits', () => {
    const hover = (spec: string) => helpAt(...marked(boat(spec)), editor().reader.catalogFor('/b.yaml', ''))?.markdown;
    expect(hover('r‸ig: sail')).toBe('`rig`: string, required\n\nWhat moves it.\n\nOne of `sail`, `motor`.');
    expect(hover('m‸asts: 2')).toContain('**Default:** `1`');
    expect(hover('k‸nots: 2')).toContain('- maximum: `40`');
  });

  test.each([{ namespace: 'default' }, {}])('has a path for editing that leads back to it: %j', (scope) => {
    const ref = { plural: 'boats.harbor.example', name: 'a.b', ...scope };
    expect(refOfLivePath(livePath(ref))).toEqual(ref);
  });
});

describe('a definition', () => {
  test.each([
    ['name: boats.harbor.example', 'name: boats', 'boats'],
    ['type: integer, maximum', 'type: int, maximum', 'int'],
    ['default: 1', 'default: 3', '3'],
    ['!has(self.knots)', '!has(self.speed)', `"!has(self.speed) || self.rig == 'motor'"`],
    ['required: [name]', 'requird: [name]', 'requird'],
    [
      'storage: true',
      'storage: true\n      additionalPrinterColumns: [{ name: a, type: date, jsonPath: spec }]',
      'spec',
    ],
  ])('is underlined at the field if %s becomes %s', (before, after, word) => {
    expect(editor({}).underlined(DEFINITION.replace(before, after))).toEqual([word]);
  });

  test('gets completion inside its schema, also below `items`', () => {
    const names = (after: string) =>
      editor({})
        .offers(DEFINITION.replace('name: { type: string }\n', after))
        .map(({ name }) => name);
    expect(names('name:\n                        ‸\n').slice(0, 2)).toEqual(['type', 'additionalProperties']);
    expect(names('name: { type: ‸ }\n')).toContain('integer');
  });
});
