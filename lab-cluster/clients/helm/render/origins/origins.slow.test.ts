// Which text of a template, and which values, a rendering names for its output and for its failures.
import { describe, expect, it } from 'vitest';
import type { Origin, Place } from '../../../rendering/rendering.ts';
import { renderTexts, type Texts, withChartFiles } from '../testing.ts';

const VALUES = `image: {name: web, tag: v1}
resources:
  limits:
    cpu: lots
    memory: 1Gi
ports: [{number: 80}, {number: 81}]
labels: {tier: front}
greeting: "hello {{ .Values.image.name }}"
broken: "{{ .Values.nope.deep }}"
`;

const HELPERS = `{{- define "labels" -}}
app: fixed
tag: {{ .Values.image.tag | quote }}
{{- end }}
{{- define "show" }}{{ .value }}{{ end }}
{{- define "needs" }}{{ required "set it" .Values.password }}{{ end }}`;

function chartOf(template: string, more: Texts): Texts {
  return withChartFiles({
    'values.yaml': VALUES,
    'templates/_helpers.tpl': HELPERS,
    'templates/a.yaml': template,
    ...more,
  });
}

/** The text of the place, the ways there after `<`, and each value with the text at its place. */
function described(texts: Texts, origin: Origin | undefined): string {
  const textAt = ({ path, start, end }: Place): string => texts[path.slice('/shop/'.length)]?.slice(start, end) ?? '?';
  const values =
    origin?.values.map(({ key, place }) => ` [${key}=${place === undefined ? 'unset' : textAt(place)}]`) ?? [];
  return (origin === undefined ? [] : [origin.place, ...origin.through]).map(textAt).join(' < ') + values.join('');
}

function originOfWord(template: string, word: string, more: Texts = {}): string {
  const texts = chartOf(template, more);
  const { documents, failures } = renderTexts(texts);
  const document = documents.find(({ text }) => text.includes(word));
  const start = document?.text.indexOf(word) ?? 0;
  return failures[0]?.message ?? described(texts, document?.originOf(start, start + word.length));
}

