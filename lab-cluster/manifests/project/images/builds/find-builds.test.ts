// Tests which builds are found in each sort of file.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { repositoryOf } from '../testing.ts';
import { findBuilds } from './find-builds.ts';

const FILES = {
  Dockerfile: '',
  'a/Dockerfile': '',
  'b/Dockerfile': '',
  'b/Dockerfile.prod': '',
  '.env': 'REGISTRY=hub\nPASSWORD=x',
};
const cases = readFileSync('lab-cluster/manifests/project/images/builds/testdata/builds.txt', 'utf8')
  .trim()
  .split('\n\n')
  .map((block) => {
    const [text = '', ...expected] = block.split('\n=> ');
    return [text.slice(2, text.indexOf('\n')), text, expected] as const;
  });

test.each(cases)('finds the builds of %s, also with Windows line ends (%#)', (path, text, expected) => {
  const lines = findBuilds(repositoryOf({ ...FILES, [path]: text.replaceAll('\n', '\r\n') })).map(
    ({ names, dockerfile, context, target, args = {} }) =>
      [
        names.join(),
        dockerfile.slice(6),
        context && `in /${context.slice(6)}`,
        target,
        ...Object.entries(args).map((pair) => pair.join('=')),
      ]
        .filter(Boolean)
        .join(' '),
  );
  expect(lines).toEqual(expected);
});

test('instructions may change into the cloned folder, if there is only one Dockerfile', () => {
  const readme = { 'README.md': 'cd shop\ndocker build -t one .', Dockerfile: '' };
  expect([readme, { ...readme, ...FILES }].map((texts) => findBuilds(repositoryOf(texts)).length)).toEqual([1, 0]);
});

test('ends for variables and aliases that contain themselves', () => {
  const text = 'variables: {A: $A$A}\nx: &x {a: *x, b: *x}\njob: {script: docker build -t $A .}';
  expect(findBuilds(repositoryOf({ ...FILES, '.gitlab-ci.yml': text }))).toEqual([]);
});

test('takes no password of a registry from .env', () => {
  const texts = {
    ...FILES,
    '.env': 'REGISTRY_PASSWORD=x',
    'a.sh': 'docker build -t a --build-arg P=$REGISTRY_PASSWORD .',
  };
  expect(findBuilds(repositoryOf(texts)).map(({ args }) => args)).toEqual([{}]);
});
