// selfsubjectrulesreviews: what may the sender do in this namespace? Models
// pkg/registry/authorization/selfsubjectrulesreview.
import { selfSubjectRulesReviews } from '../../../api/authorization/self-subject-rules-review/kind.ts';
import type { PolicyRule } from '../../../api/rbac/rules-and-subjects.ts';
import { aggregate } from '../../../api/shared/errors/aggregate.ts';
import { badRequest } from '../../../api/shared/errors/status-errors.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { defineComputed } from './computed.ts';
import { completeReview, reviewOperation } from './review.ts';

export const selfSubjectRulesReview = defineComputed({
  kind: selfSubjectRulesReviews,
  operations: {
    create: reviewOperation(selfSubjectRulesReviews, (call, server, review) => {
      const namespace = review.spec.namespace ?? '';
      if (namespace === '') return { ok: false, status: badRequest('no namespace on request') };
      // Upstream answers with a new review, without the sent spec.
      const { apiVersion, kind } = review;
      const blank = { kind, apiVersion, metadata: {}, spec: {} } as unknown as KubeObject;
      return completeReview(call, blank, [], () => {
        const { rules, problems, isIncomplete } = server.authorizers.rulesFor(call.user, namespace);
        return {
          resourceRules: rules.filter((rule) => (rule.resources ?? []).length > 0).map(resourceRule),
          nonResourceRules: rules.filter((rule) => (rule.nonResourceURLs ?? []).length > 0).map(nonResourceRule),
          incomplete: isIncomplete,
          ...(problems.length === 0 ? {} : { evaluationError: aggregate(problems) }),
        };
      });
    }),
  },
});

function resourceRule({ verbs, apiGroups, resources, resourceNames }: PolicyRule): object {
  return {
    verbs,
    ...(apiGroups === undefined ? {} : { apiGroups }),
    resources,
    ...(resourceNames === undefined ? {} : { resourceNames }),
  };
}

function nonResourceRule({ verbs, nonResourceURLs }: PolicyRule): object {
  return { verbs, nonResourceURLs };
}
