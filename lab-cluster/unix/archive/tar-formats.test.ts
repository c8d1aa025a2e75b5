// Tests tar on archives that other programs write, and on damaged ones. testdata/README.md says how the archives were
// made.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { runCommand } from '../testing.ts';

const archive = (name: string): string =>
  readFileSync(path.join(import.meta.dirname, 'testdata', `${name}.tgz`), 'latin1');

function run(script: string, name: string): string {
  const { stdout, stderr } = runCommand(['sh', '-c', `zcat > /a.tar; ${script}`], {
    stdin: archive(name),
    folder: '/tmp',
  });
  return stdout + stderr;
}

const long = `${'d'.repeat(60)}/${'f'.repeat(60)}`;

describe.each(['gnu', 'pax'])('an archive in the format %s', (format) => {
  test('keeps a long name and a long target of a link', () => {
    expect(run('tar xf /a.tar; readlink link; cat link; tar tf /a.tar', format)).toBe(`${long}\ntext\n${long}\nlink\n`);
  });

  test('is rejected if it ends inside the long name', () => {
    expect(run('head -c 600 /a.tar | tar t', format)).toBe('tar: short read\n');
  });
});

test('an archive in the format ustar has a long name in two parts', () => {
  expect(run('tar tvf /a.tar', 'ustar')).toBe(`-rw-r--r-- ann/staff         5 1970-01-02 00:00:00 ${long}\n`);
});

test('a user id that is too large for octal digits is read in base 256', () => {
  expect(run('tar xf /a.tar; stat -c %u link', 'gnu')).toBe('20000000\n');
});

test('an archive may end without its empty blocks', () => {
  expect(run('head -c 1024 /a.tar | tar xO', 'ustar')).toBe('text\n');
});

test('a changed byte in a header is noticed', () => {
  expect(run('printf X | dd of=/a.tar conv=notrunc status=none; tar tf /a.tar', 'ustar')).toBe(
    'tar: invalid tar magic\n',
  );
});

test('a name that leads out of the folder is rejected', () => {
  expect(run('mkdir in; tar xf /a.tar -C in; find .', 'outside')).toBe(
    ".\n./in\ntar: name with '..' encountered: '../file'\n",
  );
});

test('a file stays a file if the 100th byte of its path is a slash', () => {
  const folder = 'd'.repeat(99);
  expect(run(`mkdir ${folder}; echo text > ${folder}/f; tar c ${folder}/f | tar xO`, 'gnu')).toBe('text\n');
});
