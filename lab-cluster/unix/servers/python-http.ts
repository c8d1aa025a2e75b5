// python, with the server of `python -m http.server`, which serves the files of a folder.
import type { Task } from '../../base/sim/sim.ts';
import { toText } from '../bytes.ts';
import { contentType } from '../http/content-types.ts';
import { fileResponse } from '../http/file-response.ts';
import { encodePath, normalPath } from '../http/paths.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../http/server.ts';
import type { Bytes, Process } from '../program.ts';
import { runPython } from '../python/program.ts';
import { defineServer } from '../tool.ts';
import { runHttpServer } from './http-program.ts';
import { commonLogTime } from './log-time.ts';
import { optionValue } from './option-values.ts';

const DEFAULT_PORT = 8000;
const EVERY_ADDRESS = '0.0.0.0';

export const python = defineServer({
  names: ['python3', 'python'],
  folder: '/usr/local/bin',
  *run(process) {
    const words = process.argv.slice(1).filter((word) => word !== '-u');
    if (words[0] !== '-m' || words[1] !== 'http.server')
      return yield* runPython(process, process.argv.slice(1).map(toText));
    const operands = words.slice(2);
    const port = Number(
      operands.find((word, index) => /^\d+$/.test(word) && !operands[index - 1]?.startsWith('-')) ?? DEFAULT_PORT,
    );
    const folder = optionValue(operands, 'directory', 'd') ?? process.folder;
    const address = optionValue(operands, 'bind', 'b') ?? EVERY_ADDRESS;
    yield* process.print(`Serving HTTP on ${address} port ${port} (http://${address}:${port}/) ...\n`);
    return yield* runHttpServer(process, {
      ports: [port],
      address,
      handle: (request, worker) => answer(request, worker, folder),
      version: '1.0',
      headers: [['Server', `SimpleHTTP/0.6 Python/${process.environment.get('PYTHON_VERSION') ?? '3.14.0'}`]],
      inUse: () => 'OSError: [Errno 98] Address already in use\n',
      exitCode: 143,
    });
  },
});

function* answer(request: HttpRequest, worker: Process, folder: Bytes): Task<HttpResponse> {
  const response = respond(request, worker, folder);
  const { system } = worker;
  const client = request.client.replace(/:\d+$/, '');
  const time = commonLogTime(system)
    .replace(/:(?=\d\d:\d\d:\d\d)/, ' ')
    .replace(' +0000', '');
  if (response.status === 404) yield* worker.complain(`${client} - - [${time}] code 404, message File not found\n`);
  yield* worker.complain(
    `${client} - - [${time}] "${request.method} ${request.target} HTTP/1.1" ${response.status} -\n`,
  );
  return response;
}

function respond(request: HttpRequest, { files }: Process, folder: Bytes): HttpResponse {
  const path = (normalPath(request.path) ?? '/').slice(1);
  if (request.method !== 'GET' && request.method !== 'HEAD')
    return errorPage(501, `Unsupported method ('${request.method}')`);
  const whole = `${folder}/${path}`;
  const file = fileResponse(files, path === '' || path.endsWith('/') ? `${whole}index.html` : whole, request);
  if (file.ok) return file.value;
  if (file.error === 'EISDIR') return { status: 301, headers: [['Location', `/${path}/`]], body: '' };
  const names = path === '' || path.endsWith('/') ? files.list(whole) : undefined;
  if (names?.ok !== true) return errorPage(404, 'File not found');
  const title = `Directory listing for /${path}`;
  const lines = names.value.map((name) => {
    const facts = files.facts(`${whole}/${name}`);
    const shown = facts.ok && facts.value.type === 'folder' ? `${name}/` : name;
    return `<li><a href="${encodePath(shown)}">${shown}</a></li>\n`;
  });
  const page = `<!DOCTYPE HTML>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>${title}</title>\n</head>\n<body>\n<h1>${title}</h1>\n<hr>\n<ul>\n${lines.join('')}</ul>\n<hr>\n</body>\n</html>\n`;
  return textResponse(page, 200, `${contentType('index.html')}; charset=utf-8`);
}

function errorPage(status: number, message: Bytes): HttpResponse {
  const page = `<!DOCTYPE HTML>\n<html lang="en">\n    <head>\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: ${status}</p>\n        <p>Message: ${message}.</p>\n    </body>\n</html>\n`;
  return textResponse(page, status, 'text/html;charset=utf-8');
}
