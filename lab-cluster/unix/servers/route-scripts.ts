// Runs the shell scripts that answer the routes of an image file. docs/reference/image-files.md says what they can do.
import type { Task } from '../../base/sim/sim.ts';
import { headerOf } from '../http/message.ts';
import { formValues } from '../http/paths.ts';
import type { HttpRequest, HttpResponse } from '../http/server.ts';
import type { Bytes, Process } from '../program.ts';
import { outputOf } from './command-output.ts';

/** A path of a server. It has either a script that prints the answer, or a fixed text. */
export interface Route {
  readonly path: Bytes;
  readonly method?: Bytes;
  readonly status?: number;
  readonly type: Bytes;
  readonly script?: Bytes;
  readonly text?: Bytes;
}

/**
 * The functions with which a script instructs its server. They write into the script's output, through a copy of the
 * descriptor that pipes and `$(…)` leave alone. It is one line, so that errors name the lines of the script.
 */
const FUNCTIONS = [
  'exec 9>&1',
  String.raw`_instruct() { printf '\036kubelab\037%s\037%s\037%s\036' "$1" "$2" "$3" >&9; }`,
  ...['set_status', 'set_header', 'remember', 'use_cpu', 'use_memory', 'stop_server'].map(
    (name) => `${name}() { _instruct ${name} "$@"; }`,
  ),
  'write_log() { _instruct write_log "$*"; }',
  "trap '_instruct end' EXIT",
].join('; ');
const END = '\x1ekubelab\x1fend\x1f\x1f\x1e';
const INSTRUCTION = /\x1ekubelab\x1f(\w+)\x1f([^\x1e\x1f]*)\x1f([^\x1e]*)\x1e/g;
const STOP_DELAY_MS = 100;
const MIB = 2 ** 20;

export function clientOf({ client }: HttpRequest): Bytes {
  return client.replace(/:\d+$/, '');
}

/** The state lasts as long as the server does, so a restart of the container resets it. */
export class RouteScripts {
  readonly #server: Process;
  readonly #toolFolder: Bytes | undefined;
  readonly #counts = new Map<Route, number>();
  readonly #remembered = new Map<Bytes, Bytes>();

  constructor(server: Process, toolFolder: Bytes | undefined) {
    this.#server = server;
    this.#toolFolder = toolFolder;
  }

  *answer(route: Route, request: HttpRequest, worker: Process): Task<HttpResponse> {
    const count = (this.#counts.get(route) ?? 0) + 1;
    this.#counts.set(route, count);
    const environment = new Map([...worker.environment, ...this.#remembered, ...variablesOf(request, count)]);
    if (this.#toolFolder !== undefined) environment.set('PATH', `${environment.get('PATH')}:${this.#toolFolder}`);
    const argv = ['sh', '-c', `${FUNCTIONS}; ${route.script ?? ''}`];
    const { code, output } = yield* outputOf(worker, argv, environment, END);
    let status = code === 0 ? route.status : 500;
    const headers = new Map<string, readonly [Bytes, Bytes]>([['content-type', ['Content-Type', route.type]]]);
    for (const [, name, first = '', second = ''] of output.matchAll(INSTRUCTION)) {
      const amount = /^\d{1,9}$/.test(first) ? Number(first) : 0;
      if (name === 'set_status') status = amount >= 200 && amount < 600 ? amount : 500;
      if (name === 'set_header') headers.set(first.toLowerCase(), [oneLine(first), oneLine(second)]);
      if (name === 'remember') this.#remembered.set(first, second);
      if (name === 'write_log') yield* worker.print(`${first}\n`);
      if (name === 'use_cpu') yield* worker.compute(amount);
      if (name === 'use_memory') yield* this.#server.useMemory(amount * MIB);
      if (name === 'stop_server') this.#stopSoon();
    }
    return { status: status ?? 200, headers: [...headers.values()], body: output.replaceAll(INSTRUCTION, '') };
  }

  /** It waits a moment, so that the client still gets its answer. */
  #stopSoon(): void {
    const { system } = this.#server;
    system.after(STOP_DELAY_MS, () => system.kill(system.firstPid, 'TERM', this.#server));
  }
}

function oneLine(text: Bytes): Bytes {
  return text.replaceAll(/[\r\n]/g, ' ');
}

function* variablesOf(request: HttpRequest, count: number): Iterable<readonly [Bytes, Bytes]> {
  const { method, path, query, body, port, headers } = request;
  yield* Object.entries({
    REQUEST_METHOD: method,
    REQUEST_PATH: path,
    REQUEST_QUERY: query,
    REQUEST_BODY: body,
    REQUEST_CLIENT: clientOf(request),
    REQUEST_PORT: String(port),
    REQUEST_COUNT: String(count),
  });
  const isForm = headerOf(headers, 'content-type')?.startsWith('application/x-www-form-urlencoded') === true;
  const groups = {
    query: formValues(query),
    form: formValues(isForm ? body : ''),
    header: headers.map(([name, value]) => [name.toLowerCase(), value] as const),
  };
  for (const [prefix, values] of Object.entries(groups))
    for (const [name, value] of values) yield [`${prefix}_${name.replaceAll(/\W/g, '_')}`, value];
}
