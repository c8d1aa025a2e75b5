// subjectaccessreviews: may a user do something? Models pkg/registry/authorization/subjectaccessreview.
import { subjectAccessReviews } from '../../../api/authorization/subject-access-review/kind.ts';
import { decide, subjectOf, validateAttributes, validateNoMetadata, validateSubject } from './access-review.ts';
import { defineComputed } from './computed.ts';
import { completeReview, reviewOperation } from './review.ts';
import { validateSelectors } from './selector-attributes.ts';

export const subjectAccessReview = defineComputed({
  kind: subjectAccessReviews,
  operations: {
    create: reviewOperation(subjectAccessReviews, (call, server, review) => {
      const { spec, metadata } = review;
      const errors = [
        ...validateAttributes(spec),
        ...validateSubject(spec),
        ...validateSelectors(spec.resourceAttributes),
        ...validateNoMetadata(metadata),
      ];
      return completeReview(call, review, errors, () => decide(call, server, subjectOf(spec), spec));
    }),
  },
});
