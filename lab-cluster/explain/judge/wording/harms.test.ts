// Tests the repairs for etcd members and rejected writes, which no question about an object leads to.
import { expect, test } from 'vitest';
import { fromYaml } from '../../../testing/fixtures/from-yaml.ts';
import { type Advised, wordsOf } from '../diagnosis.ts';
import { memberCauses } from './etcd-member.ts';
import { rejectionCauses } from './rejected.ts';

const MEMBER = 'member: {name: etcd-1, id: a1, machine: cp, role: leader, term: 2, appliedIndex: 9, failure: panic}';

test.each<[keyof typeof memberCauses, string, RegExp]>([
  ['noMachine', 'id: a1, canHaveQuorum: true', /member remove a1$/],
  ['noMachine', 'id: a1, canHaveQuorum: false', /restore-backup/],
  ['exited', 'voters: 1', /can destroy data.*Restore a backup/],
  ['exited', 'voters: 3', /panic\. Replace it/],
  ['exited', 'voters: 1, isFull: true', /panic\. Free up disk space on cp/],
  ['down', 'isDaemon: true', /^is down\. kubelab component etcd-1 start/],
  ['down', 'error: bad flag', /^does not start: bad flag\. Check its static pod/],
  ['slowDisk', 'syncDelayUs: 5000', /^is the leader .* 5 ms longer/],
])('advises on a member with the cause %s and %s', (cause, fields, expected) => {
  const { because, next } = wordsOf<Advised>(memberCauses[cause](fromYaml<never>(`${MEMBER}, ${fields}`)));
  expect(`${because}. ${next.text}`).toMatch(expected);
});

test.each([
  ['persistentvolumeclaims', true, 'deletes-data'],
  ['services', true, 'downtime'],
  ['persistentvolumeclaims', false, 'none'],
])('the repair of a rejected write to %s (immutable: %s) has the harm %s', (collection, changesImmutable, harm) => {
  const cause = rejectionCauses.rejected({
    action: 'change',
    collection,
    code: 422,
    message: undefined,
    changesImmutable,
  });
  expect(wordsOf(cause).next.harm).toBe(harm);
});
