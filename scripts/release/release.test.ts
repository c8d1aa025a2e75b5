// Tests what names a release: its version, its commit and its repository.
import { expect, onTestFinished, test, vi } from 'vitest';
import { describeBuild, RELEASE } from '../../lab-cluster/base/release.ts';
import { repositoryFields } from '../lib/details-page.mjs';
import { readSource } from '../tidy/sources.ts';

const json = (file: string): unknown => JSON.parse(readSource(file).text);

test('package.json, the lock file and RELEASE have the same version', () => {
  expect(json('package.json')).toMatchObject({ version: RELEASE });
  expect(json('package-lock.json')).toMatchObject({ version: RELEASE, packages: { '': { version: RELEASE } } });
});

test('a build names its commit if it knows one', () => {
  expect(describeBuild()).toBe(RELEASE);
  vi.stubGlobal('BUILD_COMMIT', 'abc1234');
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(describeBuild()).toBe(`${RELEASE} (commit abc1234)`);
});

test.each([
  [undefined, {}],
  ['https://example.com/lab/', { repository: { url: 'https://example.com/lab' } }],
  [
    'https://github.com/a/b.git',
    { repository: { type: 'git', url: 'https://github.com/a/b.git' }, bugs: { url: 'https://github.com/a/b/issues' } },
  ],
])('the packages get only the addresses that follow from the public URL %s', (url, fields) => {
  expect(repositoryFields(url)).toEqual(fields);
});
