// Tests the errors, flags and corrections of .kubelab/config.yaml.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { deploymentText, projectWith } from '../../../testing/fixtures/project-files.ts';
import type { Project } from '../project-types.ts';
import { configFlags } from './config-flags.ts';
import { CONFIG_SCHEMA } from './config-schema.ts';

const env = '          env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: user}}}]';
const configured = (text: string): Project =>
  projectWith({
    '.kubelab/config.yaml': text,
    'a.yaml': deploymentText('web', 'team/web') + env,
    'web/Dockerfile': 'FROM scratch',
    'b/Build': 'FROM scratch',
  });

test.each([
  ['- a', '1: the file: must be a map'],
  ['prefer: []\n\ta: b', '2: YAML does not allow tabs here. Indent this line with 2 spaces.'],
  ['prefer:\nexlude: []', '2: exlude: unknown field. Did you mean exclude?'],
  ['flags: {test: {junit: a.xml}}', '1: flags.test.junit: unknown field. The fields are only, ignore, seed, images'],
  ['prefer: prod', '1: prefer: must be a list'],
  ['prefer: [null]', '1: prefer[0]: must be a string'],
  ['variables: {TAG: 1.10}', '1: variables.TAG: must be a string. Put it in quotes'],
  ['namespace: Shop', '1: namespace: must be a name of lower-case letters, digits and dashes'],
  ['applications:\n- name: a', '2: applications[0]: needs the field path'],
  ['applications: [{path: ../a}]', '1: applications[0].path: must be a relative path inside the repository'],
  ['applications: [{path: /a.yaml}]', '1: applications[0].path: must be a relative path inside the repository'],
  ['applications: [{path: k8s}]', '1: applications[0].path: the repository has no k8s'],
  ['images: {web: true}', '1: images.web: needs the field dockerfile'],
  ['needs: {db: true}', '1: needs.db: must be Kind/name or Kind/namespace/name'],
])('rejects %j', (text, error) => {
  expect(configured(text)).toMatchObject({ errors: [`/shop/.kubelab/config.yaml:${error}`], applications: [] });
});

test.each([
  ['/shop/b.yaml', ['--images=/shop']],
  ['/private/a.yaml', []],
])('takes image files only from the repository: %s', (target, flags) => {
  const { files } = configured('flags: {run: {images: .}}');
  const realPath = (path: string): string => (path === '/shop/a.yaml' ? target : path);
  expect(configFlags('run', [], { paths: ['/shop'] }, { ...files, realPath })).toEqual(flags);
});

test('gives the flags that the command line lacks', () => {
  const { files } = configured(
    'flags: {check: {strict: true, complete: false, ignore: [a, b], unchecked: note, schemas: b}, draw: {ignore: []}}',
  );
  const flags = ['check', 'draw', 'run'].map((command) =>
    configFlags(command, ['--unchecked=error'], { paths: ['/shop/web'] }, files),
  );
  expect(flags).toEqual([['--strict', '--ignore=a,b', '--schemas=/shop/b'], [], []]);
});

test.each([
  ['', ['/shop/web/Dockerfile']],
  ['images: {team/web: false}', []],
  ['images: {team/web: {dockerfile: b/Build}}', ['/shop/b/Build']],
])('matches images with %j', (text, expected) => {
  expect(
    configured(text)
      .images()
      .matches.map(({ dockerfile }) => dockerfile),
  ).toEqual(expected);
});

test.each<readonly [string, readonly object[]]>([
  ['{Secret/db: false}', []],
  ['{Secret/eu/db: false, ConfigMap/db: false, StorageClass/fast: true}', [{ name: 'db' }]],
  [
    '{Secret/default/db: {user: ann}}',
    [{ keys: ['user'], standIn: { isInvented: false, manifests: [{ stringData: { user: 'ann' } }] } }],
  ],
  ['{Secret/db: {host: a}}', [{ keys: ['user', 'host'], standIn: { isInvented: true } }]],
  [
    '{ConfigMap/a: {b: c}, Namespace/eu: true}',
    [
      { name: 'eu', namespace: undefined },
      { name: 'db' },
      { namespace: 'default', standIn: { manifests: [{ data: { b: 'c' } }] } },
    ],
  ],
])('corrects the needs with %s', (text, expected) => {
  expect(configured(`images: {team/web: false}\nneeds: ${text}`).needs()).toMatchObject(expected);
});

test('the file of the schema is up to date (npm run tool -- contributes)', () => {
  expect(JSON.parse(readFileSync('media/config.schema.json', 'utf8'))).toEqual(CONFIG_SCHEMA);
});
