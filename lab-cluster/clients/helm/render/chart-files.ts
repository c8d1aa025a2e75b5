// The files of a chart as its templates see them: `.Files`. Models pkg/engine/files.go.
import { base64OfLatin } from '../../../base/text/base64.ts';
import { toByteArray } from '../../../base/text/byte-text.ts';
import { bytesOfString } from '../../go-template/strings.ts';
import { defineFunction } from '../../go-template/template-function.ts';
import { type GoMap, GoObject, typed } from '../../go-template/values.ts';
import type { ChartFile } from '../chart/chart.ts';
import { compileGlob } from '../../../base/text/glob.ts';
import { yamlOf } from '../functions/yaml-text.ts';

export function filesValue(files: readonly ChartFile[]): GoObject {
  const texts = new Map(files.map(({ name, text }) => [name, text]));
  const mapOf = (key: (name: string) => string, value: (text: string) => string | Uint8Array): GoMap =>
    new Map(files.map(({ name, text }) => [key(name), value(text)]));
  const asYaml = (value: (text: string) => string): string =>
    yamlOf(mapOf((name) => name.slice(name.lastIndexOf('/') + 1), value)).replace(/\n$/, '');
  let bytes: GoMap | undefined;
  return new GoObject({
    type: 'engine.files',
    // Most charts never need the bytes of their files.
    get underlying() {
      return (bytes ??= typed('map[string][]uint8', mapOf(String, bytesOf)));
    },
    json: () => mapOf(String, base64Of),
    methods: {
      Get: defineFunction(['string'], (name) => texts.get(name) ?? ''),
      GetBytes: defineFunction(['string'], (name) => bytesOf(texts.get(name) ?? '')),
      Lines: defineFunction(['string'], (name) =>
        typed('[]string', texts.get(name) ? (texts.get(name) ?? '').replace(/\n$/, '').split('\n') : []),
      ),
      Glob: defineFunction(['string'], (pattern) => {
        const matches = compileGlob(pattern, 'files');
        return filesValue(files.filter(({ name }) => matches?.(name) ?? true));
      }),
      AsConfig: defineFunction([], () => asYaml(String)),
      AsSecrets: defineFunction([], () => asYaml(base64Of)),
    },
  });
}

function bytesOf(text: string): Uint8Array {
  return toByteArray(bytesOfString(text));
}

function base64Of(text: string): string {
  return base64OfLatin(bytesOfString(text));
}
