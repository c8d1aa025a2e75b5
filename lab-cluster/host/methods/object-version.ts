// Returns an object as it was at a revision, also one that etcd has compacted. Null if it did not exist, or the version
// is not kept.
import { text } from './checks.ts';
import { defineMethod } from './method.ts';
import { revision } from './time-checks.ts';

export const objectVersion = defineMethod({
  name: 'objectVersion',
  params: { object: text, revision },
  run: ({ cluster }, wanted) =>
    cluster.parts.store.versionsOf(wanted.object).findLast((version) => version.revision <= wanted.revision)?.value ??
    null,
});
