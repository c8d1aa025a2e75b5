// Makes the virtual servers of nginx from its configuration, and checks what nginx checks when it starts.
import type { Task } from '../../../base/sim/sim.ts';
import { parseUrl } from '../../http/url.ts';
import type { Bytes, Process } from '../../program.ts';
import { type Certificate, readCertificate } from '../../sockets/certificate.ts';
import { isLoopback } from '../../sockets/loopback.ts';
import { lookUpHost } from '../../sockets/resolver.ts';
import { checkFormats, openLogs } from './access-log.ts';
import { ConfigurationError, type Directive, folderOf } from './configuration.ts';
import { readChecked } from './check/read-checked.ts';
import { unreadDirectives } from './directives.ts';
import { readMaps, type VariableMap } from './maps.ts';
import { RequestLimits } from './request-limits.ts';
import { matchOf, Scope } from './scope.ts';
import { readProtocols } from './tls-versions.ts';

export interface VirtualServer {
  readonly scope: Scope;
  readonly ports: readonly number[];
  readonly names: readonly Bytes[];
  readonly name: Bytes;
  readonly isDefault: boolean;
  readonly isTls: boolean;
  readonly tlsVersions: readonly string[];
  readonly certificate: Certificate | undefined;
}

export interface WebConfiguration {
  readonly ports: readonly number[];
  readonly loopbackPorts: readonly number[];
  readonly tlsPorts: readonly number[];
  readonly warnings: readonly string[];
  serverFor(port: number, host: Bytes): VirtualServer;
  readonly maps: ReadonlyMap<Bytes, VariableMap>;
  readonly limits: RequestLimits;
  /** The number of servers that `upstream` chooses from. */
  choices(url: Bytes): number;
  /** Replaces the name of an `upstream` block in a URL by one of its servers, in turn. */
  upstream(url: Bytes): Bytes;
}

const NO_CACHE = 'nginx has no cache here, so every request reaches the backend and the cache folder stays empty';

export function* loadConfiguration(process: Process, path: Bytes): Task<WebConfiguration> {
  const { directives, warnings, unchecked = [] } = readChecked(process, path);
  const names = [...new Set(unreadDirectives(directives))];
  if (names.length > 0) process.record({ type: 'directives', names });
  const main = new Scope(directives);
  if (main.own('events').length === 0) throw new ConfigurationError('no "events" section in configuration');
  const http = new Scope(main.own('http')[0]?.block ?? [], main);
  checkFormats(http);
  openLogs(process, main.directives);
  const servers = http.own('server').map((server) => virtualServer(process, server, http, folderOf(path)));
  const upstreams = new Map(http.own('upstream').map(({ values, block = [] }) => [values[0] ?? '', serversOf(block)]));
  yield* checkProxies(process, http, upstreams);
  if (names.includes('proxy_cache_path')) process.record({ type: 'feature', text: NO_CACHE });
  for (const { name, at } of unchecked)
    process.record({
      type: 'feature',
      text: `kubelab does not check the value of "${name || 'map'}" in ${at}, and nginx may reject it`,
    });
  const turns = new Map<Bytes, number>();
  return {
    warnings,
    ports: [...new Set(servers.flatMap(({ ports }) => ports))],
    loopbackPorts: servers
      .flatMap(({ ports }) => ports)
      .filter((port) => !servers.some((server) => isPublic(server, port))),
    tlsPorts: servers
      .filter(({ isTls }) => isTls)
      .flatMap(({ scope }) => scope.own('listen').filter(isTlsPort).map(portOf)),
    maps: readMaps(http.own('map')),
    limits: new RequestLimits(http.own('limit_req_zone')),
    choices: (url) => upstreams.get(parseUrl(url)?.host ?? '')?.length ?? 1,
    serverFor: (port, host) =>
      chooseServer(
        servers.filter(({ ports }) => ports.includes(port)),
        host.replace(/:\d+$/, '').toLowerCase(),
      ),
    upstream(url) {
      const name = parseUrl(url)?.host ?? '';
      const choices = upstreams.get(name);
      if (choices === undefined) return url;
      const turn = turns.get(name) ?? 0;
      turns.set(name, turn + 1);
      return url.replace(name, choices[turn % choices.length] ?? name);
    },
  };
}

