// Writes an earlier version of an object again, as an ordinary request. Everything else in the cluster stays, and
// reacts to the write.
import type { ApiResponse } from '../../index.ts';
import { undoRequest } from '../../cluster/time/undo-request.ts';
import { text } from './checks.ts';
import { defineMethod } from './method.ts';
import { revision } from './time-checks.ts';
import { newLabAction } from '../new-action.ts';
import { withActionMark } from '../../api/shared/requests/action-mark.ts';

export const undoObject = defineMethod({
  name: 'undoObject',
  params: { object: text, revision },
  run(lab, wanted): Promise<ApiResponse> {
    const { store } = lab.cluster.parts;
    const old = store.versionsOf(wanted.object).findLast((version) => version.revision <= wanted.revision)?.value;
    if (old === undefined) throw new Error(`no version of ${wanted.object} is kept for revision ${wanted.revision}`);
    return lab.waitForAnswer((cluster, resolve) => {
      const write = undoRequest(old, cluster.objectAt(wanted.object), cluster.parts.store.catalog);
      const request = withActionMark(write, newLabAction(cluster, 'restore'));
      cluster.apply({ type: 'api', request }, (output) => output.type === 'api' && resolve(output.response));
    });
  },
});
