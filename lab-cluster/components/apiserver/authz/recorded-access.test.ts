// Compares answers to a user with few permissions with those of a real API server.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { replayRecordedAccess } from '../../../testing/oracle/recorded-access.ts';
import { oracleFolder } from '../../../testing/oracle/recordings.ts';

const file = join(oracleFolder(), 'traces', 'rbac.json');

test('allows and rejects the commands of a recorded session like a real API server', () => {
  const { looked, equal, different, left } = replayRecordedAccess(file);
  expect(different).toEqual([]);
  expect(left).toEqual(['kubectl -n tr-rbac get widgets: never sent: kubectl finds no such resource in discovery']);
  expect([looked, equal]).toEqual([32, 31]);
});
