// The signer: issues certificates for approved requests, by the rules of each of Kubernetes' own signers.
// Models pkg/controller/certificates/signer. Simplified: one controller for the four signers, and one certificate
// authority for all.
import {
  certificateSigningRequests,
  hasCondition,
} from '../../../api/certificates/certificate-signing-request/kind.ts';
import type { CertificateSigningRequest } from '../../../api/certificates/certificate-signing-request/types.ts';
import { secondsSinceEpoch } from '../../../api/core/service-account/token.ts';
import { encodeBase64, latinOfBase64 } from '../../../base/text/base64.ts';
import { done, retry } from '../../client/reconcile-loop.ts';
import { type Authority, signRequest } from '../../../base/x509/authority.ts';
import { type CertificateRequest, parseRequest } from '../../../base/x509/certificate-request.ts';
import { defineController, watch } from '../define-controller.ts';
import { clientProblem, kubeletClientProblem, kubeletServingProblem, SIGNERS } from './kubelet-requests.ts';
import { afterWrite } from '../../client/after-write.ts';
import { nothingToDo, objectGone } from '../../client/routine-decisions.ts';
import { certificateIssued, requestDenied, signerUnknown, signingRefused } from './decisions.ts';

type Rule = (request: CertificateRequest, usages: readonly string[]) => string | undefined;

const RULES: ReadonlyMap<string, Rule> = new Map<string, Rule>([
  [SIGNERS.client, clientProblem],
  [SIGNERS.kubeletClient, kubeletClientProblem],
  [SIGNERS.kubeletServing, kubeletServingProblem],
  [SIGNERS.legacy, () => undefined],
]);

/** The default of --cluster-signing-duration. */
const MAX_SECONDS = 365 * 86_400;
const MIN_SECONDS = 600;
/**
 * Certificates are valid from five minutes ago, because clocks differ. The end is five minutes earlier too, except for
 * short lifetimes.
 */
const BACKDATED_SECONDS = 300;
const SHORT_SECONDS = 8 * 3600;

export const csrSigningController = defineController({
  name: 'csrsigning',
  serviceAccount: 'certificate-controller',
  role: {
    plain: 'It issues certificates for approved requests.',
    port: 'Seals the papers that the harbour master approved.',
    office: 'Prints the badges that were approved.',
  },
  watches: [watch(certificateSigningRequests)],
  workers: 1,
  *reconcile(tools, ctx, name) {
    const request = tools.informer(certificateSigningRequests).get(name);
    if (request === undefined) return done(objectGone({ kind: 'request', key: name }));
    if ((request.status.certificate ?? '') !== '') return done(nothingToDo);
    if (!hasCondition(request, 'Approved') || hasCondition(request, 'Denied') || hasCondition(request, 'Failed')) {
      return done(hasCondition(request, 'Denied') ? requestDenied(name) : nothingToDo);
    }
    const rule = RULES.get(request.spec.signerName);
    if (rule === undefined) return done(signerUnknown({ name, signer: request.spec.signerName }));
    const parsed = parseRequest(latinOfBase64(request.spec.request));
    if (!parsed.ok) return retry(`unable to parse csr "${name}": ${parsed.why}`);
    const problem = rule(parsed.value, request.spec.usages ?? []);
    const report =
      problem === undefined
        ? certificateIssued({ name, subject: parsed.value.commonName, signer: request.spec.signerName })
        : signingRefused({ name, message: problem });
    const next =
      problem === undefined
        ? signed(request, parsed.value, tools.authority(), secondsSinceEpoch(tools.sim.clock))
        : failed(request, problem);
    const written = yield* tools.client.updateStatus(ctx, certificateSigningRequests, next);
    return afterWrite(written, report);
  },
});

function signed(
  request: CertificateSigningRequest,
  parsed: CertificateRequest,
  authority: Authority,
  instant: number,
): CertificateSigningRequest {
  const { expirationSeconds = MAX_SECONDS, usages = [] } = request.spec;
  const seconds = Math.min(Math.max(expirationSeconds, MIN_SECONDS), MAX_SECONDS);
  const end = instant + seconds - (seconds > SHORT_SECONDS ? BACKDATED_SECONDS : 0);
  const times = { notBeforeMs: (instant - BACKDATED_SECONDS) * 1000, notAfterMs: end * 1000 };
  const certificate = encodeBase64(signRequest(authority, { request: parsed, usages, ...times }));
  return { ...request, status: { ...request.status, certificate } };
}

function failed(request: CertificateSigningRequest, message: string): CertificateSigningRequest {
  const condition = { type: 'Failed', status: 'True', reason: 'SignerValidationFailure', message };
  return { ...request, status: { ...request.status, conditions: [...(request.status.conditions ?? []), condition] } };
}
