// Answers a request as nginx's configuration says: chooses the server and location, and follows internal redirects.
import type { Task } from '../../../base/sim/sim.ts';
import { fileResponse } from '../../http/file-response.ts';
import { headerOf, type Headers } from '../../http/message.ts';
import { encodePath, normalPath } from '../../http/paths.ts';
import { demandedBy, type HttpRequest, type HttpResponse } from '../../http/server.ts';
import type { Bytes, Process } from '../../program.ts';
import type { Answered } from './access-log.ts';
import type { Directive } from './configuration.ts';
import { DEFAULT_ROOT } from './default-root.ts';
import type { VirtualServer, WebConfiguration } from './load.ts';
import { errorPage, folderPage } from './pages.ts';
import { passOn } from './proxy.ts';
import { capturedBy, findLocation, locationPattern, matchOf, Scope } from './scope.ts';
import { fillVariables, nginxVersion } from './variables.ts';

const MAX_REDIRECTS = 10;
/** `add_header` without `always` applies to these. */
const GOOD = new Set([200, 201, 204, 206, 301, 302, 303, 304, 307, 308]);

export class RequestHandler {
  readonly #configuration: WebConfiguration;
  readonly #request: HttpRequest;
  readonly #worker: Process;
  readonly #server: VirtualServer;
  readonly #set = new Map<Bytes, Bytes>();
  #scope: Scope;
  #path: Bytes;
  #query: Bytes;
  /** The location `@name` to which `try_files` has sent the request. */
  #named: Bytes | undefined;

  constructor(configuration: WebConfiguration, request: HttpRequest, worker: Process) {
    this.#configuration = configuration;
    this.#request = request;
    this.#worker = worker;
    this.#server = configuration.serverFor(request.port, headerOf(request.headers, 'host') ?? '');
    this.#scope = this.#server.scope;
    this.#path = normalPath(request.path) ?? '';
    this.#query = request.query;
  }

