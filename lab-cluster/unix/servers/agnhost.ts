// agnhost: the tool of the Kubernetes tests. Its command line says what it does: netexec, serve-hostname, porter, pause …
import type { Task } from '../../base/sim/sim.ts';
import { fileResponse } from '../http/file-response.ts';
import { formValues, normalPath } from '../http/paths.ts';
import { type HttpRequest, type HttpResponse, jsonResponse, textResponse } from '../http/server.ts';
import type { Bytes, Process } from '../program.ts';
import { openConnection } from '../sockets/descriptors.ts';
import { resolveHost } from '../sockets/resolver.ts';
import { defineServer } from '../tool.ts';
import { dial, serveUdpCommands } from './agnhost-dial.ts';
import { outputOf } from './command-output.ts';
import { runHealthChecking } from './grpc-health-checking.ts';
import { runHttpServer } from './http-program.ts';
import { optionValue, portNumber } from './option-values.ts';

const HEALTHY_S = 10;

export const agnhost = defineServer({
  names: ['agnhost'],
  folder: '/bin',
  *run(process) {
    const command = process.argv.slice(1).find((word) => !word.startsWith('-')) ?? 'pause';
    switch (command) {
      case 'netexec': {
        const port = portNumber(optionValue(process.argv, 'http-port'), 8080);
        yield* report(process, `Started HTTP server on port ${port}`);
        const udpPort = portNumber(optionValue(process.argv, 'udp-port'), 8081);
        yield* report(process, `Started UDP server on port  ${udpPort}`);
        serveUdpCommands(process, udpPort);
        return yield* runHttpServer(process, { ports: [port], handle: netexec });
      }
      case 'serve-hostname': {
        const port = portNumber(optionValue(process.argv, 'port'), 9376);
        return yield* runHttpServer(process, { ports: [port], handle: answerHostname });
      }
      case 'grpc-health-checking':
        return yield* runHealthChecking(process);
      case 'liveness':
        return yield* liveness(process);
      case 'test-webserver':
        return yield* runHttpServer(process, { ports: [80], handle: sendFile });
      case 'entrypoint-tester':
        yield* process.print(`[${process.argv.join(' ')}]\n`);
        return 0;
      case 'porter':
        return yield* porter(process);
      case 'connect':
        return yield* connect(process);
      case 'pause':
        return yield* pause(process);
      default:
        yield* process.complain(`kubelab does not simulate \`agnhost ${command}\`\n`);
        return 1;
    }
  },
});

/** A line in the format of klog. */
function report(process: Process, text: string): Task<unknown> {
  const { clock } = process.system;
  const us = clock.calendar.dateUs(clock.nowUs);
  const [, month, day, time] = /^\d+-(\d+)-(\d+)T([\d:]+\.\d{3})/.exec(new Date(us / 1000).toISOString()) ?? [];
  const micros = String(Math.floor(us % 1000)).padStart(3, '0');
  return process.complain(`I${month}${day} ${time}${micros} ${String(process.pid).padStart(7)} log.go:195] ${text}\n`);
}

function* netexec(request: HttpRequest, worker: Process): Task<HttpResponse> {
  const { system } = worker;
  const query = formValues(request.query);
  const [, name = ''] = request.path.split('/');
  switch (name) {
    case '':
      return textResponse(
        `NOW: ${new Date(system.clock.calendar.dateUs(system.clock.nowUs) / 1000).toISOString().replace('T', ' ').slice(0, 19)} +0000 UTC`,
      );
    case 'clientip':
      return textResponse(request.client);
    case 'dial':
      return yield* dial(worker, query);
    case 'echo':
      return textResponse(query.get('msg') ?? '', Number(query.get('code') ?? 200));
    case 'header':
      return textResponse(request.headers.find(([each]) => each.toLowerCase() === query.get('key')?.toLowerCase())?.[1] ?? '');
    case 'healthz':
      return textResponse('');
    case 'hostname':
    case 'hostName':
      return textResponse(system.hostname);
    case 'redirect':
      return { status: Number(query.get('code') ?? 302), headers: [['Location', query.get('location') ?? '/']], body: '' };
    case 'shell':
      return yield* runShell(worker, query.get('shellCommand') ?? query.get('cmd') ?? '');
    case 'exit':
      system.kill(1, 'TERM', worker);
      return textResponse('');
    default:
      return textResponse('404 page not found\n', 404);
  }
}

function* answerHostname(_: HttpRequest, worker: Process): Task<HttpResponse> {
  return textResponse(worker.system.hostname);
}

function* runShell(worker: Process, command: Bytes): Task<HttpResponse> {
  const { code, output } = yield* outputOf(worker, ['sh', '-c', command]);
  return jsonResponse({ output, ...(code === 0 ? {} : { error: `exit status ${code}` }) });
}

/** Is healthy for ten seconds, as the tutorial about liveness probes needs it. */
function* liveness(process: Process): Task<number> {
  const { clock } = process.system;
  const startUs = clock.nowUs;
  const handle = function* answer({ path }: HttpRequest): Task<HttpResponse> {
    const seconds = (clock.nowUs - startUs) / 1_000_000;
    if (path === '/started') return textResponse(`${seconds}s`);
    if (path !== '/healthz') return textResponse('404 page not found\n', 404);
    return seconds > HEALTHY_S ? textResponse(`error: ${seconds}`, 500) : textResponse('ok');
  };
  return yield* runHttpServer(process, { ports: [portNumber(optionValue(process.argv, 'port'), 8080)], handle });
}

function* sendFile(request: HttpRequest, { files }: Process): Task<HttpResponse> {
  const found = fileResponse(files, normalPath(request.path) ?? '/', request);
  return found.ok ? found.value : textResponse('404 page not found\n', 404);
}

/** Serves the value of each variable `SERVE_PORT_80` on that port. */
function* porter(process: Process): Task<number> {
  const values = new Map(
    [...process.environment].flatMap(([name, value]) => (/^SERVE_PORT_\d+$/.test(name) ? [[Number(name.slice(11)), value] as const] : [])),
  );
  const handle = function* answer({ port }: HttpRequest): Task<HttpResponse> {
    return textResponse(values.get(port) ?? '');
  };
  return yield* runHttpServer(process, { ports: [...values.keys()], handle });
}

/** `agnhost connect HOST:PORT` says in one word why a connection fails. */
function* connect(process: Process): Task<number> {
  const [host = '', port = ''] = (process.argv.at(-1) ?? '').split(':');
  const found = yield* resolveHost(process, host);
  const opened = found.ok ? yield* openConnection(process, found.address, Number(port)) : undefined;
  if (opened?.ok === true) return 0;
  const words: Readonly<Record<string, string>> = { ECONNREFUSED: 'REFUSED', ETIMEDOUT: 'TIMEOUT' };
  yield* process.complain(`${opened === undefined ? 'DNS: lookup failed' : (words[opened.error] ?? 'OTHER')}\n`);
  return 1;
}

function* pause(process: Process): Task<number> {
  let isOver = false;
  yield* process.print('Paused\n');
  for (const signal of ['TERM', 'INT'] as const) process.onSignal(signal, () => (isOver = true));
  while (!isOver) yield* process.pause();
  return 0;
}