function virtualServer(process: Process, { block = [] }: Directive, http: Scope, folder: Bytes): VirtualServer {
  const { files } = process;
  const whole = (path = ''): Bytes => (path.startsWith('/') ? path : `${folder}/${path}`);
  const scope = new Scope(block, http);
  const listens = scope.own('listen');
  const names = scope.own('server_name').flatMap(({ values }) => values);
  const isTls = listens.some(isTlsPort);
  for (const { name, values, at } of isTls
    ? [...scope.inherited('ssl_certificate'), ...scope.inherited('ssl_certificate_key')]
    : []) {
    if (files.readFile(whole(values[0])).ok) continue;
    const what = name === 'ssl_certificate' ? 'certificate' : 'certificate key';
    throw new ConfigurationError(
      `cannot load ${what} "${values[0]}": BIO_new_file() failed (No such file or directory) in ${at}`,
    );
  }
  if (isTls && scope.inherited('ssl_certificate').length === 0) {
    throw new ConfigurationError(
      `no "ssl_certificate" is defined for the "listen ... ssl" directive in ${listens.find(isTlsPort)?.at}`,
    );
  }
  const ports = listens.length === 0 ? [80] : [...new Set(listens.map(portOf))];
  const isDefault = listens.some(({ values }) => values.includes('default_server'));
  const pem = isTls ? files.readFile(whole(scope.value('ssl_certificate'))) : undefined;
  const certificate = pem?.ok === true ? readCertificate(pem.value) : undefined;
  return {
    scope,
    ports,
    names,
    name: names[0] ?? '',
    isDefault,
    isTls,
    certificate,
    tlsVersions: readProtocols(process, scope),
  };
}

/** `80`, `*:80`, `0.0.0.0:80`, `[::]:80`, `localhost` */
function portOf({ values, at }: Directive): number {
  const [value = ''] = values;
  const port = Number(/(?:^|:)(\d+)$/.exec(value)?.[1] ?? 80);
  if (port < 1 || port > 65_535)
    throw new ConfigurationError(`invalid port in "${value}" of the "listen" directive in ${at}`);
  return port;
}

function isPublic({ scope, ports }: VirtualServer, port: number): boolean {
  const listens = scope.own('listen');
  return listens.length === 0
    ? ports.includes(port)
    : listens.some((listen) => portOf(listen) === port && !isLoopback(listen.values[0]));
}

function isTlsPort({ values }: Directive): boolean {
  return values.includes('ssl');
}

function chooseServer(servers: readonly VirtualServer[], host: Bytes): VirtualServer {
  const matches = (name: Bytes): boolean =>
    name === host ||
    (name.startsWith('*.') && host.endsWith(name.slice(1))) ||
    (name.startsWith('.') && (host.endsWith(name) || host === name.slice(1))) ||
    (name.endsWith('.*') && host.startsWith(name.slice(0, -1))) ||
    (name.startsWith('~') && matchOf(name.slice(1), host, true) !== undefined);
  const exact = servers.find(({ names }) => names.includes(host));
  const found =
    exact ??
    servers.find(({ names }) => names.some(matches)) ??
    servers.find(({ isDefault }) => isDefault) ??
    servers[0];
  if (found === undefined) throw new ConfigurationError('no server for the port');
  return found;
}

function serversOf(block: readonly Directive[]): readonly Bytes[] {
  return block
    .filter(({ name, values }) => name === 'server' && !values.includes('down') && !values.includes('backup'))
    .flatMap(({ values }) => {
      const weight = Number(/weight=(\d+)/.exec(values.join(' '))?.[1] ?? 1);
      return Array.from({ length: Math.min(100, weight) }, () => values[0] ?? '');
    });
}

/** nginx does not start when the host of a `proxy_pass` or of an `upstream` block is unknown. */
function* checkProxies(process: Process, http: Scope, upstreams: ReadonlyMap<Bytes, readonly Bytes[]>): Task<void> {
  const wanted = [
    ...http.own('upstream').flatMap(({ block = [] }) => block.filter(({ name }) => name === 'server')),
    ...passes(http.directives),
  ];
  for (const { values, at } of wanted) {
    const [value = ''] = values;
    const host = parseUrl(value)?.host;
    if (host === undefined || value.includes('$') || value.startsWith('unix:') || upstreams.has(host)) continue;
    const found = yield* lookUpHost(process, host);
    if (!found.ok) throw new ConfigurationError(`host not found in upstream "${host}" in ${at}`);
  }
}

function passes(directives: readonly Directive[]): readonly Directive[] {
  return directives.flatMap((directive) =>
    directive.name === 'proxy_pass' ? [directive] : passes(directive.block ?? []),
  );
}
