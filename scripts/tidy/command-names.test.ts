// Checks that texts and tests name each command by a way that leads to it.
import { expect, test } from 'vitest';
import { commandPaths, pathTo } from '../../extension/test/command-paths.ts';
import { OBJECT_ACTIONS } from '../../lab-cluster/base/text/object-actions.ts';
import { listFiles, readSource } from './sources.ts';

const sources = listFiles()
  .filter((file) => /\.(ts|mjs|md|yaml)$/.test(file))
  .map(readSource);
const isTest = (file: string): boolean => /\.test\.ts$|^extension\/test\//.test(file);

test('a text names an entry of the palette, or More Commands… and then its entry', () => {
  // A text may leave out the word in brackets that ends a title.
  const ways = new Set(commandPaths().flatMap((path) => [path.join(' > '), path.join(' > ').replace(/ \(\w+\)$/, '')]));
  const named = sources.flatMap(({ file, text }) =>
    isTest(file)
      ? []
      : [...text.matchAll(/Kubelab:\s+([A-Z][^*"”'`]*)/g)].map(([, way = '']) => ({
          file,
          way: way.replace(/\s+/g, ' '),
        })),
  );
  expect(named.filter(({ way }) => !ways.has(way))).toEqual([]);
  expect(named.length).toBeGreaterThan(50);
});

test('the tests in browsers run only commands that a user can find', () => {
  const ofVscode = /^(?!Kubelab)[\w ]+: |^(Manage Workspace Trust|Remove All Breakpoints|Go to File)/;
  const isOfPage = (title: string): boolean =>
    sources.some(
      ({ file, text }) =>
        file.startsWith('extension/web-app/') && text.includes('commands.offer(') && text.includes(`', '${title}`),
    );
  const titles = new Set(
    sources.flatMap(({ text }) =>
      [...text.matchAll(/\brunCommand\(\s*[\w.]+,\s+'([A-Z][^']+)'/g)].map(([, title = '']) => title),
    ),
  );
  expect(
    [...titles].filter((title) => !ofVscode.test(title) && pathTo(title) === undefined && !isOfPage(title)),
  ).toEqual([]);
  expect(titles.size).toBeGreaterThan(40);
});

test('a button or a text spells the name of an action as the palette does', () => {
  const names = new Map(
    OBJECT_ACTIONS.filter(({ label }) => label.includes(' ')).map(({ label }) => [label.toLowerCase(), label]),
  );
  const misspelt = sources
    .filter(({ file }) => /^(extension|webview|docs|walkthroughs|lab-cluster\/explain)\//.test(file) && !isTest(file))
    .flatMap(({ file, text }) =>
      [...text.matchAll(/(?<=label: '|\*\*)[A-Z][\w ]+(?='|\*\*)/g)].flatMap(([name]) =>
        (names.get(name.toLowerCase()) ?? name) === name ? [] : `${file}: ${name}`,
      ),
    );
  expect(misspelt).toEqual([]);
});
