// Applies the rules for a browser's credentials to the two kinds of traffic that reach the gateway: API requests, as
// from `kubectl proxy`, and sessions whose streams are connections, as for port-forward and the ports of Services.
import type { ApiRequest, ClientMessage } from '../../index.ts';
import type { RequestResult, SessionLink, SessionReceiver } from '../gateway.ts';
import type { BrowserCredentials } from './browser-credentials.ts';
import { FilteredConnection } from './filtered-connection.ts';

/** The API server takes no password, and passes none on to a pod. So its site never counts as having asked for one. */
const API_SITE = 'API server';

export function admittedRequest(credentials: BrowserCredentials, request: ApiRequest): ApiRequest {
  const { headers = {} } = request;
  const single = Object.entries(headers).flatMap(([name, value]) =>
    typeof value === 'string' ? [[name, value] as const] : [],
  );
  const admitted = credentials.admitted(API_SITE, single);
  if (admitted === single) return request;
  const repeated = Object.entries(headers).filter(([, value]) => typeof value !== 'string');
  return { ...request, headers: Object.fromEntries([...admitted, ...repeated]) };
}

/** Only the answers of the API server's proxy come from an application. */
export function noteApiAnswer(credentials: BrowserCredentials, { path }: ApiRequest, result: RequestResult): void {
  if (typeof result === 'string' || !path.includes('/proxy')) return;
  const cookies = result.headers?.['set-cookie'];
  credentials.noteAnswer(API_SITE, cookies === undefined ? [] : [['set-cookie', cookies]], result.raw?.text ?? '');
}

export function openFiltered(
  credentials: BrowserCredentials,
  open: (receiver: SessionReceiver) => SessionLink,
  receiver: SessionReceiver,
): SessionLink {
  const connections = new Map<number, FilteredConnection>();
  const link = open({
    opened: (result) => receiver.opened(result),
    message(message) {
      if (message.type === 'data') connections.get(message.stream)?.fromServer(message.bytes);
      receiver.message(message);
    },
    end: () => receiver.end(),
  });
  const admitted = (message: ClientMessage): readonly ClientMessage[] => {
    if (message.type === 'abort') connections.delete(message.stream);
    if (message.type !== 'data' && message.type !== 'end') return [message];
    const { stream } = message;
    const connection = connections.get(stream) ?? new FilteredConnection(credentials);
    connections.set(stream, connection);
    const received = connection.heldBytes + (message.type === 'data' ? message.bytes.length : 0);
    const bytes = message.type === 'data' ? connection.fromClient(message.bytes) : connection.finish();
    // The cluster never takes the dropped bytes, and the client would wait for that.
    const count = received - bytes.length - connection.heldBytes;
    if (count > 0) receiver.message({ type: 'taken', stream, count });
    return [
      ...(bytes === '' ? [] : [{ type: 'data', stream, bytes } as const]),
      ...(message.type === 'end' ? [message] : []),
    ];
  };
  return {
    send(messages) {
      const passed = messages.flatMap(admitted);
      if (passed.length > 0) link.send(passed);
    },
    close: () => link.close(),
  };
}
