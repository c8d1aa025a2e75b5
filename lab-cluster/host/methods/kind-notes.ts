// Says for each kind what the cluster does not simulate of it. Complete kinds are absent.
import { apiVersionOf, storedResources } from '../../clients/kubectl/resources.ts';
import { simplificationOf } from '../../index.ts';
import { defineMethod } from './method.ts';

export const kindNotes = defineMethod({
  name: 'kindNotes',
  params: {},
  run: (): Readonly<Record<string, string>> =>
    Object.fromEntries(
      storedResources.flatMap((resource) => {
        const note = simplificationOf(apiVersionOf(resource), resource.kind);
        return note === undefined ? [] : [[resource.kind, note] as const];
      }),
    ),
});
