// Whether a user may approve or sign for a signer, given by its full name or its whole domain. Models
// pkg/certauthorization.
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import type { Authorizers } from '../authz/authorize.ts';
import { podCertificateRequests } from '../../../api/certificates/pod-certificate-request/kind.ts';
import { forbidden, invalid } from '../../../api/shared/errors/field-errors.ts';
import { invalidStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Sim } from '../../../base/sim/sim.ts';
import { type AdmissionEnv, type AdmissionRequest, isAbout } from './plugin.ts';

export function mayDoForSigner(authorizers: Authorizers, user: UserInfo, verb: string, signerName: string): boolean {
  const isAllowed = (name: string): boolean =>
    authorizers.authorize({
      user,
      verb,
      isResource: true,
      group: 'certificates.k8s.io',
      resource: 'signers',
      subresource: '',
      namespace: '',
      name,
      path: '',
      fieldSelector: '',
    }).decision === 'allow';
  const [domain = ''] = signerName.split('/');
  return isAllowed(signerName) || isAllowed(`${domain}/*`);
}

const CLOCK_SKEW_MS = 300_000;

/**
 * The rules for the answer to a PodCertificateRequest that need a clock or an authoriser. Undefined for all other
 * writes.
 */
export function podCertificateAccess(
  request: AdmissionRequest,
  { authorizers }: AdmissionEnv,
  clock: Sim['clock'],
): Status | undefined {
  if (request.subresource !== 'status' || !isAbout(request, podCertificateRequests)) return undefined;
  const { kind, name, user, object, oldObject } = request;
  if (deepEqual(object.status, oldObject?.status)) return undefined;
  const [{ signerName = '' }, { notBefore }] = [object.spec, object.status];
  if (notBefore && Math.abs(parseDateMs(notBefore) - parseDateMs(clock.timestamp)) >= CLOCK_SKEW_MS)
    return invalidStatus(kind, name, [
      invalid('status.notBefore', notBefore, "must be set to within 5 minutes of kube-apiserver's current time"),
    ]);
  if (mayDoForSigner(authorizers, user, 'sign', signerName)) return undefined;
  return invalidStatus(kind, name, [
    forbidden('spec.signerName', `User "${user.name}" is not permitted to "sign" for signer "${signerName}"`),
  ]);
}
