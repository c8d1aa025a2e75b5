// Tests that a mistake in a chart or an overlay is underlined where it was made. The planted mistakes are in testdata/.
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { expectCaseFile } from '../../testing/fixtures/case-file.ts';
import { packedCache } from '../../testing/fixtures/shop-chart.ts';
import { finished } from '../validation/manifest-reader.ts';
import { changed } from './places.ts';
import { ShopFiles } from '../../testing/fixtures/shop-files.ts';

const WEB = '/shop/templates/web.yaml';
const VALUES = '/shop/values.yaml';

test('the chart and the overlays have no problem', () => {
  const shop = new ShopFiles();
  expect(
    ['/shop', '/shop/values-prod.yaml', '/app/dev', '/app/prod'].flatMap((source) => shop.problems(source)),
  ).toEqual([]);
});

test('a planted mistake is underlined in the changed line, and in no other', () =>
  expectCaseFile(path.join(import.meta.dirname, 'testdata', 'mistakes.txt'), (line) => {
    const [file = '', from = '', to = ''] = line.replaceAll('⏎', '\n').split(' ¦ ');
    const shop = new ShopFiles();
    const start = shop.change(file, from, to);
    const problems = shop.problems(file);
    expect
      .soft([...new Set(problems.map((problem) => shop.lineOf(problem)))], line)
      .toEqual([shop.lineOf({ path: file, start })]);
    return problems.flatMap((problem) => [
      `${shop.shown(problem)} ${problem.severity}: ${problem.explanation ?? problem.message}`,
      ...problem.related.map((place) => `  ${shop.lineOf(place)}: ${place.message}`),
      ...problem.fixes.map(({ title }) => `  fix: ${title}`),
    ]);
  }));

test.each([
  [WEB, 'containers:', 'contianers:'],
  [WEB, '.Values.debug | quote', '.Values.debug'],
  [WEB, '.Values.image }}', '.Values.imgae }}'],
  [WEB, '.Values.image }}', '.Values.image -}}'],
  [WEB, '.Values.resources | nindent 12', '.Values.resources | nindent 8'],
  [WEB, '.Values.resources | nindent 12', '.Values.resources | indent 12'],
  [VALUES, 'limits:', 'limts:'],
  [VALUES, 'port: 80', 'prot: 80'],
])('the quick fix in %s restores %s from %s', (file, from, to) => {
  const shop = new ShopFiles();
  const before = shop.texts.get(file);
  shop.change(file, from, to);
  const [change] = shop.problems(file).flatMap(({ fixes }) => fixes[0]?.changes ?? []);
  expect(change && changed(shop.texts.get(file) ?? '', change)).toBe(before);
});

test('a template and a value that disagree about a name are both underlined if nothing shows the right spelling', () => {
  const shop = new ShopFiles();

  shop.change(WEB, '{{- toYaml .Values.extraEnv | nindent 12 }}', '{{- range .Values.extraEnvs }}{{ end }}');
  expect(shop.problems(WEB).map((problem) => shop.shown(problem))).toEqual([
    `${WEB}:37 «extraEnvs»`,
    `${VALUES}:19 «extraEnv»`,
  ]);
});

test('a value that YAML would misread is blamed on the action that lacks quotes', () => {
  const shop = new ShopFiles();
  shop.change(VALUES, 'hello', '"Note: closed"');
  const [problem] = shop.problems(VALUES);
  expect(problem && [shop.shown(problem), problem.fixes[0]?.title]).toEqual([
    `${WEB}:36 «{{ .Values.greeting }}»`,
    'Add `| quote`',
  ]);
});

test('a value with braces is checked, although a plain file with it would count as a template', () => {
  const shop = new ShopFiles();
  shop.change(VALUES, 'team: shop', '"{{ .Release.Name }}": shop');
  expect(shop.problems(VALUES).map(({ severity, path: file }) => [severity, file])).toEqual([['error', VALUES]]);
});

test('a wrong value of --set is underlined in the template that uses it', () => {
  const shop = new ShopFiles();
  const problems = shop.problems('/shop', { set: ['replicaCount=two'] });
  expect(problems.map((problem) => [shop.lineOf(problem), problem.message.split('. ').at(-1)])).toEqual([
    [`${WEB}:7`, 'It comes from the value replicaCount.'],
  ]);
});

test('a value that the schema rejects is underlined', () => {
  const shop = new ShopFiles();
  shop.texts.set('/shop/values.schema.json', JSON.stringify({ properties: { replicaCount: { maximum: 4 } } }));
  expect(shop.problems('/shop/values-prod.yaml').map((problem) => shop.shown(problem))).toEqual([
    '/shop/values-prod.yaml:1 «5»',
  ]);
});

test('a comment at the value switches a warning off', () => {
  const shop = new ShopFiles();
  shop.change('/app/base/service.yaml', '{app: web}', '{app: wbe} # kubelab-ignore: selector-matches-nothing');
  shop.change(VALUES, 'debug: false', 'debug: false\ncolour: red # kubelab-ignore: unread-value');
  expect([...shop.problems('/app/prod'), ...shop.problems('/shop')]).toEqual([]);
});

