// localsubjectaccessreviews: may a user do something in this namespace? Models
// pkg/registry/authorization/localsubjectaccessreview.
import { localSubjectAccessReviews } from '../../../api/authorization/local-subject-access-review/kind.ts';
import { invalid } from '../../../api/shared/errors/field-errors.ts';
import { decide, subjectOf, validateAttributes, validateNoMetadata, validateSubject } from './access-review.ts';
import { defineComputed } from './computed.ts';
import { completeReview, reviewOperation } from './review.ts';
import { validateSelectors } from './selector-attributes.ts';

export const localSubjectAccessReview = defineComputed({
  kind: localSubjectAccessReviews,
  operations: {
    create: reviewOperation(localSubjectAccessReviews, (call, server, review) => {
      const { spec, metadata } = review;
      const errors = [
        ...validateAttributes(spec),
        ...validateSubject(spec),
        ...validateSelectors(spec.resourceAttributes),
        ...validateNoMetadata(metadata, { local: true }),
      ];
      const { resourceAttributes, nonResourceAttributes } = spec;
      if (resourceAttributes !== undefined && (resourceAttributes.namespace ?? '') !== (metadata.namespace ?? '')) {
        errors.push(
          invalid(
            'spec.resourceAttributes.namespace',
            resourceAttributes.namespace ?? '',
            'must match metadata.namespace',
          ),
        );
      }
      if (nonResourceAttributes !== undefined) {
        errors.push(invalid('spec.nonResourceAttributes', nonResourceAttributes, 'disallowed on this kind of request'));
      }
      return completeReview(call, review, errors, () => decide(call, server, subjectOf(spec), spec));
    }),
  },
});
