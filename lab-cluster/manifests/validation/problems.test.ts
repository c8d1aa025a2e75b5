// Tests all that the reader says about wrong manifests. A golden file has the underlined text, the message and the
// result of each fix.
import { expect, test } from 'vitest';
import { checkManifest } from '../../index.ts';
import { problemLines } from '../../testing/fixtures/problem-lines.ts';
import { deployment, manifest, pod } from './assist/testing.ts';
import type { FileRole } from './file-role.ts';
import { finished, ManifestReader } from './manifest-reader.ts';
import type { Purpose, Reading } from './manifest-types.ts';
import { uncheckedProblems } from './unchecked-documents.ts';

function read(text: string, role: FileRole = 'manifest', purpose: Purpose = 'editor'): Reading {
  return finished(new ManifestReader(checkManifest, undefined, purpose).read('a.yaml', text, role));
}

function report(name: string, text: string, role?: FileRole, purpose?: Purpose): string {
  const lines = read(text, role, purpose).problems.flatMap((problem) => problemLines(text, problem));
  return [`# ${name}`, ...lines, ''].join('\n');
}

const HEAD = 'apiVersion: v1\nkind: Pod\n';
const SPEC = 'spec: { containers: [{ name: a, image: nginx }] }\n';
const map = (fields: string): string => manifest('ConfigMap', 'a', fields);
const list = (kind: string, item: string): string =>
  `apiVersion: v1\nkind: ${kind}\nitems:\n- ${item.trimEnd().replaceAll('\n', '\n  ')}\n`;
const controller = (labels: string): string =>
  manifest(
    'ReplicationController',
    'a',
    `spec:\n  selector: { app: a }\n  template:\n    metadata: { labels: ${labels} }\n    ${SPEC}`,
  );
const boat = (schema: string, spec: string): string => `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: boats.sea.example }
spec:
  group: sea.example
  scope: Cluster
  names: { plural: boats, kind: Boat }
  versions:
  - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, properties: { spec: { type: object, ${schema} } } } } }
---
${manifest('Boat', 'a', `spec:\n  ${spec}`, 'sea.example/v1')}`;

