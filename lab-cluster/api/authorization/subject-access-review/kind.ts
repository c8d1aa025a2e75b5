// SubjectAccessReview: asks whether a user may do something in any namespace or in the whole cluster. The server stores
// nothing.
import { type Kind, defineKind } from '../../kind.ts';
import { createdAtColumn, nameColumn } from '../../shared/columns.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { AccessReviewSpec, AccessReviewStatus } from '../access-review.ts';

export interface SubjectAccessReview extends KubeObject {
  readonly apiVersion: 'authorization.k8s.io/v1';
  readonly kind: 'SubjectAccessReview';
  readonly spec: AccessReviewSpec;
  readonly status?: AccessReviewStatus;
}

export const subjectAccessReviews: Kind<SubjectAccessReview> = defineKind<SubjectAccessReview>({
  group: 'authorization.k8s.io',
  version: 'v1',
  kind: 'SubjectAccessReview',
  plural: 'subjectaccessreviews',
  singular: 'subjectaccessreview',
  shortNames: [],
  categories: [],
  namespaced: false,
  subresources: [],
  verbs: ['create'],
  computed: true,
  columns: [nameColumn, createdAtColumn],
});
