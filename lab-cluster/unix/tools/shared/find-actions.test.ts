// Tests where `find -execdir` runs its command, and with which paths. GNU's find prints the same.
import { expect, test } from 'vitest';
import { runCommand } from '../../testing.ts';

const SHOW = `-execdir sh -c 'echo $(pwd) $*' - {}`;

test.each([
  ['a -name g -execdir pwd \\;', '/tmp/a/b\n'],
  [`a/ . / /tmp/a/b -maxdepth 0 ${SHOW} \\;`, '/tmp ./a/\n/tmp ./.\n/ /\n/tmp/a ./b\n'],
  [`a -type f ${SHOW} +`, '/tmp/a/b ./f ./g\n/tmp/a/c ./f\n'],
])('find %s', (words, stdout) => {
  const files = { '/tmp/a/b/f': '', '/tmp/a/b/g': '', '/tmp/a/c/f': '' };
  expect(runCommand(['sh', '-c', `find ${words}`], { files, folder: '/tmp', toolkit: 'gnu' }).stdout).toBe(stdout);
});
