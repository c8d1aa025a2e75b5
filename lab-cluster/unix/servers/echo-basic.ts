// echo-basic, the backend of the Gateway API's examples: answers with the request that arrived, as JSON.
import type { Task } from '../../base/sim/sim.ts';
import { parseDurationMs } from '../../base/text/duration.ts';
import { headerOf } from '../http/message.ts';
import { formValues } from '../http/paths.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../http/server.ts';
import type { Process } from '../program.ts';
import { defineServer } from '../tool.ts';
import { runHttpServer } from './http-program.ts';
import { portNumber } from './option-values.ts';

/** Simplified: longer delays are ignored. */
const MAX_DELAY_MS = 1e9;

export const echoBasic = defineServer({
  names: ['echo-basic'],
  folder: '/bin',
  run: (process) => runHttpServer(process, { ports: [portNumber(process.environment.get('HTTP_PORT'), 3000)], handle }),
});

function* handle({ path, target, query, method, headers, client }: HttpRequest, worker: Process): Task<HttpResponse> {
  if (path === '/health') return textResponse('OK');
  if (path.startsWith('/status/')) return { status: Number(/^\/status\/([2-5]\d\d)$/.exec(path)?.[1] ?? 400) };
  yield* worker.print(`Echoing back request made to ${target} to client (${client})\n`);
  const delayMs = parseDurationMs(formValues(query).get('delay') ?? '');
  if (typeof delayMs === 'number' && delayMs >= 0 && delayMs <= MAX_DELAY_MS) yield* worker.sleep(delayMs);
  const values = new Map<string, string[]>();
  for (const [name, value] of headers) {
    const canonical = name.toLowerCase().replace(/(?<=^|-)[a-z]/g, (letter) => letter.toUpperCase());
    if (canonical !== 'Host') values.set(canonical, [...(values.get(canonical) ?? []), value]);
  }
  const variable = (name: string): string => worker.environment.get(name) ?? '';
  const facts = {
    path: target,
    host: headerOf(headers, 'host') ?? '',
    method,
    proto: 'HTTP/1.1',
    headers: Object.fromEntries([...values].sort(([a], [b]) => (a < b ? -1 : 1))),
    namespace: variable('NAMESPACE'),
    ingress: variable('INGRESS_NAME'),
    service: variable('SERVICE_NAME'),
    pod: variable('POD_NAME'),
  };
  const wished = (headerOf(headers, 'x-echo-set-header') ?? '').split(',').flatMap((pair) => {
    const [name = '', value] = pair.trim().split(':');
    return value === undefined ? [] : [[name, value.trim()] as const];
  });
  return {
    status: 200,
    headers: [['Content-Type', 'application/json'], ...wished],
    body: JSON.stringify(facts, undefined, 1),
  };
}
