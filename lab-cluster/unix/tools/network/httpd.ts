// httpd of busybox: serves the files of a folder, and runs the scripts in its cgi-bin.
import type { Task } from '../../../base/sim/sim.ts';
import { fileResponse } from '../../http/file-response.ts';
import { normalPath } from '../../http/paths.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../../http/server.ts';
import { reasonOf } from '../../http/status.ts';
import type { Bytes, Process } from '../../program.ts';
import { outputOf } from '../../servers/command-output.ts';
import { runHttpServer } from '../../servers/http-program.ts';
import { portNumber } from '../../servers/option-values.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const DEFAULT_PORT = 80;

export const busyboxHttpd = defineTool({
  names: ['httpd'],
  // Apache has the name too.
  program: 'busybox httpd',
  folder: '/usr/sbin',
  run: textTool({
    options: { letters: 'ifvp:h:c:u:r:M:', ignored: 'ciu' },
    usage: '[-ifv[v]] [-c CONFFILE] [-p [IP:]PORT] [-h HOME]',
    *run({ name, process }, options) {
      const folder = options.value('h') ?? process.folder;
      const serve = (server: Process): Task<number> =>
        runHttpServer(server, {
          ports: [portNumber(options.value('p'), DEFAULT_PORT)],
          address: options.value('p'),
          handle: (request, worker) => answer(request, worker, { folder, isVerbose: options.has('v') }),
          inUse: () => `${name}: bind: Address already in use\n`,
          exitCode: 143,
        });
      if (options.has('f')) return yield* serve(process);
      process.fork(serve, { newGroup: true });
      return 0;
    },
  }),
});

interface Site {
  readonly folder: Bytes;
  readonly isVerbose: boolean;
}

function* answer(request: HttpRequest, worker: Process, { folder, isVerbose }: Site): Task<HttpResponse> {
  const path = normalPath(request.path);
  const file = `${folder}/${(path ?? '').slice(1)}`;
  const isScript = path?.startsWith('/cgi-bin/') === true && worker.files.mayAccess(file, 'execute');
  const response =
    path === undefined
      ? errorPage(400)
      : isScript
        ? yield* runScript(request, worker, file)
        : sendFile(request, worker, file);
  if (isVerbose) yield* worker.complain(`[::ffff:${request.client}]: response:${response.status}\n`);
  return response;
}

function sendFile(request: HttpRequest, { files }: Process, path: Bytes): HttpResponse {
  const found = fileResponse(files, path.endsWith('/') ? `${path}index.html` : path, request);
  if (found.ok) return found.value;
  if (found.error === 'EISDIR') return { ...errorPage(302), headers: [['Location', `${request.path}/`]] };
  return errorPage(found.error === 'EACCES' ? 403 : 404);
}

/** The script prints headers, an empty line and the page. */
function* runScript({ method, query, target }: HttpRequest, worker: Process, script: Bytes): Task<HttpResponse> {
  const environment = new Map([
    ...worker.environment,
    ['REQUEST_METHOD', method],
    ['QUERY_STRING', query],
    ['REQUEST_URI', target],
  ]);
  const { output } = yield* outputOf(worker, [script], environment);
  const [, head = '', body = ''] = /^((?:[\w-]+:.*\r?\n)*)\r?\n?([^]*)$/.exec(output) ?? [];
  const headers = [...head.matchAll(/^([\w-]+):\s*(.*?)\r?$/gm)].map(
    ([, name = '', value = '']) => [name, value] as const,
  );
  const status = Number.parseInt(headers.find(([name]) => name.toLowerCase() === 'status')?.[1] ?? '200', 10);
  return { status, headers, body };
}

function errorPage(status: number): HttpResponse {
  const reason = reasonOf(status);
  const text = status === 404 ? 'The requested URL was not found' : reason;
  const title = `${status} ${reason}`;
  return textResponse(
    `<HTML><HEAD><TITLE>${title}</TITLE></HEAD>\n<BODY><H1>${title}</H1>\n${text}\n</BODY></HTML>\n`,
    status,
    'text/html',
  );
}
