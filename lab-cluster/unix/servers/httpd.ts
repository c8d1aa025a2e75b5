// httpd: the Apache web server, which serves the files of its DocumentRoot.
import type { Task } from '../../base/sim/sim.ts';
import { fileResponse } from '../http/file-response.ts';
import { headerOf } from '../http/message.ts';
import { normalPath } from '../http/paths.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../http/server.ts';
import { reasonOf } from '../http/status.ts';
import type { Bytes, Process } from '../program.ts';
import { defineServer } from '../tool.ts';
import { runHttpServer } from './http-program.ts';
import { commonLogTime } from './log-time.ts';

const CONFIGURATION = '/usr/local/apache2/conf/httpd.conf';
const ROOT = '/usr/local/apache2/htdocs';

export const httpd = defineServer({
  names: ['httpd', 'httpd-foreground'],
  folder: '/usr/sbin',
  files: {
    [CONFIGURATION]: `ServerRoot "/usr/local/apache2"\nListen 80\nDocumentRoot "${ROOT}"\n\n<Directory "${ROOT}">\n  Options Indexes FollowSymLinks\n  Require all granted\n</Directory>\n`,
    [`${ROOT}/index.html`]: '<html><body><h1>It works!</h1></body></html>\n',
  },
  /** Simplified: of the configuration, only Listen, DocumentRoot and DirectoryIndex have an effect. */
  *run(process) {
    if (process.argv.some((word) => /^-[vV]$/.test(word))) {
      yield* process.print(`Server version: ${versionOf(process)}\n`);
      return 0;
    }
    const found = process.files.readFile(CONFIGURATION);
    const lines = (found.ok ? found.value : '').split('\n').map((line) => line.trim().split(/\s+/));
    const valuesOf = (name: string): readonly Bytes[] =>
      lines
        .filter(([first]) => first?.toLowerCase() === name)
        .map(([, ...values]) => values.join(' ').replaceAll('"', ''));
    const ports = valuesOf('listen').map((value) => Number(value.replace(/^.*:/, '')));
    if (ports.length === 0 || ports.some((port) => !(port > 0))) {
      yield* process.complain('no listening sockets available, shutting down\nAH00015: Unable to open logs\n');
      return 1;
    }
    const root = valuesOf('documentroot').at(-1) ?? ROOT;
    const index = valuesOf('directoryindex').at(-1)?.split(' ') ?? ['index.html'];
    const handle = function* answer(request: HttpRequest, worker: Process): Task<HttpResponse> {
      const response = answerFile(request, worker, { root, index });
      const address = request.client.replace(/:\d+$/, '');
      const line = `"${request.method} ${request.target} HTTP/1.1" ${response.status} ${request.method === 'HEAD' ? '-' : response.body?.length || '-'}`;
      yield* worker.print(`${address} - - [${commonLogTime(worker.system)}] ${line}\n`);
      return response;
    };
    return yield* runHttpServer(process, {
      ports,
      handle,
      headers: [['Server', versionOf(process)]],
      headerOrder: [
        'date',
        'server',
        'last-modified',
        'etag',
        'accept-ranges',
        'content-length',
        'location',
        'connection',
        'content-type',
      ],
      inUse: (port) =>
        ['[::]', '0.0.0.0']
          .map((host) => `(98)Address already in use: AH00072: make_sock: could not bind to address ${host}:${port}\n`)
          .join('') + 'no listening sockets available, shutting down\nAH00015: Unable to open logs\n',
    });
  },
});

/** The size, and the time in microseconds. */
function entityTag(modifiedAt: number, sizeBytes: number): Bytes {
  return `"${sizeBytes.toString(16)}-${(modifiedAt * 1_000_000).toString(16)}"`;
}

function versionOf({ environment }: Process): Bytes {
  return `Apache/${environment.get('HTTPD_VERSION') ?? '2.4.65'} (Unix)`;
}

interface Site {
  readonly root: Bytes;
  readonly index: readonly Bytes[];
}

function answerFile(request: HttpRequest, { files }: Process, { root, index }: Site): HttpResponse {
  const path = normalPath(request.path);
  if (path === undefined) return errorPage(400);
  const names = path.endsWith('/') ? index.map((name) => root + path + name) : [root + path];
  let error = 'ENOENT';
  for (const name of names) {
    const found = fileResponse(files, name, request, { defaultType: 'text/plain', entityTag });
    if (found.ok) return found.value;
    error = found.error;
  }
  if (error === 'EISDIR')
    return {
      status: 301,
      headers: [['Location', `http://${headerOf(request.headers, 'host') ?? ''}${path}/`]],
      body: '',
    };
  const folder = path.endsWith('/') ? files.list(root + path) : undefined;
  if (folder?.ok === true) return textResponse(listPage(path, folder.value), 200, 'text/html;charset=ISO-8859-1');
  const reason = error === 'EACCES' ? 'unreadable' : 'missing';
  return {
    ...errorPage(reason === 'missing' ? 404 : 403),
    fault: { type: 'file', path, file: names[0] ?? root, reason },
  };
}

function listPage(path: Bytes, names: readonly Bytes[]): Bytes {
  const title = `Index of ${path === '/' ? path : path.slice(0, -1)}`;
  const lines = names.map((name) => `<li><a href="${name}"> ${name}</a></li>\n`).join('');
  return `<html>\n<head><title>${title}</title></head>\n<body>\n<h1>${title}</h1>\n<ul>${lines}</ul>\n</body></html>\n`;
}

function errorPage(status: number): HttpResponse {
  const reason = reasonOf(status);
  const text = status === 404 ? 'The requested URL was not found on this server.' : `${reason}.`;
  return textResponse(
    `<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">\n<html><head>\n<title>${status} ${reason}</title>\n</head><body>\n<h1>${reason}</h1>\n<p>${text}</p>\n</body></html>\n`,
    status,
    'text/html; charset=iso-8859-1',
  );
}
