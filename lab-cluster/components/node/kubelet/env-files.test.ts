// Tests the format of the files that `fileKeyRef` reads.
import { expect, test } from 'vitest';
import { valueInEnvFile } from './env-files.ts';

test.each([
  ["# note\n\n  K='a $b #c' # note", 'a $b #c'],
  ["K='one\r\ntwo'", 'one\ntwo'],
  ["K='first'\nK='second'\nbroken", 'first'],
  ["A='\nK=inside\n'", ''],
  ["K= 'a'", ''],
  ['K=a', undefined],
  ['K="a"', undefined],
  ["K ='a'", undefined],
  ["K='a", undefined],
  ["broken\nK='a'", undefined],
])('in %j the value of K is %j', (content, value) => {
  expect(valueInEnvFile(content, 'K')).toBe(value);
});
