// The answers of the webhook server and of the aggregated server of the recordings.
import { type HookCall, parsedJson, type Recording, type ServedAnswer, valueAt } from './recording.ts';

export interface MockAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly text: string;
  readonly delayMs: number;
}

interface Site {
  readonly metadata: { readonly labels?: object };
  readonly spec?: { readonly host?: string; readonly port?: number; readonly address?: string };
}

const SLOW_CONVERSION_MS = 35_000;
const NOT_FOUND = {
  status: 404,
  body: { kind: 'Status', apiVersion: 'v1', status: 'Failure', reason: 'NotFound', code: 404 },
};

/** Undefined if the server closes the connection instead. The first part of the path chooses the answer. */
export function webhookAnswer({ serve }: Recording, { path, request }: HookCall): MockAnswer | undefined {
  const [name = ''] = /^\/[^/?]*/.exec(path) ?? [];
  const served: ServedAnswer = name.startsWith('/convert')
    ? conversion(name, request.body)
    : (serve[name] ?? NOT_FOUND);
  if (served.drop === true) return undefined;
  const answer = answerOf(served);
  return { ...answer, text: answer.text.replaceAll('${request.uid}', String(valueAt(request.body, '/request/uid'))) };
}

/** Repeats what the recorded server answered for the same method and path. */
export function aggregatedAnswer({ groups }: Recording, { path, request }: HookCall): MockAnswer {
  const entries = [...groups.values()].flat();
  const same = (other: string, method: string): boolean =>
    method === request.method && other.split('?')[0] === path.split('?')[0];
  const called = entries
    .flatMap(({ hooks }) => hooks ?? [])
    .find((call) => same(call.path, call.request.method))?.answered;
  // Calls for discovery are not noted, but the clients received their answers.
  const passed = entries.find(
    (each) => each.headers?.['X-Lamp'] !== undefined && same(each.request?.path ?? '', 'GET'),
  );
  const served = called ?? (passed === undefined ? NOT_FOUND : { status: 200, body: passed.json });
  const headers = {
    Server: String(entries.find((each) => each.headers?.['Server'] !== undefined)?.headers?.['Server']),
    'X-Lamp': 'bright',
    ...(typeof served.body === 'string' ? { 'Content-Type': 'text/plain' } : {}),
    ...(served.status === 302 ? { Location: '/apis' } : {}),
  };
  return answerOf({ ...served, headers });
}

export function callOf(method: string, path: string, headers: HookCall['request']['headers'], text: string): HookCall {
  return { path, request: { method, headers, ...(text === '' ? {} : { body: parsedJson(text) ?? text }) } };
}

function answerOf({ status = 200, delayMs = 0, headers, body = '' }: ServedAnswer): MockAnswer {
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return { status, delayMs, headers: { 'Content-Type': 'application/json', ...headers }, text };
}

function conversion(name: string, review: unknown): ServedAnswer {
  if (name === '/convert-500') return { status: 500, body: 'converter is ill' };
  if (name === '/convert-garbage') return { headers: { 'Content-Type': 'text/plain' }, body: 'ok' };
  const objects = valueAt(review, '/request/objects') as readonly Site[];
  const all = objects.map((site) => converted(name, site, String(valueAt(review, '/request/desiredAPIVersion'))));
  const isFailure = name === '/convert-fails';
  const response = {
    uid: name === '/convert-uid' ? 'not-the-one' : '${request.uid}',
    convertedObjects: isFailure ? [] : name === '/convert-one-less' ? all.slice(0, -1) : all,
    result: isFailure ? { status: 'Failure', message: 'cannot read the old form' } : { status: 'Success' },
  };
  const body = { apiVersion: valueAt(review, '/apiVersion'), kind: 'ConversionReview', response };
  return { body, delayMs: name === '/convert-slow' ? SLOW_CONVERSION_MS : 0 };
}

/** v1 has a host and a port, v2 has both in an address. */
function converted(name: string, site: Site, apiVersion: string): object {
  if (name === '/convert-nothing') return site;
  const { host = '', port = 0, address = ':', ...rest } = site.spec ?? {};
  const [hostPart, portPart] = address.split(':');
  const own = apiVersion.endsWith('/v2')
    ? { address: `${host}:${port}` }
    : { host: hostPart, port: name === '/convert-invalid' ? portPart : Number(portPart) };
  const metadata = {
    ...site.metadata,
    ...(name === '/convert-renames' ? { name: 'renamed' } : {}),
    ...(name === '/convert-labels' ? { labels: { ...site.metadata.labels, converted: 'yes' } } : {}),
  };
  return { ...site, apiVersion, metadata, spec: { ...rest, ...own } };
}
