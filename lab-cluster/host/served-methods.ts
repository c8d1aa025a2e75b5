// Lets the administrator of a served cluster call some lab methods over HTTPS. They need what the API does not have:
// the trace and the machines. These requests do not pass the API server.
import type { ApiRequest, ApiResponse, Status } from '../index.ts';
import { LAB_PATH, SERVED_METHODS, type ServedMethod } from './gateway.ts';
import { textToSend } from '../base/text/internal-error.ts';

/**
 * The groups that may do everything in a new cluster. Only a certificate counts, because the API server checks tokens.
 */
const ADMINISTRATORS: readonly string[] = ['kubeadm:cluster-admins', 'system:masters'];

/** Returns the result of the method, or a promise of it. */
export type CallMethod = (method: ServedMethod, params: unknown) => unknown;

export async function answerMethod(
  { method: verb, path, body, user }: ApiRequest,
  call: CallMethod,
): Promise<ApiResponse> {
  if (user?.groups.some((group) => ADMINISTRATORS.includes(group)) !== true)
    return failure(
      403,
      'Forbidden',
      'only the administrator of the cluster may do this. Name the context that kubelab wrote with --context',
    );
  const method = SERVED_METHODS.find((name) => path === `${LAB_PATH}${name}`);
  if (method === undefined) return failure(404, 'NotFound', `the methods are ${SERVED_METHODS.join(', ')}`);
  if (verb !== 'POST') return failure(405, 'MethodNotAllowed', `${path} takes only POST`);
  try {
    const result = await call(method, JSON.parse(typeof body === 'string' ? body : 'null'));
    return { code: 200, body: undefined, raw: { contentType: 'application/json', text: JSON.stringify({ result }) } };
  } catch (error) {
    return failure(400, 'BadRequest', textToSend(error));
  }
}

function failure(code: number, reason: NonNullable<Status['reason']>, message: string): ApiResponse {
  return { code, body: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', reason, message, code } };
}
