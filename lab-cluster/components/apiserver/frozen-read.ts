// Answers requests outside simulated time: reads while the cluster is paused, and requests that were rejected before
// they entered the simulation. The audit log records them like all others.
import { deprecationOf } from '../../api/object-warnings.ts';
import type { ApiRequest, ApiResponse } from '../../api/shared/requests/request.ts';
import { encodeAnswer } from './encoding/encode-answer.ts';
import { sentWarnings } from './encoding/sent-warnings.ts';
import { createCall, passRequestStages, warn } from './pipeline.ts';
import { route } from './request/route.ts';
import type { Server } from './server-state.ts';

/** `read` reads the store. It runs only if the API server would let the caller read. */
export function answerFrozen(
  server: Server,
  request: ApiRequest,
  address: string,
  read: () => ApiResponse,
): ApiResponse {
  const record = server.frozenAuditor.begin({ timeUs: server.sim.clock.nowUs, address }, request);
  const call = createCall(
    request,
    { span: 0, background: true },
    route(request, server.cache.catalog),
    server.release,
    record,
  );
  const userAgent: unknown = request.headers?.['user-agent'];
  if (typeof userAgent === 'string') call.detail.userAgent = userAgent;
  const refused = passRequestStages(call, server);
  const encoded = encodeAnswer(request, refused === undefined ? read() : { code: refused.code, body: refused });
  if (refused === undefined && call.route.type === 'resource')
    for (const text of deprecationOf(call.route.kind)) warn(call, text);
  const response = call.warnings.length === 0 ? encoded : { ...encoded, warnings: sentWarnings(call.warnings) };
  if (record === undefined) return response;
  server.frozenAuditor.logAnswer(record, call, response, false);
  return { ...response, headers: { ...response.headers, 'audit-id': record.id } };
}

/**
 * Logs a request that was rejected because too many others are in progress. Upstream's audit filter runs before that
 * limit, and before authorisation.
 */
export function auditRefusal(server: Server, request: ApiRequest, address: string, refusal: ApiResponse): ApiResponse {
  if (!server.frozenAuditor.hasListener) return refusal;
  // The request was rejected before its body was read.
  const { body: _, ...head } = request;
  return answerFrozen(server, head, address, () => refusal);
}