describe('the origin of output', () => {
  it.each([
    ['a: 1\n---\nb: {{- " " -}} plain', 'lai', 'lai'],
    [
      'a: {{ .Values.image.tag | upper | trunc 9 | quote }}',
      '"V1"',
      '{{ .Values.image.tag | upper | trunc 9 | quote }} [image.tag=v1]',
    ],
    [
      'a: {{ .Values.image.name }}:{{ .Values.image.tag }}',
      'web:v1',
      '{{ .Values.image.name }}:{{ .Values.image.tag }} [image.name=web] [image.tag=v1]',
    ],
    [
      'a: {{ printf "%s:%s" .Values.image.name .Values.image.tag }}',
      'v1',
      '{{ printf "%s:%s" .Values.image.name .Values.image.tag }} [image.tag=v1]',
    ],
    [
      'a: {{ .Values.nope | default .Values.image.tag }}',
      'v1',
      '{{ .Values.nope | default .Values.image.tag }} [image.tag=v1] [nope=unset]',
    ],
    [
      'a: {{ .Values.image.tag | default .Values.image.name }}',
      'v1',
      '{{ .Values.image.tag | default .Values.image.name }} [image.tag=v1]',
    ],
    ['a: "{{ .Values.image.tga }}"', '""', '"{{ .Values.image.tga }}" [image.tga=unset]'],
    ['a: "{{ .Values.nope }}"\nb: {{ .Values.image.tag }}', 'v1', '{{ .Values.image.tag }} [image.tag=v1]'],
    [
      '{{ $tag := .Values.image.tag }}{{ with .Values.labels }}a: {{ $tag }}{{ end }}',
      'v1',
      '{{ $tag }} [image.tag=v1]',
    ],
    ['{{ $word := "fixed" }}a: {{ $word }}', 'fixed', '{{ $word := "fixed" }} < {{ $word }}'],
    ['{{ with .Values.image }}a: {{ index . "tag" }}{{ end }}', 'v1', '{{ index . "tag" }} [image.tag=v1]'],
    ['a:{{ range .Values.ports }}\n- {{ .number | int }}{{ end }}', '81', '{{ .number | int }} [ports[1].number=81]'],
    ['{{ range $key, $_ := .Values.labels }}{{ $key }}: a{{ end }}', 'tier', '{{ $key }} [labels.tier=front]'],
    [
      'a: {{- toYaml .Values.resources | nindent 8 }}',
      'lots',
      '{{- toYaml .Values.resources | nindent 8 }} [resources.limits.cpu=lots]',
    ],
    [
      'a: {{- toYaml .Values.resources | nindent 8 }}',
      'memory',
      '{{- toYaml .Values.resources | nindent 8 }} [resources.limits.memory=1Gi]',
    ],
    ['a: {{ toJson .Values.ports }}', '81', '{{ toJson .Values.ports }} [ports[1].number=81]'],
    [
      '{{ merge (dict) .Values.labels (deepCopy .Values.image) | toYaml }}',
      'v1',
      '{{ merge (dict) .Values.labels (deepCopy .Values.image) | toYaml }} [image.tag=v1]',
    ],
    [
      'a: {{ concat (list 1) .Values.ports | toJson }}',
      '81',
      '{{ concat (list 1) .Values.ports | toJson }} [ports[1].number=81]',
    ],
    ['a: {{- include "labels" . | nindent 4 }}', 'fixed', 'fixed < {{- include "labels" . | nindent 4 }}'],
    ['{{ template "labels" . }}', '"v1"', '{{ .Values.image.tag | quote }} < {{ template "labels" . }} [image.tag=v1]'],
    [
      'a: {{ include "show" (dict "value" .Values.image.tag) }}',
      'v1',
      '{{ .value }} < {{ include "show" (dict "value" .Values.image.tag) }} [image.tag=v1]',
    ],
    ['{{ include "labels" . | fromYaml | toYaml }}', 'fixed', 'fixed < {{ include "labels" . | fromYaml | toYaml }}'],
    [
      'a: {{ tpl .Values.greeting . }}',
      'hello',
      '{{ tpl .Values.greeting . }} [greeting="hello {{ .Values.image.name }}"]',
    ],
    [
      'a: {{ tpl .Values.greeting . }}',
      'web',
      '{{ tpl .Values.greeting . }} [image.name=web] [greeting="hello {{ .Values.image.name }}"]',
    ],
    [
      'a: {{- tpl (toYaml .Values.resources) . | nindent 2 }}',
      'lots',
      '{{- tpl (toYaml .Values.resources) . | nindent 2 }} [resources.limits.cpu=lots]',
    ],
    [
      'a: {{ repeat (randInt 1 900) "x" }}{{ .Values.image.tag }}{{ randAlpha 3 }}',
      'v1',
      '{{ .Values.image.tag }} [image.tag=v1]',
    ],
  ])('of %j at %j', (template, word, expected) => {
    expect(originOfWord(template, word)).toBe(expected);
  });

  it('leads to the file of the user that replaces a default', () => {
    expect(originOfWord('a: {{ .Values.image.tag }}', 'v2', { 'mine.yaml': 'image: {tag: v2}' })).toBe(
      '{{ .Values.image.tag }} [image.tag=v2]',
    );
  });

  it('names the value of a subchart as its parent does', () => {
    const subchart = { 'charts/db/values.yaml': 'size: 5Gi', 'charts/db/templates/a.yaml': 'a: {{ .Values.size }}' };
    expect(originOfWord('', '5Gi', subchart)).toBe('{{ .Values.size }} [db.size=5Gi]');
  });

  it('follows a value that an earlier template has set', () => {
    const earlier = { 'templates/b.yaml': '{{ $_ := set .Values "copy" .Values.image.tag }}' };
    expect(originOfWord('a: {{ .Values.copy }}', 'v1', earlier)).toBe('{{ .Values.copy }} [image.tag=v1]');
  });

  it('counts a byte order mark in the places of a template', () => {
    expect(originOfWord('\ufeffa: plain', 'plain')).toBe('plain');
  });
});

describe('the origin of a failure', () => {
  it.each([
    ['a: {{ nope }}\nb: 1', '{{ nope }}'],
    ['a: {{ .Values.imgae.tag }}', '{{ .Values.imgae.tag }} [imgae=unset]'],
    [
      'a: {{ include "needs" . }}',
      '{{ required "set it" .Values.password }} < {{ include "needs" . }} [password=unset]',
    ],
    ['a: {{ include "nope" .Values.image }}', '{{ include "nope" .Values.image }}'],
    [
      'a: {{ (first .Values.ports).number | upper }}',
      '{{ (first .Values.ports).number | upper }} [ports[0].number=80]',
    ],
    ['{{ range .Values.image.tag }}{{ end }}', '{{ range .Values.image.tag }} [image.tag=v1]'],
    ['a: {{ tpl .Values.broken . }}', '{{ tpl .Values.broken . }} [nope=unset] [broken="{{ .Values.nope.deep }}"]'],
    ['a: 1\nb: c: d\ne: 2', 'b: c: d'],
    ['metadata:\n  name: {{ .Values.ports | toJson }}', '{{ .Values.ports | toJson }} [ports=ports]'],
  ])('of %j', (template, expected) => {
    const texts = chartOf(template, {});
    expect(described(texts, renderTexts(texts).failures[0]?.origin)).toBe(expected);
  });

  it('is the entry of a missing dependency', () => {
    const texts = chartOf('', { 'Chart.yaml': 'name: shop\nversion: 1\ndependencies:\n  - name: db\n' });
    expect(described(texts, renderTexts(texts).failures[0]?.origin)).toBe('- name: db');
  });
});
