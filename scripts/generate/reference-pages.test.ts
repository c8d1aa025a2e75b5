// Tests that the manual's pages of settings, commands and warnings are up to date, and name everything.
import { expect, test } from 'vitest';
import { topics } from '../../lab-cluster/base/causes/catalogue.ts';
import { commandSections } from '../../extension/contributes.ts';
import { causePages, referencePages } from '../lib/reference-pages.mjs';
import { readSource } from '../tidy/sources.ts';

const manifest = JSON.parse(readSource('package.json').text) as {
  readonly capabilities: unknown;
  readonly contributes: {
    readonly commands: readonly { readonly command: string }[];
    readonly configuration: { readonly properties: object };
  };
};
const pages = referencePages(manifest, commandSections());

test.each(Object.entries({ ...pages, ...causePages(topics) }))(
  '%s is what `npm run tool -- contributes` writes',
  (file, text) => {
    expect(readSource(file).text).toBe(text);
  },
);

test('every command and setting has a row that ends a sentence', () => {
  const { commands, configuration } = manifest.contributes;
  const rows = Object.values(pages).join('').split('\n');
  // A name with an underscore only gives a command its short title in the tree.
  const names = [
    ...commands.map(({ command }) => command).filter((name) => !name.startsWith('_')),
    ...Object.keys(configuration.properties),
  ];
  expect(names.filter((name) => !rows.some((row) => row.includes(`\`${name}\` |`) && row.includes('. |')))).toEqual([]);
});
