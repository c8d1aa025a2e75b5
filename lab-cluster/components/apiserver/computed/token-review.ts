// tokenreviews: which user does a token belong to? Models pkg/registry/authentication/tokenreview.
import { badRequest } from '../../../api/shared/errors/status-errors.ts';
import { type TokenReview, tokenReviews } from '../../../api/authentication/token-review/kind.ts';
import { authenticateToken, type TokenNotes } from '../authn/authenticate.ts';
import { notesOf } from '../pipeline.ts';
import type { Server } from '../server-state.ts';
import { defineComputed } from './computed.ts';
import { completeReview, reviewOperation } from './review.ts';
import { shownUser } from './self-subject-review.ts';

export const tokenReview = defineComputed({
  kind: tokenReviews,
  operations: {
    create: reviewOperation(tokenReviews, (call, server, review) => {
      const { spec } = review;
      if (!spec.token) return { ok: false, status: badRequest('token is required for TokenReview in authentication') };
      return completeReview(call, review, [], () => statusOf(server, spec, notesOf(call)));
    }),
  },
});

function statusOf(
  server: Server,
  { token = '', audiences }: TokenReview['spec'],
  notes: TokenNotes,
): NonNullable<TokenReview['status']> {
  const accepted = audiences === undefined || audiences.length === 0 ? [server.settings.issuer] : audiences;
  const found = authenticateToken(server, token, accepted, notes);
  if (typeof found === 'string') return { user: {}, error: found };
  return { authenticated: true, user: shownUser(found.user), audiences: found.audiences };
}