const CASES: Readonly<Record<string, string>> = {
  'no apiVersion': `# note\nkind: Pod\nmetadata: { name: a }\n${SPEC}`,
  'no kind': 'apiVersion: v1\nmetadata: { name: a }\n',
  'a misspelt apiVersion': `kind: Pod\napiversion: v1\nmetadata: { name: a }\n${SPEC}`,
  'a kind that is no text': 'apiVersion: v1\nkind: 5\nmetadata: { name: a }\n',
  'a misspelt kind in quotes': manifest('"Pdo"', 'a'),
  'a kind that may be custom': manifest('Boat', 'a', '', 'sea.example/v1'),
  'no metadata': `${HEAD}${SPEC}`,
  'no metadata, and no last line break': 'apiVersion: v1\nkind: ConfigMap',
  'the fields of metadata without it': `${HEAD}name: a\n# note\nnamespace: b\nlabels:\n  a: b\n${SPEC}`,
  'these fields apart from each other': `${HEAD}name: a\n${SPEC}namespace: b\n`,
  'an indented name without metadata': `${HEAD}  name: a\n${SPEC}`,
  'fields that lost their indentation': `${HEAD}metadata:\nname: a\nspec:\ncontainers:\n- { name: a, image: nginx }\nhostname: a`,
  'fields of spec without it, beside a syntax error': `${HEAD}metadata: { name: a }\nhostname: a\nrestartPolicy: never\nx: [\n`,
  'the same in a kind without spec': `${map('hostname: a')}x: [\n`,
  'wrong values beside a syntax error': pod(
    '      imagePullPolicy: Never\n      ports: [{ protocol: tcp }, { protocol: 5 }]\n x: [\n',
  ),
  'a missing separator': `${map('')}${map('')}`,
  'a field four spaces too far': `${HEAD}metadata:\n  name: a\n      namespace: b\n\n      labels: {}\n${SPEC}`,
  'a field five spaces too far': `${HEAD}metadata:\n  name: a\n       namespace: b\n${SPEC}`,
  'a field between two columns': pod(
    '      command: |\n         a: b\n# note\n     tty: true\n     stdin: true\n      workingDir: /\n',
  ),
  'a list item without its list': pod('      - containerPort: 80\n'),
  'such an item of no usual list': pod('      - other: 80\n'),
  'a missing space on the line before': pod('    - name:b\n      image: nginx\n'),
  'a colon in a value': map('data:\n  note: Owner: ann # who'),
  'an end in the middle of a list': `${map('')}data: [\n`,
  'a fence at the end': `${map('')}~~~`,
  'copied spaces that are valid YAML': map('data:\n\u00a0\u00a0a: b'),
  'a duplicate with a block': map('data:\n  a: b\ndata:\n  c: d'),
  'duplicates in flow style and after a dash': pod('      name: b\n  nodeSelector: { a: b, a: c }\n'),
  'a duplicate with a comment': map('data:\n  a: b # old\n  a: c'),
  'an unknown field in flow style': pod('      resources: { zzz: 1 }\n'),
  'an unknown field with a comment, at the end': `${map('')}zzz: 1 # why`,
  'a wrong value behind a merge key': pod('      ports:\n      - <<: [{ containerPort: 80 }, { protocol: udp }]\n'),
  'a wrong value behind an alias': pod('      workingDir: &w Often\n      imagePullPolicy: *w\n'),
  'a wrong list item as a whole': pod('      args:\n      - a: b\n        c: d\n'),
  'a mount of another volume': pod('      volumeMounts: [{ name: dat, mountPath: /d }]\n  volumes: [{ name: data }]\n'),
  'a boolean in quotes': pod('      tty: "False"\n'),
  'a word instead of a number': pod('      ports: [{ containerPort: http }]\n'),
  'a word instead of a list': pod('      args: fast\n      ports: 80\n'),
  'dashes with the same key twice': map('data:\n- a: x\n- a: z'),
  'dashes before fields': pod('      resources:\n      - limits: { cpu: 1 }\n'),
  'a name without a letter': manifest('ConfigMap', '__'),
  'a quantity without a unit that fits': pod('      resources: { limits: { cpu: two } }\n'),
  'a missing space that is not first in its line': pod('      resources: cpu:3\n'),
  'missing fields inside a list': pod(
    '      volumeMounts: [{ name: a }]\n      ports:\n      - name: a\n  volumes: [{ name: a, hostPath: {} }]\n',
  ),
  'a Role without verbs': manifest(
    'Role',
    'a',
    'rules:\n- { apiGroups: [""], resources: [pods] }',
    'rbac.authorization.k8s.io/v1',
  ),
  'a binding without a role': manifest('RoleBinding', 'a', '', 'rbac.authorization.k8s.io/v1'),
  'a budget with a selector of a wrong type': manifest(
    'PodDisruptionBudget',
    'a',
    'spec: { selector: [{ matchLabels: { a: b } }] }',
    'policy/v1',
  ),
  'a controller that selects other labels': controller('{ app: b, tier: c }'),
  'a template without labels': deployment('a', 'app: a', '{}'),
  'an item of a list of one kind': list('ConfigMapList', map('data: { a: 1 }')),
  'a definition with a wrong name': boat('required: []', '{}').replace('name: boats.sea.example', 'name: boats'),
  'a definition without scope and type': boat('properties: { a: {} }', '{}').replace('  scope: Cluster\n', ''),
  'a custom number beyond its limit': boat('properties: { crew: { type: integer, maximum: 9 } }', 'crew: 10'),
  'a custom number in quotes': boat('properties: { size: { type: number } }', 'size: "1.5"'),
  'required custom fields': boat(
    'required: [a, b, c, d, e, f, g], properties: { z: { type: string }, a: { type: string, format: date }, b: { type: string, maxLength: 2 }, ' +
      'c: { type: integer, minimum: 4, exclusiveMinimum: true }, d: { type: number, maximum: 0.5 }, e: { type: array, items: { type: boolean } }, ' +
      'f: { type: string, enum: [one, two] }, g: { type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true } }',
    'z: a',
  ),
};

test('underlines, explains and fixes each mistake', async () => {
  const reports = [
    ...Object.entries(CASES).map(([name, text]) => report(name, text)),
    report(
      'a patch',
      manifest('Pod', 'a', 'spec:\n  $patch: replace\n  hostname: null\n  containers: [{ name: a, tty: 1 }]'),
      'patch',
    ),
    report(
      'text after the end of the object, for the command',
      `${map('')}...\n# note\nmore: 1\n`,
      'manifest',
      'command',
    ),
    report('the same for the editor', `${map('')}...\nmore: 1\n`),
    report('a type that only the command takes for a manifest', 'APIVersion: v1\nKind: Pod\n', 'manifest', 'command'),
  ];
  await expect(reports.join('\n')).toMatchFileSnapshot(`${import.meta.dirname}/testdata/problems.txt`);
});

