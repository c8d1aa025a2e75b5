// SelfSubjectAccessReview: asks whether the client itself may do something, for `kubectl auth can-i`. The server stores
// nothing.
import { type Kind, defineKind } from '../../kind.ts';
import { createdAtColumn, nameColumn } from '../../shared/columns.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { AccessReviewSpec, AccessReviewStatus } from '../access-review.ts';

export interface SelfSubjectAccessReview extends KubeObject {
  readonly apiVersion: 'authorization.k8s.io/v1';
  readonly kind: 'SelfSubjectAccessReview';
  readonly spec: AccessReviewSpec;
  readonly status?: AccessReviewStatus;
}

export const selfSubjectAccessReviews: Kind<SelfSubjectAccessReview> = defineKind<SelfSubjectAccessReview>({
  group: 'authorization.k8s.io',
  version: 'v1',
  kind: 'SelfSubjectAccessReview',
  plural: 'selfsubjectaccessreviews',
  singular: 'selfsubjectaccessreview',
  shortNames: [],
  categories: [],
  namespaced: false,
  subresources: [],
  verbs: ['create'],
  computed: true,
  columns: [nameColumn, createdAtColumn],
});