  *run(): Task<Omit<Answered, 'startUs'>> {
    const answer: HttpResponse = this.#path === '' ? { status: 400 } : yield* this.#answer();
    const response = { ...this.#finish(answer), fault: answer.fault };
    return { response, scope: this.#scope, source: this.#source(this.#root) };
  }

  *#answer(): Task<HttpResponse> {
    const early = this.#rewrite(this.#scope);
    let response = early === undefined || early === 'again' ? yield* this.#inLocations() : early;
    const page = this.#errorPage(response);
    if (page !== undefined) {
      this.#path = page.path;
      this.#named = undefined;
      const shown = yield* this.#inLocations();
      // A page keeps the status of the error. A redirect or another error replaces it.
      response =
        shown.body === undefined ? shown : { ...shown, status: page.status ?? response.status, fault: response.fault };
    }
    return response;
  }

  /** Processes the path in its location, and again when a directive changes it. */
  *#inLocations(): Task<HttpResponse> {
    for (let redirects = 0; redirects < MAX_REDIRECTS; redirects++) {
      const named = this.#named;
      this.#scope = findLocation(this.#server.scope, named ?? this.#path);
      const before = this.#path;
      for (const [name, value] of capturedBy(this.#scope, this.#server.scope, this.#path)) this.#set.set(name, value);
      const response =
        this.#rewrite(this.#scope) ?? (yield* this.#limit()) ?? this.#forbidden() ?? (yield* this.#content());
      if (response !== 'again') return response;
      if (this.#path === before && this.#named === named) break;
    }
    return demandedBy('cycle', { status: 500 });
  }

  *#content(): Task<HttpResponse | 'again'> {
    const tried = this.#tryFiles();
    if (tried !== undefined) return tried;
    const pass = this.#scope.own('proxy_pass')[0]?.values[0];
    if (pass !== undefined) return yield* this.#proxy(pass);
    if (this.#scope.own('stub_status').length > 0)
      return { status: 200, headers: plainText, body: 'Active connections: 1 \n' };
    const { method } = this.#request;
    if (method !== 'GET' && method !== 'HEAD') return demandedBy('method', { status: 405 });
    return this.#path.endsWith('/') ? this.#index() : this.#file(this.#fileOf(this.#path));
  }

  /** The file of a path: below `root`, or with `alias` in place of the location's prefix. */
  #fileOf(path: Bytes): Bytes {
    const alias = this.#scope.own('alias')[0]?.values[0];
    if (alias !== undefined) return this.#fill(alias) + path.slice(this.#prefix.length);
    return this.#root + path;
  }

  get #root(): Bytes {
    return fillVariables(this.#scope.value('root') ?? DEFAULT_ROOT, this.#source('')).replace(/\/+$/, '');
  }

  get #prefix(): Bytes {
    const location = this.#server.scope.own('location').find(({ block }) => block === this.#scope.directives);
    return location === undefined ? '' : locationPattern(location).pattern;
  }

  #file(path: Bytes): HttpResponse {
    const { files } = this.#worker;
    const found = fileResponse(files, path, this.#request, {
      defaultType: this.#scope.value('default_type') ?? 'text/plain',
    });
    if (found.ok) return found.value;
    if (found.error === 'EACCES') return this.#withoutFile(path, 'unreadable');
    if (found.error !== 'EISDIR') return this.#withoutFile(path, 'missing');
    return redirect(301, `${this.#origin}${encodePath(this.#path)}/`);
  }

  #withoutFile(file: Bytes, reason: 'missing' | 'no index' | 'unreadable'): HttpResponse {
    return {
      status: reason === 'missing' ? 404 : 403,
      fault: { type: 'file', path: this.#request.path, file, reason },
    };
  }

  /** The answer of `try_files … =404`. It names the start page of a folder that has none. */
  #notFound(): HttpResponse {
    const lacksPage = this.#path.endsWith('/') && this.#foundIndex() === undefined;
    return lacksPage ? this.#withoutFile(this.#expectedIndex(), 'missing') : { status: 404 };
  }

  get #indexNames(): readonly Bytes[] {
    return this.#scope.inherited('index').at(-1)?.values ?? ['index.html'];
  }

  /** The path of the first start page that exists. */
  #foundIndex(): Bytes | undefined {
    const paths = this.#indexNames.map((name) => (name.startsWith('/') ? name : this.#path + name));
    return paths.find((path) => {
      const facts = this.#worker.files.facts(this.#fileOf(path));
      return facts.ok && facts.value.type !== 'folder';
    });
  }

  #expectedIndex(): Bytes {
    const names = this.#indexNames;
    return this.#fileOf(this.#path) + (names.find((name) => name.endsWith('.html')) ?? names[0] ?? '');
  }

  #index(): HttpResponse | 'again' {
    const found = this.#foundIndex();
    if (found !== undefined) {
      this.#path = found;
      return 'again';
    }
    const folder = this.#fileOf(this.#path);
    const facts = this.#worker.files.facts(folder);
    const index = this.#expectedIndex();
    if (!facts.ok) return this.#withoutFile(index, 'missing');
    if (this.#scope.value('autoindex') !== 'on') return this.#withoutFile(index, 'no index');
    return {
      status: 200,
      headers: [['Content-Type', 'text/html']],
      body: folderPage(this.#worker, this.#path, folder),
    };
  }

  #tryFiles(): HttpResponse | 'again' | undefined {
    const values = this.#scope.own('try_files')[0]?.values ?? [];
    const last = values.at(-1);
    if (last === undefined) return undefined;
    const { files } = this.#worker;
    for (const value of values.slice(0, -1)) {
      const path = this.#fill(value).replace(/\/{2,}/g, '/');
      const facts = files.facts(this.#fileOf(path));
      if (!facts.ok || (facts.value.type === 'folder') !== value.endsWith('/')) continue;
      this.#path = path;
      return path.endsWith('/') ? this.#index() : this.#file(this.#fileOf(path));
    }
    if (last === '=404') return this.#notFound();
    if (last.startsWith('=')) return { status: Number(last.slice(1)) };
    if (last.startsWith('@')) {
      this.#named = last;
      return 'again';
    }
    const [path = '', ...query] = this.#fill(last).split('?');
    if (path === this.#path) return this.#file(this.#fileOf(path));
    this.#path = path;
    if (query.length > 0) this.#query = query.join('?');
    return 'again';
  }

  /** Runs `set`, `if`, `rewrite` and `return` in their order. `again`: the path is another one now. */
  #rewrite(scope: Scope): HttpResponse | 'again' | undefined {
    let hasChanged = false;
    for (const directive of scope.directives) {
      const { name, values } = directive;
      if (name === 'break') return undefined;
      if (name === 'set') this.#set.set((values[0] ?? '').slice(1), this.#fill(values[1] ?? ''));
      else if (name === 'return') return this.#return(directive, scope);
      else if (name === 'if' && this.#isTrue(values.join(' '))) {
        const inside = new Scope(directive.block ?? [], scope);
        const response = this.#rewrite(inside);
        if (response !== undefined) return response;
        // Other directives of the block replace those of the location.
        if (inside.directives.some(({ name: each }) => !REWRITES.has(each))) this.#scope = inside;
      } else if (name === 'rewrite') {
        const result = this.#replace(values);
        if (result === 'break') return undefined;
        if (result === 'none') continue;
        if (typeof result === 'object') return result;
        if (result === 'last') return 'again';
        hasChanged = true;
      }
    }
    return hasChanged ? 'again' : undefined;
  }

  #return({ values: [first = '', second] }: Directive, scope: Scope): HttpResponse {
    if (!/^\d+$/.test(first)) return redirect(302, this.#fill(first));
    const status = Number(first);
    if (second === undefined) return demandedBy('return', { status });
    const text = this.#fill(second);
    if ([301, 302, 303, 307, 308].includes(status))
      return redirect(status, text.startsWith('/') ? this.#origin + text : text);
    return demandedBy('return', {
      status,
      headers: [['Content-Type', scope.value('default_type') ?? 'text/plain']],
      body: text,
    });
  }

  /** `none`: the pattern does not match. */
  #replace([pattern = '', replacement = '', flag = '']: readonly Bytes[]):
    | HttpResponse
    | 'break'
    | 'changed'
    | 'last'
    | 'none' {
    const match = matchOf(pattern, this.#path)?.groups;
    if (match === undefined) return 'none';
    const filled = this.#fill(replacement.replace(/\$(\d)/g, (_, group: string) => match[Number(group)] ?? ''));
    if (flag === 'permanent' || flag === 'redirect' || /^https?:/.test(filled)) {
      return redirect(flag === 'permanent' ? 301 : 302, filled.startsWith('/') ? this.#origin + filled : filled);
    }
    const [path = '', ...query] = filled.split('?');
    this.#path = path;
    if (query.length > 0) this.#query = [query.join('?'), this.#query].filter((each) => each !== '').join('&');
    return flag === 'break' || flag === 'last' ? flag : 'changed';
  }

  /** `($request_method = POST)`, `($uri ~* "\.php$")`, `(!-f $request_filename)`, `($slow)` */
  #isTrue(condition: Bytes): boolean {
    const text = condition.replace(/^\(\s*|\s*\)$/g, '');
    const [, not, test, path = ''] = /^(!?)-([fde])\s+(.*)$/s.exec(text) ?? [];
    if (test !== undefined) {
      const facts = this.#worker.files.facts(this.#fill(path));
      const isFound = facts.ok && (test === 'e' || (facts.value.type === 'folder') === (test === 'd'));
      return isFound !== (not === '!');
    }
    const [, variable = text, sign, value = ''] = /^(\S+)\s+(!?=|!?~\*?)\s*(.*)$/s.exec(text) ?? [];
    const actual = this.#fill(variable);
    if (sign === undefined) return actual !== '' && actual !== '0';
    const isFound = sign.endsWith('=')
      ? actual === this.#fill(value)
      : matchOf(value, actual, sign.endsWith('*')) !== undefined;
    return isFound !== sign.startsWith('!');
  }

  *#limit(): Task<HttpResponse | undefined> {
    const { clock } = this.#worker.system;
    for (const directive of this.#scope.inherited('limit_req')) {
      const limited = this.#configuration.limits.take(directive, clock.nowUs / 1000, (text) => this.#fill(text));
      if (limited.isRefused)
        return demandedBy('rate limit', { status: Number(this.#scope.value('limit_req_status') ?? 503) });
      if (limited.delayMs > 0) yield* this.#worker.sleep(limited.delayMs);
    }
    return undefined;
  }

  #forbidden(): HttpResponse | undefined {
    const client = this.#request.client.replace(/:\d+$/, '');
    for (let scope: Scope | undefined = this.#scope; scope !== undefined; scope = scope.parent) {
      const rule = scope.directives.find(
        ({ name, values }) => (name === 'allow' || name === 'deny') && (values[0] === 'all' || values[0] === client),
      );
      if (rule !== undefined) return rule.name === 'deny' ? demandedBy('client address', { status: 403 }) : undefined;
    }
    return undefined;
  }

  *#proxy(pass: Bytes): Task<HttpResponse> {
    const headers: Headers = this.#scope
      .inherited('proxy_set_header')
      .map(({ values }) => [values[0] ?? '', this.#fill(values[1] ?? '')]);
    const named = this.#fill(pass);
    const target = { prefix: this.#prefix, path: this.#path, query: this.#query, headers };
    // A server that cannot be reached is replaced by the next one of its block.
    for (let left = this.#configuration.choices(named); ; left--) {
      const response = yield* passOn(this.#worker, this.#request, {
        url: this.#configuration.upstream(named),
        ...target,
      });
      if (left <= 1 || (response.status !== 502 && response.status !== 504) || response.body !== undefined)
        return response;
    }
  }

  #errorPage({ status, body }: HttpResponse): { readonly path: Bytes; readonly status?: number } | undefined {
    if (status < 300 || body !== undefined) return undefined;
    const found = this.#scope
      .inherited('error_page')
      .find(({ values }) => values.slice(0, -1).includes(String(status)));
    const path = found?.values.at(-1);
    if (path?.startsWith('/') !== true) return undefined;
    const replaced = found?.values.find((value) => /^=\d+$/.test(value))?.slice(1);
    return { path: this.#fill(path), ...(replaced === undefined ? {} : { status: Number(replaced) }) };
  }

  #finish(response: HttpResponse): HttpResponse {
    const { status, headers = [], body } = response;
    const added = this.#scope
      .inherited('add_header')
      .filter(({ values }) => GOOD.has(status) || values[2] === 'always')
      .map(({ values }) => [values[0] ?? '', this.#fill(values[1] ?? '')] as const);
    if (body !== undefined || status === 204 || status === 304)
      return { status, headers: [...headers, ...added], ...(body === undefined ? {} : { body }) };
    return {
      status,
      headers: [['Content-Type', 'text/html'], ...headers, ...added],
      body: errorPage(status, nginxVersion(this.#worker)),
    };
  }

  /** What redirects put before a path: the name that the client used, with the port on which nginx listens. */
  get #origin(): Bytes {
    const host = headerOf(this.#request.headers, 'host')?.replace(/:\d+$/, '');
    if (host === undefined || this.#scope.value('absolute_redirect') === 'off') return '';
    const { isTls } = this.#server;
    const { port } = this.#request;
    const hasPort = port !== (isTls ? 443 : 80) && this.#scope.value('port_in_redirect') !== 'off';
    return `${isTls ? 'https' : 'http'}://${host}${hasPort ? `:${port}` : ''}`;
  }

  #fill(text: Bytes): Bytes {
    return text.includes('$') ? fillVariables(text, this.#source(this.#root)) : text;
  }

  #source(root: Bytes): Parameters<typeof fillVariables>[1] {
    const { name: serverName, isTls } = this.#server;
    return {
      request: this.#request,
      path: this.#path,
      query: this.#query,
      worker: this.#worker,
      root,
      serverName,
      isTls,
      set: this.#set,
      maps: this.#configuration.maps,
    };
  }
}

/** The directives that run in their order. */
const REWRITES = new Set(['break', 'if', 'return', 'rewrite', 'set']);
const plainText: Headers = [['Content-Type', 'text/plain']];

function redirect(status: number, location: Bytes): HttpResponse {
  return { status, headers: [['Location', location]] };
}
