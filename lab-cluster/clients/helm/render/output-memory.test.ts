// Tests that a chart which is rendered again after a change gives what a first rendering gives.
import { expect, test } from 'vitest';
import { filesInMemory } from '../../rendering/files-in-memory.ts';
import { previewChart } from '../preview-chart.ts';

/** Helm runs the templates from z to a. */
const CHART: Readonly<Record<string, string>> = {
  'Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0\n',
  'values.yaml': 'size: {of: 1}\n',
  'note.txt': 'one',
  'templates/_word.tpl': '{{ define "word" }}one{{ end }}',
  'templates/z.yaml': 'z: 1',
  'templates/d.yaml': 'random: r{{ randAlpha 8 }}',
  'templates/c.yaml': 'sum: s{{ include (print .Template.BasePath "/z.yaml") . | sha1sum }}',
  'templates/b.yaml': 'word: {{ tpl `{{ template "word" }}` . }}-{{ .Files.Get "note.txt" }}',
  'templates/a.yaml': 'size: {{ .Values.size.of }}{{ .more }}',
};

function textsOf(chart: string, changes: Readonly<Record<string, string>>): readonly string[] {
  const files = filesInMemory(
    Object.fromEntries(Object.entries({ ...CHART, ...changes }).map(([name, text]) => [`${chart}/${name}`, text])),
  );
  return previewChart(files, { chart, name: 'r', namespace: 'default', valueFiles: [] }).rendering.documents.map(
    ({ text }) => text,
  );
}

test.each([
  ['values.yaml', 'size: {of: 2}\n'],
  ['note.txt', 'two'],
  ['templates/_word.tpl', '{{ define "word" }}two{{ end }}'],
  ['templates/_a.tpl', '{{ define "word" }}two{{ end }}'],
  ['templates/z.yaml', 'z: 2'],
  ['templates/z.yaml', 'z: r{{ randAlpha 3 }}'],
  ['templates/z.yaml', 'z: 1{{ $_ := set .Values.size "of" 3 }}'],
  ['templates/z.yaml', 'z: 1{{ $_ := set . "more" 0 }}'],
  ['templates/z.yaml', 'z: 1{{ $_ := mergeOverwrite (dict) .Values (dict "size" (dict "of" 4)) }}'],
])('a change of %s to %s reaches every template, and so does its reversal', (name, text) => {
  const chart = `/${name.length}-${text.length}`;
  const [before, after] = [textsOf(chart, {}), textsOf(`${chart}-fresh`, { [name]: text })];
  expect(after).not.toEqual(before);
  expect([textsOf(chart, { [name]: text }), textsOf(chart, { [name]: text }), textsOf(chart, {})]).toEqual([
    after,
    after,
    before,
  ]);
});
