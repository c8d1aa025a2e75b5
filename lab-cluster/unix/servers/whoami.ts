// whoami: answers with the name of its pod and with the request that arrived.
import type { Task } from '../../base/sim/sim.ts';
import type { Headers } from '../http/message.ts';
import { type HttpRequest, type HttpResponse, jsonResponse, textResponse } from '../http/server.ts';
import type { Bytes, Process } from '../program.ts';
import { defineServer } from '../tool.ts';
import { runHttpServer } from './http-program.ts';
import { optionValue, portNumber } from './option-values.ts';

export const whoami = defineServer({
  names: ['whoami'],
  folder: '/bin',
  *run(process) {
    const { environment } = process;
    const port = portNumber(optionValue(process.argv, 'port') ?? environment.get('WHOAMI_PORT_NUMBER'), 80);
    const name = optionValue(process.argv, 'name') ?? environment.get('WHOAMI_NAME');
    let health = 200;
    const handle = function* answer(request: HttpRequest, worker: Process): Task<HttpResponse> {
      switch (request.path) {
        case '/health':
          if (request.method === 'POST') health = Number(request.body.trim()) || health;
          return textResponse('', request.method === 'POST' ? 200 : health);
        case '/api':
          return jsonResponse(facts(request, worker, name));
        case '/bench':
          return textResponse('1');
        default:
          return textResponse(describe(request, worker, name));
      }
    };
    return yield* runHttpServer(process, { ports: [port], handle });
  },
});

function facts(
  { client, method, target, headers }: HttpRequest,
  { system }: Process,
  name: Bytes | undefined,
): unknown {
  const values = Object.fromEntries(
    headers.filter(([each]) => each.toLowerCase() !== 'host').map(([each, value]) => [each, [value]]),
  );
  const host = hostOf(headers);
  return {
    hostname: system.hostname,
    ip: ['127.0.0.1', ...system.network.addresses],
    headers: values,
    url: target,
    host,
    method,
    name,
    remoteAddr: client,
  };
}

function describe(
  { client, method, target, headers }: HttpRequest,
  { system }: Process,
  name: Bytes | undefined,
): Bytes {
  const others = headers.filter(([each]) => each.toLowerCase() !== 'host').sort(([a], [b]) => (a < b ? -1 : 1));
  return [
    ...(name === undefined ? [] : [`Name: ${name}`]),
    `Hostname: ${system.hostname}`,
    ...['127.0.0.1', ...system.network.addresses].map((address) => `IP: ${address}`),
    `RemoteAddr: ${client}`,
    `${method} ${target} HTTP/1.1`,
    `Host: ${hostOf(headers)}`,
    ...others.map(([each, value]) => `${each}: ${value}`),
    '\n',
  ].join('\n');
}

function hostOf(headers: Headers): Bytes {
  return headers.find(([name]) => name.toLowerCase() === 'host')?.[1] ?? '';
}
