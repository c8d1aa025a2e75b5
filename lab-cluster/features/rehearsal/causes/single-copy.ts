// The only pod of a database cannot be replaced without a pause. More replicas would not share its data.
import { holdsOwnData } from '../run/data-folders.ts';
import { wantedPods } from '../run/workloads.ts';
import { defineCause, defineWording, isLoss } from './cause.ts';

const words = defineWording({
  holdsData: () => ({ because: 'one pod holds the data, and only a program that replicates it could avoid the pause' }),
});

export const singleCopy = defineCause({
  name: 'single-copy',
  verdict: 'unavoidable',
  explain(symptom, run) {
    if (!isLoss(symptom) || (symptom.fate !== 'no-pods' && !run.deadNodes.has(symptom.pod?.spec.nodeName ?? ''))) return undefined;
    if (run.disturbance === 'none' || wantedPods(symptom) !== 1 || !holdsOwnData(run, symptom.workload)) return undefined;
    return { ...words.holdsData(), isOpenEnded: run.disturbance === 'power-loss' };
  },
});