describe('a packed subchart', () => {
  function placesWith(template: (text: string) => string, values: string): readonly string[] {
    const shop = new ShopFiles();
    for (const name of shop.texts.keys()) if (name.startsWith('/shop/charts/')) shop.texts.delete(name);
    const archive = '/shop/charts/cache-0.1.0.tgz';
    shop.texts.set(archive, '').set('/shop/values-prod.yaml', values);
    const { files } = shop;
    const packed = {
      ...files,
      bytes: (file: string) => (file === archive ? packedCache(template) : files.bytes(file)),
    };
    const problems = finished(shop.render('/shop/values-prod.yaml', {}, packed).problems({ purpose: 'editor' }));
    return problems.map((problem) => `${shop.shown(problem)} ${problem.message.slice(0, 50)}`);
  }

  test('has its own mistakes at its entry in Chart.yaml', () => {
    expect(placesWith((text) => text.replace('ports', 'prots'), '')).toEqual([
      '/shop/Chart.yaml:6 «- name: cache» In shop/charts/cache/templates/pod.yaml: unknown f',
    ]);
  });

  test("has a wrong value in the user's file", () => {
    expect(placesWith((text) => text, 'cache:\n  port: 0\n')).toEqual([
      '/shop/values-prod.yaml:2 «0» Pod: spec.containers[0].ports[0].containerPort: Re',
    ]);
  });
});

test.each([
  ['a template prints all values', '{{ toYaml .Values | sha256sum }}'],
  ['a template prints the root', '{{ toJson $ | sha256sum }}'],
  ['a template computes a key', '{{ index .Values .Release.Name }}'],
  ['`index` names it', '{{ index .Values "colour" }}'],
  ['a variable leads to it', '{{ $all := .Values }}{{ $all.colour }}'],
  ['a template that is switched off reads it', '{{ if false }}{{ $.Values.colour }}{{ end }}'],
  ['a named template gets the root under another name', '{{ define "x" }}{{ .context.Values.colour }}{{ end }}'],
  ['a string for tpl reads it', '{{ tpl "{{ .Values.colour }}" . }}'],
])('a key counts as read if %s', (_, template) => {
  const shop = new ShopFiles();
  shop.change(VALUES, 'debug: false', 'debug: false\ncolour: red');
  shop.texts.set('/shop/templates/NOTES.txt', template);
  expect(shop.problems(VALUES)).toEqual([]);
});

test('a key counts as read if another value or an alias uses it', () => {
  const shop = new ShopFiles();
  shop.change(VALUES, 'greeting: hello', 'texts:\n  usual: &usual hello\ngreeting: *usual\nhelperTag: "1"');
  shop.change(VALUES, 'image: busybox', 'image: busybox:{{ .Values.helperTag }}');
  expect(shop.problems(VALUES)).toEqual([]);
});

test("the API server's refusal and a field of an object lead to the same places", () => {
  const shop = new ShopFiles();
  const rendered = shop.render('/shop/values-prod.yaml');
  const service = { kind: 'Service', namespace: 'default', name: 'shop-web' };
  const causes = [{ reason: 'FieldValueForbidden', field: 'spec.type', message: 'Forbidden: no node ports here' }];
  const refused = rendered.refused(service, {
    apiVersion: 'v1',
    kind: 'Status',
    metadata: {},
    status: 'Failure',
    code: 422,
    details: { causes },
  });
  const web = { kind: 'Deployment', namespace: 'default', name: 'shop-web' };
  const container = ['spec', 'template', 'spec', 'containers', 0];
  const fields = [
    [...container, 'image'],
    [...container, 'resources', 'limits', 'memory'],
    [...container, 'env', 2, 'value'],
    [...container, 'name'],
    [],
  ];
  const places = [...refused, ...fields.flatMap((field) => rendered.sourceOfField(web, field) ?? [])];
  expect(places.map((place) => shop.shown(place))).toEqual([
    '/shop/values-prod.yaml:3 «NodePort»',
    `${VALUES}:6 «"1.27"»`,
    `${VALUES}:16 «128Mi»`,
    `${VALUES}:21 «north»`,
    `${WEB}:21 «web»`,
    `${WEB}:2 «Deployment»`,
  ]);
  expect(rendered.sourceOfField({ ...web, namespace: 'other' }, [])).toBeUndefined();
});

test('the quick fix gives a bare file name in patches its key', () => {
  const shop = new ShopFiles();
  const [file, text] = ['/old/kustomization.yaml', 'patches:\n  - a.yaml\n'];
  shop.texts.set(file, text);
  const [change] = shop.problems(file).flatMap(({ fixes }) => fixes[0]?.changes ?? []);
  expect(change && changed(text, change)).toBe('patches:\n  - path: a.yaml\n');
});

test('the quick fix quotes a number that a template needs as a string', () => {
  const shop = new ShopFiles();
  const [file, text] = ['/pin/values.yaml', 'pin: 1234\n'];
  shop.texts.set('/pin/Chart.yaml', 'apiVersion: v2\nname: pin\nversion: 1.0.0\n');
  shop.texts.set(file, text).set('/pin/templates/a.yaml', 'pin: {{ .Values.pin | b64enc }}\n');
  const [change] = shop.problems(file).flatMap(({ fixes }) => fixes[0]?.changes ?? []);
  expect(change && changed(text, change)).toBe('pin: "1234"\n');
});

test('a JSON patch with a wrong path gets a plain sentence', () => {
  const shop = new ShopFiles();
  shop.texts.set(
    '/p/kustomization.yaml',
    'resources: [a.yaml]\npatches: [{ path: b.yaml, target: { kind: ConfigMap } }]\n',
  );
  shop.texts.set('/p/a.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n');
  shop.texts.set('/p/b.yaml', '- op: replace\n  path: /date/a\n  value: b\n');
  expect(shop.problems('/p/kustomization.yaml')).toMatchObject([
    { explanation: 'The patched object has no `/date/a`.' },
  ]);
});
