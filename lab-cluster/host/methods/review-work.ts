// Explains the missed goals of a recorded exam task or drill. It needs no running cluster, and keeps its worker busy
// for seconds.
import type { WorkSource } from '../../features/hand-in/work.ts';
import { loadReview } from '../../features/review/load-review.ts';
import type { Review } from '../../features/review/review.ts';
import type { Lab } from '../lab.ts';
import { text } from './checks.ts';
import { defineMethod } from './method.ts';
import { source } from './work.ts';

/** A page asks for the findings first, and then for the repair of the same work. */
const newest = new WeakMap<Lab, { readonly key: string; readonly review: Review }>();
const params = { work: text, source };

export const reviewWork = defineMethod({
  name: 'reviewWork',
  params,
  run: (lab, asked) => reviewOf(lab, asked).findings,
});

export const repairWork = defineMethod({
  name: 'repairWork',
  params,
  run: (lab, asked) => reviewOf(lab, asked).findRepair() ?? null,
});

function reviewOf(lab: Lab, asked: { readonly work: string; readonly source: WorkSource }): Review {
  const [key, known] = [JSON.stringify(asked), newest.get(lab)];
  const review =
    known?.key === key ? known.review : new (loadReview())(asked.work, asked.source, () => lab.platform.nowMs());
  newest.set(lab, { key, review });
  return review;
}
