// The expected files are those that kustomize 5.8 writes.
import { expect, test } from 'vitest';
import { filesOf } from '../../../../unix/files/volume-files.ts';
import { Volume } from '../../../../unix/files/volume.ts';
import { readText, sourceFilesOf, writeText } from '../../cli/files.ts';
import { parseFlags } from '../../../../base/text/commands/typed-flags.ts';
import { editCommands } from './edit-commands.ts';
import { editKustomization } from './edited-file.ts';

const HEAD = 'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n';

function edited(before: string, line: string): string {
  const process = { files: filesOf(new Volume(), { nowS: 0 }) };
  writeText(process, 'kustomization.yaml', HEAD + before);
  writeText(process, 'a.yaml', '');
  for (const command of editCommands.filter(({ name }) => `${line} `.startsWith(`${name} `))) {
    const words = line.split(' ').slice(command.name.split(' ').length);
    editKustomization(process, command.edit(parseFlags(command.flags ?? {}, words), sourceFilesOf(process)));
  }
  return readText(process, 'kustomization.yaml').slice(HEAD.length);
}

test.each([
  ['\n# files\nresources: [b.yaml]\n', 'add resource a.yaml', '\n# files\nresources:\n- b.yaml\n- a.yaml\n'],
  ['resources: [a.yaml]\n', 'remove resource a.yaml', ''],
  ['', 'set namesuffix -- -v2', 'nameSuffix: -v2\n'],
  ['', 'set replicas web=3', 'replicas:\n- count: 3\n  name: web\n'],
  [
    'images: [{name: z, newName: b}]\n',
    'set image z=*:2 a:v1',
    'images:\n- name: a\n  newTag: v1\n- name: z\n  newName: b\n  newTag: "2"\n',
  ],
  ['', 'add secret s --from-literal A=1', 'secretGenerator:\n- literals:\n  - A=1\n  name: s\n  type: Opaque\n'],
  ['', 'add label a:b --without-selector', 'labels:\n- pairs:\n    a: b\n'],
  ['', 'add patch --path a.yaml --kind Pod', 'patches:\n- path: a.yaml\n  target:\n    kind: Pod\n'],
  ['commonLabels: {a: b}\n', 'fix', 'labels:\n- includeSelectors: true\n  pairs:\n    a: b\n'],
])('%j after "%s"', (before, line, after) => {
  expect(edited(before, line)).toBe(after);
});

test.each([
  ['', 'add resource b.yaml', 'b.yaml has no match'],
  ['commonLabels: {a: b}\n', 'add label a:c', 'label a already in kustomization file'],
  ['image: a\n', 'set namespace a', 'invalid Kustomization: json: unknown field "image"'],
])('%j rejects "%s"', (before, line, problem) => {
  expect(() => edited(before, line)).toThrow(problem);
});
