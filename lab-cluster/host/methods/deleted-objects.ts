// Lists the objects whose deletion is in the kept history, newest first.
import { defineMethod } from './method.ts';

const MAX_OBJECTS = 500;

export const deletedObjects = defineMethod({
  name: 'deletedObjects',
  params: {},
  run({ cluster }) {
    const deletions = new Map<string, number>();
    for (const { object, plural, revision, next } of cluster.changesSince(0)) {
      if (plural === 'events' || plural === 'leases') continue;
      deletions.delete(object);
      if (next === undefined) deletions.set(object, revision);
    }
    return [...deletions]
      .slice(-MAX_OBJECTS)
      .reverse()
      .map(([object, revision]) => ({ object, revision }));
  },
});
