// The new pod of a rolling update waits for a disk that the old pod holds.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { defineCause, defineWording } from './cause.ts';
import { eventsOf, mistakesOf, fromMistake } from './evidence.ts';

const words = defineWording({
  heldDisk: () => ({ because: 'the new pod waits for a disk that an old pod holds on another node' }),
});

export const diskBlocksUpdate = defineCause({
  name: 'disk-blocks-update',
  verdict: 'finding',
  explain(symptom, run) {
    if (
      symptom.type !== 'stuck' ||
      run.disturbance !== 'update' ||
      valueAt(symptom.object, ['spec', 'strategy', 'type']) !== 'RollingUpdate'
    )
      return undefined;
    const mistake = mistakesOf(run, symptom.object).find(({ name }) => name === 'disk-blocks-update');
    if (mistake !== undefined) return fromMistake(mistake);
    if (eventsOf(run, run.podsOf(symptom), 'FailedAttachVolume').length === 0) return undefined;
    return { field: ['spec', 'strategy'], ...words.heldDisk() };
  },
});
