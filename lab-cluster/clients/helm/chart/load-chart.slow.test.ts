// What helm answers to folders is recorded in ../render/testdata/charts.txt.
import { expect, it } from 'vitest';
import { stringOfBytes } from '../../../base/text/utf8.ts';
import { padded, writeHeader } from '../../../unix/archive/tar-header.ts';
import { compress } from '../../../unix/compress/gzip-format.ts';
import { bytesOfString } from '../../go-template/strings.ts';
import { filesInMemory } from '../../rendering/files-in-memory.ts';
import { filesOfChart, renderTexts, type Texts } from '../render/testing.ts';
import { loadChart } from './load-chart.ts';

const chartFile = (name: string): string => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n`;

function packed(texts: Texts): string {
  const entries = Object.entries(texts).map(([name, text]) => {
    const content = bytesOfString(text);
    const owner = { uid: 0, gid: 0, userName: '', groupName: '' };
    return (
      writeHeader({ name, type: 'file', mode: 0o644, ...owner, sizeBytes: content.length, modifiedAt: 0, target: '' }) +
      padded(content)
    );
  });
  return stringOfBytes([...compress(entries.join('') + '\0'.repeat(1024))].join(''));
}

it('refuses a folder with an entry that cannot be read, unless .helmignore names it', () => {
  const messageWith = (ignored: string): string | undefined => {
    const files = filesInMemory({ '/c/Chart.yaml': chartFile('c'), '/c/.helmignore': ignored });
    const loaded = loadChart({ ...files, names: (folder) => files.names(folder)?.concat('pipe') }, '/c');
    return loaded.ok ? undefined : loaded.failure.message.slice(0, 19);
  };
  expect(['', 'pipe'].map(messageWith)).toEqual(['cannot load /c/pipe', undefined]);
});

it('limits the size of all files of a folder', () => {
  const text = 'x'.repeat(5_000_000);
  const copies = Object.fromEntries(Array.from({ length: 21 }, (_, at) => [`/c/${at}`, text]));
  expect(loadChart(filesInMemory({ ...copies, '/c/Chart.yaml': chartFile('c') }), '/c')).toMatchObject({
    failure: { message: 'the simulation limits the files of a chart to 104857600 bytes' },
  });
});

function problemOf(texts: Texts, path: string): string | undefined {
  const loaded = loadChart(filesOfChart(texts), path);
  return loaded.ok ? undefined : loaded.failure.message;
}

it('renders an archive inside an archive, with a binary file', () => {
  const inner = packed({
    'db/Chart.yaml': chartFile('db'),
    'db/key': '\udcffé',
    'db/templates/a.yaml': 'a: {{ .Files.Get "key" | b64enc }}',
  });
  const { documents } = renderTexts({
    'charts/cache-1.0.0.tgz': packed({ 'cache/Chart.yaml': chartFile('cache'), 'cache/charts/db.tgz': inner }),
  });
  expect(documents).toMatchObject([
    {
      template: 'shop/charts/cache/charts/db/templates/a.yaml',
      text: 'a: /8Op',
      source: '/shop/charts/cache-1.0.0.tgz',
    },
  ]);
});

it('puts the place on the include if the named template is in an archive', () => {
  const library = packed({
    'lib/Chart.yaml': chartFile('lib'),
    'lib/templates/_a.tpl': '{{ define "a" }}word{{ end }}',
  });
  const [document] = renderTexts({ 'charts/lib.tgz': library, 'templates/a.yaml': 'a: {{ include "a" . }}' }).documents;
  expect(document?.originOf(3, 7)).toEqual({
    place: { path: '/shop/templates/a.yaml', start: 3, end: 22 },
    through: [],
    values: [],
  });
});

it.each([
  ['a name that leaves the chart', packed({ 'a/../../b': '' }), 'chart illegally references parent directory'],
  ['such a name with both separators', packed({ 'a\\b/../../c': '' }), 'chart illegally references parent directory'],
  [
    'a file beside the folder',
    packed({ 'Chart.yaml': '' }),
    'chart illegally contains content outside the base directory: "Chart.yaml"',
  ],
  ['a missing end', packed({ 'a/Chart.yaml': chartFile('a') }).slice(0, 30), 'unexpected EOF'],
])('rejects an archive with %s', (_, archive, message) => {
  expect(problemOf({ 'a.tgz': archive }, '/shop/a.tgz')).toBe(message);
});

it('rejects a folder without Chart.yaml, and a path that does not exist', () => {
  expect(problemOf({ a: '' }, '/shop')).toBe(
    'unable to detect chart at /shop/Chart.yaml: open /shop/Chart.yaml: no such file or directory',
  );
  expect(problemOf({ a: '' }, '/other')).toBe('path "/other" not found');
});

it('stops in a folder that contains itself', () => {
  const files = { text: () => chartFile('a'), bytes: () => undefined, names: () => ['again'] };
  expect(
    loadChart({ ...files, text: (path) => (path.endsWith('.helmignore') ? undefined : files.text()) }, '/shop'),
  ).toMatchObject({
    failure: { message: 'the simulation limits a chart to 20000 files, in folders that are at most 40 deep' },
  });
});

it('stops at archives that hold the same archive many times', () => {
  let archive = packed({
    'a/Chart.yaml': chartFile('a'),
    ...Object.fromEntries(Array.from({ length: 300 }, (_, at) => [`a/${at}`, ''])),
  });
  for (let depth = 0; depth < 5; depth++)
    archive = packed({
      'a/Chart.yaml': chartFile('a'),
      ...Object.fromEntries(['b', 'c', 'd'].map((name) => [`a/charts/${name}.tgz`, archive])),
    });
  expect(problemOf({ 'a.tgz': archive }, '/shop/a.tgz')).toMatch(
    /: the simulation limits the archives of a chart to 20000 files$/,
  );
});
