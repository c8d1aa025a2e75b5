// Connects to a simulated API server without HTTPS, in virtual time. Responses have the same headers as over HTTPS.
import { BASE_RELEASE } from '../../api/shared/releases/release.ts';
import type { ApiRequest, ApiResponse, WatchEvent } from '../../api/shared/requests/request.ts';
import { responseHeaders } from '../../api/shared/requests/response-headers.ts';
import { objectText } from '../../api/shared/go/json-text.ts';
import { ADMIN, type ApiLab, createApiLab } from '../fixtures/api-lab.ts';
import type { Caller, Connection, ConnectionRequest } from '../oracle/oracle-protocol.ts';
import type { ReceivedResponse, ReceivedWatch } from '../oracle/protocol-compare.ts';

const STEP_MS = 10;
const MAX_WATCH_MS = 10_000;

const USERS: Readonly<Record<Caller, ApiRequest['user']>> = {
  admin: ADMIN,
  bob: { name: 'bob', groups: [] },
  nobody: undefined,
};

/** A short history, so that versions that were compacted in the recording are compacted here too. */
const HISTORY_LIMIT = 60;

export function createSimulatedConnection(release = BASE_RELEASE): Connection {
  const lab = createApiLab({ historyLimit: HISTORY_LIMIT, release });
  return {
    send: (request) => Promise.resolve(toResponse(request, ask(lab, request))),
    wait: (ms) => Promise.resolve(lab.run(ms)),
    watch: (request, meanwhile, afterMs) => Promise.resolve(watch(lab, request, meanwhile, afterMs)),
  };
}

function ask(lab: ApiLab, request: ConnectionRequest): ApiResponse {
  const { method, headers, caller, body } = request;
  const user = USERS[caller];
  return lab.ask({
    method: method as ApiRequest['method'],
    ...target(request),
    headers,
    ...(body === undefined ? {} : { body }),
    user: user ?? null,
  });
}

function target({ path }: ConnectionRequest): { readonly path: string; readonly query: Record<string, string> } {
  const [before = '', query] = path.split('?');
  return { path: before, query: Object.fromEntries(new URLSearchParams(query ?? '')) };
}

function toResponse({ method }: ConnectionRequest, response: ApiResponse): ReceivedResponse {
  const { raw, body } = response;
  const text = raw?.bytes === undefined ? (raw?.text ?? bodyText(body)) : new TextDecoder().decode(raw.bytes);
  return {
    status: response.code,
    headers: flatHeaders(response),
    text: method === 'HEAD' || response.code === 304 ? '' : text,
  };
}

function bodyText(body: ApiResponse['body']): string {
  return body === undefined ? '' : `${objectText(body)}\n`;
}

/** The event as a client receives it. */
function parsedEvent({ type, object }: WatchEvent): unknown {
  return { type, object: JSON.parse(objectText(object)) as unknown };
}

function flatHeaders(response: ApiResponse): Record<string, string> {
  return Object.fromEntries(
    Object.entries(responseHeaders(response)).map(([name, value]) => [
      name,
      typeof value === 'string' ? value : value.join(', '),
    ]),
  );
}

function watch(
  lab: ApiLab,
  request: ConnectionRequest,
  meanwhile: readonly ConnectionRequest[],
  afterMs: number,
): ReceivedWatch {
  const { path, query } = target(request);
  const stream = lab.watch(path, query);
  const began = lab.kernel.nowUs;
  const lines: { atMs: number; line: unknown }[] = [];
  const elapsed = (): number => Math.round((lab.kernel.nowUs - began) / 1000);
  let pending = meanwhile;
  while (!stream.closed && elapsed() < MAX_WATCH_MS) {
    if (pending.length > 0 && elapsed() >= afterMs) {
      for (const write of pending) ask(lab, write);
      pending = [];
    }
    lab.run(STEP_MS);
    for (const frame of stream.events.slice(lines.length)) lines.push({ atMs: elapsed(), line: parsedEvent(frame) });
    if (stream.response !== undefined && stream.response.code !== 200) break;
  }
  const { response } = stream;
  const refused =
    response?.body === undefined ? [] : [{ atMs: 0, line: JSON.parse(bodyText(response.body)) as unknown }];
  const headers = response === undefined ? {} : flatHeaders(response);
  return { status: response?.code ?? 0, headers, lines: [...refused, ...lines], closedAtMs: elapsed() };
}
