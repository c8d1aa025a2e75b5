// Tests the list of all programs.
import { expect, test } from 'vitest';
import { programs } from './programs.ts';

test('no two programs have the same program file', () => {
  const contents = [...programs.tools, ...programs.servers].flatMap(({ names, program }) =>
    program === undefined ? names : [program],
  );
  expect(contents.filter((name, index) => contents.indexOf(name) !== index)).toEqual([]);
});
