// Tests the wrong names of optional values, which no rendering with the defaults shows.
import { expect, test } from 'vitest';
import { ShopFiles } from '../../../testing/fixtures/shop-files.ts';

const guarded = (action: string): string => `{{- if .Values.image.labels }}\nlabels:\n{{- ${action} }}\n{{- end }}`;

test.each([
  ['{{ .Values.hostname }}\n{{ .Values.hostName }}', ['hostName → hostname']],
  ['{{ .Values.hostname | default .Values.hostName }}', []],
  ['{{ .Values.hostname }}\n{{ if .Values.hostName }}{{ .Values.hostName }}{{ end }}', []],
  ['{{ .Values.username }}\n{{ .Values.userName }}', []],
  [guarded('toYaml .Values.service.labels | nindent 2'), ['image → service']],
  [guarded('toYaml .Values.image.labels | nindent 2'), []],
  [guarded('toYaml .Values.service.others | nindent 2'), []],
  [guarded('merge .Values.service.labels .Values.image.labels | toYaml | nindent 2'), []],
  [guarded('.Values.service.labels'), []],
  [`{{/* ${guarded('toYaml .Values.service.labels | nindent 2')} */}}`, []],
])('in %j, corrects %j', (text, expected) => {
  const shop = new ShopFiles();
  shop.change('/shop/values.yaml', '', '# hostname: example.com\n');
  shop.texts.set('/shop/templates/NOTES.txt', text);
  const names = shop.problems('/shop').filter(({ code }) => code === 'misspelt-name');
  expect(names.map(({ start, end, fixes }) => `${text.slice(start, end)} → ${fixes[0]?.changes[0]?.text}`)).toEqual(
    expected,
  );
});
