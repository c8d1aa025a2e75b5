// The approver: approves the certificate requests of kubelets if RBAC allows them. Models
// pkg/controller/certificates/approver.
import type { CertificateSigningRequest } from '../../../api/certificates/certificate-signing-request/types.ts';
import {
  certificateSigningRequests,
  hasCondition,
} from '../../../api/certificates/certificate-signing-request/kind.ts';
import { subjectAccessReviews } from '../../../api/authorization/subject-access-review/kind.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { type CertificateRequest, parseRequest } from '../../../base/x509/certificate-request.ts';
import { done, retry } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { defineController, type Tools, watch } from '../define-controller.ts';
import { kubeletClientProblem, SIGNERS } from './kubelet-requests.ts';
import { afterWrite } from '../../client/after-write.ts';
import { nothingToDo, objectGone } from '../../client/routine-decisions.ts';
import { approvalAwaited, requestApproved } from './decisions.ts';

const RECOGNIZED = [
  {
    permission: 'selfnodeclient',
    message: 'Auto approving self kubelet client certificate after SubjectAccessReview.',
  },
  { permission: 'nodeclient', message: 'Auto approving kubelet client certificate after SubjectAccessReview.' },
] as const;

export const csrApprovingController = defineController({
  name: 'csrapproving',
  serviceAccount: 'certificate-controller',
  role: {
    plain: 'It approves the certificate requests of kubelets.',
    port: 'Approves the papers of known ships without the harbour master.',
    office: 'Approves badge requests that need no further check.',
  },
  watches: [watch(certificateSigningRequests)],
  workers: 1,
  *reconcile(tools, ctx, name) {
    const request = tools.informer(certificateSigningRequests).get(name);
    if (request === undefined) return done(objectGone({ kind: 'request', key: name }));
    if (
      (request.status.certificate ?? '') !== '' ||
      hasCondition(request, 'Approved') ||
      hasCondition(request, 'Denied')
    ) {
      return done(nothingToDo);
    }
    const parsed = parseRequest(latinOfBase64(request.spec.request));
    const recognized = parsed.ok
      ? RECOGNIZED.filter(({ permission }) => recognizes(permission, request, parsed.value))
      : [];
    for (const { permission, message } of recognized) {
      const allowed = yield* isAllowed(tools, ctx, request, permission);
      if (!allowed.ok) return retry(allowed.status);
      if (!allowed.value) continue;
      const condition = { type: 'Approved', status: 'True', reason: 'AutoApproved', message };
      const status = { ...request.status, conditions: [...(request.status.conditions ?? []), condition] };
      const report = requestApproved({ name, user: request.spec.username ?? '' });
      const written = yield* tools.client.updateSubresource(
        ctx,
        certificateSigningRequests,
        { ...request, status },
        'approval',
      );
      return afterWrite(written, report);
    }
    return done(approvalAwaited({ name, user: request.spec.username ?? '', isOfKubelet: recognized.length > 0 }));
  },
});

function recognizes(permission: string, { spec }: CertificateSigningRequest, parsed: CertificateRequest): boolean {
  if (spec.signerName !== SIGNERS.kubeletClient || kubeletClientProblem(parsed, spec.usages ?? []) !== undefined)
    return false;
  return permission === 'nodeclient' || spec.username === parsed.commonName;
}

function* isAllowed(
  tools: Tools<unknown>,
  ctx: Context,
  { spec }: CertificateSigningRequest,
  subresource: string,
): Task<Result<boolean>> {
  const { username = '', uid = '', groups = [], extra = {} } = spec;
  const resourceAttributes = {
    group: 'certificates.k8s.io',
    resource: 'certificatesigningrequests',
    verb: 'create',
    subresource,
  };
  const review = yield* tools.client.create(ctx, subjectAccessReviews, {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SubjectAccessReview',
    metadata: { name: '' },
    spec: { user: username, uid, groups, extra, resourceAttributes },
  });
  return review.ok ? { ok: true, value: review.value.status?.allowed === true } : review;
}
