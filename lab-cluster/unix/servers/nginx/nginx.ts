// nginx: the web server and proxy, with the configuration and files of its container.
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import { type HttpRequest, type HttpResponse, serveHttp } from '../../http/server.ts';
import type { Bytes, Process } from '../../program.ts';
import { serveConnections } from '../../sockets/serve-connections.ts';
import { parseOptions } from '../../text/options.ts';
import { defineServer } from '../../tool.ts';
import { plainLogTime } from '../log-time.ts';
import { logAccess } from './access-log.ts';
import { ConfigurationError } from './configuration.ts';
import { RequestHandler } from './handler.ts';
import { loadConfiguration, type WebConfiguration } from './load.ts';
import { nginxFiles } from './pages.ts';
import { nginxReasons } from './reasons.ts';
import { fillTemplates } from './templates.ts';
import { nameForProtocols } from './tls-versions.ts';
import { nginxVersion } from './variables.ts';
import { noteIgnored } from '../../unsimulated.ts';

const HEADER_ORDER = [
  'server',
  'date',
  'content-type',
  'content-length',
  'last-modified',
  'connection',
  'location',
  'etag',
  'accept-ranges',
];
/** With this code, nginx closes the connection without an answer. */
const CLOSE_STATUS = 444;
const DEFAULT_PATH = '/etc/nginx/nginx.conf';

export const nginx = defineServer({
  names: ['nginx', 'nginx-debug'],
  folder: '/usr/sbin',
  files: nginxFiles,
  *run(process) {
    const options = parseOptions(process.argv, { letters: 'c:g:p:s:e:tTqvVh?', ignored: 'hp?' });
    yield* noteIgnored(process, options.ignored);
    if (options.has('v') || options.has('V')) {
      yield* process.complain(`nginx version: nginx/${nginxVersion(process)}\n`);
      return 0;
    }
    const path = options.value('c') ?? DEFAULT_PATH;
    const signal = options.value('s');
    if (signal !== undefined) return yield* signalMaster(process, signal);
    // Simplified: also if the pod's command replaces the entry point.
    if (process.pid === process.system.firstPid) yield* fillTemplates(process);
    const configuration = yield* load(process, path, options.has('t') || options.has('T'));
    if (configuration === undefined) return 1;
    if (options.has('t') || options.has('T')) return 0;
    return yield* serve(process, configuration, path);
  },
});

function* load(process: Process, path: Bytes, isTest: boolean): Task<WebConfiguration | undefined> {
  try {
    const configuration = yield* loadConfiguration(process, path);
    for (const warning of configuration.warnings) yield* process.notSimulated(warning, 'nginx: [warn] ');
    if (isTest) {
      yield* process.complain(
        `nginx: the configuration file ${path} syntax is ok\nnginx: configuration file ${path} test is successful\n`,
      );
    }
    return configuration;
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    // Once in the error log, which the image sends to the container's output, and once for the user.
    const logged = `${plainLogTime(process.system)} [emerg] ${process.pid}#${process.pid}: ${error.message}`;
    yield* process.complain(`${logged}\nnginx: [emerg] ${error.message}\n`);
    if (isTest) yield* process.complain(`nginx: configuration file ${path} test failed\n`);
    return undefined;
  }
}

/** `nginx -s reload`, `-s quit` and `-s stop`. */
function* signalMaster(process: Process, name: Bytes): Task<number> {
  const master = process.system.processes.find(
    ({ pid, argv }) => pid !== process.pid && /(?:^|\/)nginx$/.test(argv[0] ?? ''),
  );
  if (master === undefined) {
    yield* process.complain('nginx: [error] open() "/run/nginx.pid" failed (2: No such file or directory)\n');
    return 1;
  }
  process.system.kill(master.pid, name === 'reload' ? 'HUP' : 'TERM', process);
  return 0;
}

function* serve(process: Process, first: WebConfiguration, path: Bytes): Task<number> {
  let configuration = first;
  let isOld = false;
  process.onSignal('HUP', () => (isOld = true));
  return yield* serveConnections(process, {
    ports: first.ports,
    loopbackPorts: first.loopbackPorts,
    inUse: (port) => `nginx: [emerg] bind() to 0.0.0.0:${port} failed (98: Address already in use)\n`,
    *serve(worker, connection) {
      // Simplified: after a reload, the ports stay those of the first configuration.
      if (isOld) configuration = (yield* load(worker, path, false)) ?? configuration;
      isOld = false;
      const { tlsPorts } = configuration;
      const port = Number(connection.local.replace(/^.*:/, ''));
      yield* serveHttp(worker, connection, {
        headers: [['Server', `nginx/${nginxVersion(process)}`]],
        headerOrder: HEADER_ORDER,
        namesKeepAlive: true,
        reasons: nginxReasons,
        tlsPorts,
        certificateOf: (name) => finished(configuration.serverFor(port, name).certificate),
        tlsVersionsOf: (name) => configuration.serverFor(port, nameForProtocols(process, name)).tlsVersions,
        handle,
      });
    },
  });

  function* handle(request: HttpRequest, worker: Process): Task<HttpResponse | undefined> {
    const startUs = worker.system.clock.nowUs;
    const answered = yield* new RequestHandler(configuration, request, worker).run();
    yield* logAccess({ ...answered, startUs });
    return answered.response.status === CLOSE_STATUS ? undefined : answered.response;
  }
}
