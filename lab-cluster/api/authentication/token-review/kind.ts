// TokenReview: asks whether a token is valid, and which user it belongs to. The server answers at once and stores
// nothing.
import { type Kind, defineKind } from '../../kind.ts';
import { createdAtColumn, nameColumn } from '../../shared/columns.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { ReviewedUser } from '../reviewed-user.ts';

export interface TokenReview extends KubeObject {
  readonly apiVersion: 'authentication.k8s.io/v1';
  readonly kind: 'TokenReview';
  readonly spec: { readonly token?: string; readonly audiences?: readonly string[] };
  readonly status?: {
    readonly authenticated?: boolean;
    readonly user?: ReviewedUser;
    readonly audiences?: readonly string[];
    readonly error?: string;
  };
}

export const tokenReviews: Kind<TokenReview> = defineKind<TokenReview>({
  group: 'authentication.k8s.io',
  version: 'v1',
  kind: 'TokenReview',
  plural: 'tokenreviews',
  singular: 'tokenreview',
  shortNames: [],
  categories: [],
  namespaced: false,
  subresources: [],
  verbs: ['create'],
  computed: true,
  columns: [nameColumn, createdAtColumn],
});