test.each<[string, string, FileRole, object]>([
  [
    'a manifest after a comment',
    `# a\n${map('  namespace: b')}\n`,
    'manifest',
    { start: 4, end: 69, namespace: 'b', isReadable: true },
  ],
  [
    'a broken manifest',
    `${map('  namespace: "b"')}x: [`,
    'manifest',
    { kind: 'ConfigMap', name: 'a', namespace: 'b', isReadable: false },
  ],
  ['a list', list('List', map('')), 'manifest', { items: 1 }],
  [
    'a placeholder where the server needs a name',
    manifest('ConfigMap', '"{{ name }}"'),
    'manifest',
    { isTemplate: true, isReadable: false },
  ],
  ['a placeholder in a text', map('data: { a: "{{ b }}" }'), 'manifest', { isTemplate: false, isReadable: true }],
  ['the same in a chart', map('data: { a: "{{ b }}" }'), 'template', { isTemplate: true, isReadable: false }],
  ['a file of a chart without placeholders', map(''), 'template', { isTemplate: false, isReadable: true }],
])('outlines %s', (_, text, role, outline) => {
  expect(read(text, role).documents).toMatchObject([outline]);
});

test('cannot apply either of two manifests without a separator, and ignores the settings of a tool', () => {
  expect(read(`${map('')}${map('')}---\n${map('')}`).documents.map(({ isReadable }) => isReadable)).toEqual([
    false,
    false,
    true,
  ]);
  expect(read(map('zzz: 1'), 'configuration')).toEqual({ documents: [], problems: [] });
});

test('leaves a document with very many parts to the command, whose problems then have no position', () => {
  const text = `${map('zzz: 1\nzzz: 2')}${'#\n'.repeat(51_000)}`;
  const said = (purpose: Purpose): readonly string[] =>
    read(text, 'manifest', purpose).problems.map(({ start, severity, code }) => `${start} ${severity} ${code}`);
  expect([said('editor'), said('command')]).toEqual([['0 information file'], ['0 warning yaml', '0 error zzz']]);
});

test('the command rejects an object that is larger than a request may be', () => {
  const { problems } = read(pod(`      args: [${'a'.repeat(3 * 1024 * 1024)}]\n`), 'manifest', 'command');
  expect(problems.map(({ message }) => message)).toEqual(['Request entity too large: limit is 3145728']);
});

test('prints an object with the status last and without managedFields', () => {
  const object = { status: { a: 1 }, spec: 2, metadata: { name: 'a', managedFields: [] }, kind: 'K', apiVersion: 'v1' };
  const reader = new ManifestReader(checkManifest);
  expect([reader.render(object), reader.render([1])]).toEqual([
    'apiVersion: v1\nkind: K\nmetadata:\n  name: a\nspec: 2\nstatus:\n  a: 1\n',
    '- 1\n',
  ]);
});

test('remembers the documents of the 50 files that it has read last, until it forgets one or its role changes', () => {
  const reader = new ManifestReader(() => []);
  const isFresh = (file: number, role?: FileRole): boolean => [...reader.read(String(file), map(''), role)].length > 0;
  for (let file = 0; file < 50; file++) isFresh(file);
  reader.forget('7');
  expect([isFresh(0), isFresh(7), isFresh(8, 'patch'), isFresh(50), isFresh(2), isFresh(1)]).toEqual([
    false,
    true,
    true,
    true,
    false,
    true,
  ]);
});

const OTHER = '0 information This is not an object for a cluster';
const NO_OBJECT = 'error This is not a Kubernetes object';
const TEMPLATE = '0 information unchecked This is a template';

test.each<[string, FileRole, boolean, string[]]>([
  ['# note\n', 'manifest', true, ['0 information This file has no documents.']],
  [`${map('')}---\nnull\n`, 'manifest', true, []],
  ['a: 1\n', 'manifest', true, [`0 ${NO_OBJECT}`]],
  ['a: 1\n', 'manifest', false, [OTHER]],
  ['a: 1\n', 'patch', true, [OTHER]],
  ['a: [\n', 'configuration', true, [OTHER]],
  ['kind: Kustomization\n', 'manifest', true, [OTHER]],
  ['a: { apiVersion: v1, kind: Pod }\n', 'manifest', false, [OTHER]],
  ['- { apiVersion: v1, kind: Pod }\n', 'manifest', false, [`0 ${NO_OBJECT}`]],
  [`${map('')}---\na: 1\n`, 'manifest', false, [`56 ${NO_OBJECT}`]],
  [`${map('')}---\na: 1\nb: @\n`, 'manifest', false, ['61 error This document cannot be read']],
  ['{{ include "a" }}\n', 'template', true, [TEMPLATE]],
  [map('data: {{ a }}'), 'manifest', true, [TEMPLATE.replace('0', '57')]],
])('says why the command does not check %j (%s, named: %s)', (text, role, isNamed, expected) => {
  const problems = uncheckedProblems({ text, role, isNamed }, read(text, role, 'command'));
  expect(
    problems.map(
      ({ start, severity, isUnchecked, message }) =>
        `${start} ${severity}${isUnchecked ? ' unchecked' : ''} ${message.split(/[,:]/)[0]}`,
    ),
  ).toEqual(expected);
});
