// LocalSubjectAccessReview: asks whether a user may do something in one namespace. The server answers at once and
// stores nothing.
import { type Kind, defineKind } from '../../kind.ts';
import { createdAtColumn, nameColumn } from '../../shared/columns.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { AccessReviewSpec, AccessReviewStatus } from '../access-review.ts';

export interface LocalSubjectAccessReview extends KubeObject {
  readonly apiVersion: 'authorization.k8s.io/v1';
  readonly kind: 'LocalSubjectAccessReview';
  readonly spec: AccessReviewSpec;
  readonly status?: AccessReviewStatus;
}

export const localSubjectAccessReviews: Kind<LocalSubjectAccessReview> = defineKind<LocalSubjectAccessReview>({
  group: 'authorization.k8s.io',
  version: 'v1',
  kind: 'LocalSubjectAccessReview',
  plural: 'localsubjectaccessreviews',
  singular: 'localsubjectaccessreview',
  shortNames: [],
  categories: [],
  namespaced: true,
  subresources: [],
  verbs: ['create'],
  computed: true,
  columns: [nameColumn, createdAtColumn],
});
