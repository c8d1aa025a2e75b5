// The parts of a rendering that `helm template` does not print.
import { expect, it } from 'vitest';
import { failCall } from '../../go-template/template-function.ts';
import { renderTexts } from './testing.ts';

it('reads the events, the weight and the policies of a hook', () => {
  const annotations =
    '{helm.sh/hook: "pre-install, test-success", helm.sh/hook-weight: -5, helm.sh/hook-delete-policy: "Hook-Failed, hook-succeeded"}';
  const { documents, hooks } = renderTexts({
    'templates/a.yaml': `kind: Job\nmetadata: {name: migrate, annotations: ${annotations}}`,
  });
  expect(documents).toEqual([]);
  expect(hooks).toMatchObject([
    {
      kind: 'Job',
      name: 'migrate',
      events: ['pre-install', 'test'],
      weight: -5,
      deletePolicies: ['hook-failed', 'hook-succeeded'],
    },
  ]);
});

it('gives the notes and the definitions of the chart and of its subcharts', () => {
  const rendering = renderTexts({
    'templates/NOTES.txt': 'Hello {{ .Release.Name }}',
    'crds/a.yaml': '{{ as it is }}',
    'crds/README.md': '',
    'charts/db/templates/NOTES.txt': '{{ .Chart.Name }}',
    'charts/db/crds/b.json': '{}',
  });
  expect(rendering).toMatchObject({ notes: 'Hello demo', subchartNotes: ['db'], documents: [] });
  expect(rendering.crds.map(({ template, text }) => `${template} ${text}`)).toEqual([
    'shop/crds/a.yaml {{ as it is }}',
    'shop/charts/db/crds/b.json {}',
  ]);
});

it('gives lookup the numbers of an object as int64, and reports its error', () => {
  const texts = { 'templates/a.yaml': 'a: {{ (lookup "v1" "Service" "web" "db").port }}' };
  expect(
    renderTexts(texts, { lookup: (...names) => ({ port: names.join() === 'v1,Service,web,db' ? 1_000_000 : 0 }) })
      .documents[0]?.text,
  ).toBe('a: 1000000');
  expect(renderTexts(texts, { lookup: () => failCall('forbidden') }).failures[0]?.message).toMatch(
    /error calling lookup: forbidden$/,
  );
});

it('only warns of required values for lint', () => {
  const rendering = renderTexts({ 'templates/a.yaml': 'a: {{ required "set a" .Values.a }}' }, { isLint: true });
  expect(rendering).toMatchObject({
    failures: [],
    warnings: ['level=WARN msg="missing required value" message="set a"'],
  });
});

it('reports the error of each template, and still renders the others', () => {
  const { failures, documents } = renderTexts({
    'templates/a.yaml': '{{ fail "a" }}',
    'templates/b.yaml': 'b: 1',
    'templates/c.yaml': '{{ fail "c" }}',
  });
  expect(failures.map(({ message }) => message)).toEqual([
    'execution error at (shop/templates/c.yaml:1:3): c',
    'execution error at (shop/templates/a.yaml:1:3): a',
  ]);
  expect(documents.map(({ text }) => text)).toEqual(['b: 1']);
});

it('leaves the values of the chart unchanged when a template sets one', () => {
  const texts = {
    'values.yaml': 'a: {k: 1}',
    'templates/a.yaml': '{{ $_ := set .Values.a "k" (add1 .Values.a.k) }}k: {{ .Values.a.k }}',
  };
  expect([renderTexts(texts), renderTexts(texts)].map(({ documents }) => documents[0]?.text)).toEqual(['k: 2', 'k: 2']);
});

it('lets a template replace the values by a plain map, which dig accepts', () => {
  const texts = {
    'templates/b.yaml': '{{ $_ := set $ "Values" (dict "k" 1) }}',
    'templates/a.yaml': 'a: {{ dig "k" 0 .Values }}',
  };
  expect(renderTexts(texts).documents[0]?.text).toBe('a: 1');
});

it.each([
  [
    'an include of itself',
    '{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}',
    'limits templates to a depth of 300 calls',
  ],
  ['a tpl of itself', '{{ tpl "{{ tpl . . }}" "{{ tpl . . }}" }}', 'limits templates to a depth of 300 calls'],
  ['a map that contains itself', '{{ $a := dict }}{{ set $a "a" $a }}', 'limits the size and the depth of a value'],
])('stops %s with a short message and a place', (_, text, limit) => {
  const [failure] = renderTexts({ 'templates/a.yaml': text }).failures;
  expect(failure?.message).toContain(limit);
  expect(failure?.message.length).toBeLessThan(250);
  expect(failure?.origin?.place.path).toBe('/shop/templates/a.yaml');
});

it('stops at aliases that multiply a subchart at each depth', () => {
  const aliases = Array.from({ length: 40 }, (_, at) => `{name: a, version: 1.0.0, alias: a${at}}`);
  const chartFile = `{apiVersion: v2, name: a, version: 1.0.0, dependencies: [${aliases.join()}]}`;
  const { failures } = renderTexts({
    'Chart.yaml': chartFile,
    'charts/a/Chart.yaml': chartFile,
    'charts/a/charts/a/values.yaml': '',
  });
  expect(failures.map(({ message }) => message)).toEqual(['the simulation limits a chart to 1000 subcharts']);
});
