// selfsubjectaccessreviews: may the sender do something? Models pkg/registry/authorization/selfsubjectaccessreview.
import { selfSubjectAccessReviews } from '../../../api/authorization/self-subject-access-review/kind.ts';
import { decide, validateAttributes, validateNoMetadata } from './access-review.ts';
import { defineComputed } from './computed.ts';
import { completeReview, reviewOperation } from './review.ts';
import { validateSelectors } from './selector-attributes.ts';

export const selfSubjectAccessReview = defineComputed({
  kind: selfSubjectAccessReviews,
  operations: {
    create: reviewOperation(selfSubjectAccessReviews, (call, server, review) => {
      const { spec, metadata } = review;
      const errors = [
        ...validateAttributes(spec),
        ...validateSelectors(spec.resourceAttributes),
        ...validateNoMetadata(metadata),
      ];
      return completeReview(call, review, errors, () => decide(call, server, call.user, spec));
    }),
  },
});
