// selfsubjectreviews: which user is the sender? Models pkg/registry/authentication/selfsubjectreview.
import type { ReviewedUser } from '../../../api/authentication/reviewed-user.ts';
import { selfSubjectReviews } from '../../../api/authentication/self-subject-review/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import { defineComputed } from './computed.ts';
import { completeReview, reviewOperation } from './review.ts';

export const selfSubjectReview = defineComputed({
  kind: selfSubjectReviews,
  operations: {
    create: reviewOperation(selfSubjectReviews, (call, { sim }, { apiVersion, kind }) => {
      // Upstream answers with a new review, whatever was sent.
      const review = {
        kind,
        apiVersion,
        metadata: { creationTimestamp: sim.clock.timestamp },
      } as unknown as KubeObject;
      return completeReview(call, review, [], () => ({ userInfo: shownUser(call.user) }));
    }),
  },
});

/** A user in the format of reviews. */
export function shownUser({ name, uid, groups, extra }: UserInfo): ReviewedUser {
  return {
    username: name,
    ...(uid === undefined ? {} : { uid }),
    ...(groups.length === 0 ? {} : { groups }),
    ...(extra === undefined ? {} : { extra }),
  };
}
