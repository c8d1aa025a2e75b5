// Loads the code of reviews. The build replaces this file (`scripts/lib/lazy-bundles.mjs`).
import { Review } from './review.ts';

export function loadReview(): typeof Review {
  return Review;
}
