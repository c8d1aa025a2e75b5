// Tests which asterisks of a sentence make a name bold.
import { expect, test } from 'vitest';
import { marked } from './inspector-parts.ts';

test.each([
  ['**web** is ready', 1],
  ['**web** printed “user *** has the password ***”', 1],
  ['it printed “***”', 0],
])('%s has %d bold names', (sentence, count) => {
  expect(marked(sentence)).toHaveLength(2 * count + 1);
});
