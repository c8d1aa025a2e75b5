// Writes the AdmissionReview for a webhook, and checks the one that it returns.
// Models apiserver/pkg/admission/plugin/webhook/request and errors.
import type { Kind } from '../../../api/kind.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { AdmissionRequest } from '../admission/plugin.ts';
import { requestFacts } from '../admission/policy/request-values.ts';
import type { HookType } from './hook-index.ts';
import { readReview, type ReviewType, STATUS, struct, typeProblem } from './read-review.ts';
import type { Shown } from './subject.ts';

export interface AdmissionResponse {
  readonly uid?: string;
  readonly allowed?: boolean;
  readonly status?: Partial<Omit<Status, 'status'>> & { readonly status?: string };
  /** In base64. */
  readonly patch?: string;
  readonly patchType?: string;
  readonly auditAnnotations?: Readonly<Record<string, string>>;
  readonly warnings?: readonly (string | undefined)[];
}

/** One question to one webhook. */
export interface Question {
  readonly uid: string;
  /** Of AdmissionReview: `v1` or `v1beta1`. */
  readonly version: string;
}

const GROUP = 'admission.k8s.io';
/** Go's HTTP server cannot send a higher code. */
const LAST_CODE = 999;

export function reviewText(
  { uid, version }: Question,
  request: AdmissionRequest,
  seenAs: Kind,
  { object, oldObject }: Shown,
): string {
  const facts = JSON.stringify({ uid, ...requestFacts(request, seenAs) }).slice(0, -1);
  const options = JSON.stringify(request.operation === 'CONNECT' ? null : request.options());
  const rest = `"object":${object},"oldObject":${oldObject},"dryRun":${request.dryRun},"options":${options}`;
  return `{"kind":"AdmissionReview","apiVersion":"${GROUP}/${version}","request":${facts},${rest}}}\n`;
}

/** Returns the response, or the error that follows `failed calling webhook "name": `. */
export function responseIn(text: string, { uid, version }: Question, hookType: HookType): AdmissionResponse | string {
  const type = reviewType(version);
  const review = readReview<AdmissionResponse>(text, type);
  if (typeof review === 'string') return `failed to call webhook: ${review}`;
  const invalid = (why: string): string => `received invalid webhook response: ${why}`;
  const { response } = review;
  if (response === undefined) return invalid('webhook response was absent');
  // The old version has no further rules, and only one type of patch.
  if (version !== 'v1') return { ...response, patchType: 'JSONPatch', ...(hookType === 'validating' && { patch: '' }) };
  if (response.uid !== uid) return invalid(`expected response.uid=${goQuote(uid)}, got ${goQuote(response.uid ?? '')}`);
  const problem = typeProblem(review, type) ?? patchProblem(response, hookType);
  return problem === undefined ? response : invalid(problem);
}

function reviewType(version: string): ReviewType {
  const response = struct(version, 'AdmissionResponse', {
    ...{ uid: 'types.UID', allowed: 'bool', status: STATUS, patch: '[]uint8', patchType: `${version}.PatchType` },
    ...{
      auditAnnotations: { map: 'string', name: 'map[string]string' },
      warnings: { list: 'string', name: '[]string' },
    },
  });
  return { group: GROUP, version, kind: 'AdmissionReview', response };
}

function patchProblem({ patch = '', patchType }: AdmissionResponse, hookType: HookType): string | undefined {
  if (hookType === 'validating') {
    const field = patch !== '' ? 'patch' : patchType !== undefined ? 'patchType' : undefined;
    return field && `validating webhook may not return response.${field}`;
  }
  if (patch !== '' && patchType === undefined) return 'webhook returned response.patch but not response.patchType';
  if (patch === '' && patchType !== undefined) return 'webhook returned response.patchType but not response.patch';
  return patchType === '' ? 'webhook returned invalid response.patchType of ""' : undefined;
}

/** The error for the client of a request that the webhook does not allow. */
export function denial(name: string, { status: sent = {} }: AdmissionResponse): Status {
  const { status = '', message = '', reason = '', details, code = 0 } = sent;
  const why = message || reason;
  return {
    ...{ kind: 'Status', apiVersion: 'v1', metadata: {} },
    status: (status === '' || status === 'Success' ? 'Failure' : status) as Status['status'],
    message: `admission webhook ${goQuote(name)} denied the request${why === '' ? ' without explanation' : `: ${why}`}`,
    ...(reason !== '' && { reason }),
    ...(details !== undefined && {
      details: { ...details, ...(details.causes && { causes: details.causes.map((cause) => cause ?? {}) }) },
    }),
    code: code < 400 ? 400 : code > LAST_CODE ? 500 : code,
  };
}
