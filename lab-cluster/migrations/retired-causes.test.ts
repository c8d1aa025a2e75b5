// Tests that a config loses the names of retired causes, and nothing else.
import { expect, test } from 'vitest';
import { migrateIgnoredCauses } from './retired-causes.ts';

test.each([
  [['backup-stopped', 'may-fail:a'], ['may-fail:a']],
  ['claim-resized:data, may-fail', ['may-fail']],
  [['value-ignored'], []],
  ['may-fail,misspelt', 'may-fail,misspelt'],
])('ignore: %j becomes %j', (written, migrated) => {
  const others = { check: { strict: true } };
  expect(migrateIgnoredCauses({ try: { ignore: written }, ...others })).toEqual({
    try: { ignore: migrated },
    ...others,
  });
});
