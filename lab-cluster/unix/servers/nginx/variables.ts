// The variables of nginx's configuration: `$host`, `$uri`, `$http_user_agent` …
import { headerOf } from '../../http/message.ts';
import { formValues } from '../../http/paths.ts';
import type { HttpRequest } from '../../http/server.ts';
import type { Bytes, Process } from '../../program.ts';
import { commonLogTime } from '../log-time.ts';
import { mappedValue, type VariableMap } from './maps.ts';

export interface VariableSource {
  readonly request: HttpRequest;
  /** The path, after internal redirects. */
  readonly path: Bytes;
  readonly query: Bytes;
  readonly worker: Process;
  readonly root: Bytes;
  readonly serverName: Bytes;
  readonly isTls: boolean;
  readonly maps: ReadonlyMap<Bytes, VariableMap>;
  /** From `set` and from the groups of regular expressions. */
  readonly set: ReadonlyMap<Bytes, Bytes>;
}

export function fillVariables(text: Bytes, source: VariableSource): Bytes {
  return text.replace(/\$(?:\{(\w+)\}|([1-9]|[a-z_]\w*))/gi, (_, braced?: string, plain?: string) =>
    variable(braced ?? plain ?? '', source),
  );
}

function variable(name: Bytes, source: VariableSource): Bytes {
  const { request, worker, set } = source;
  const known = set.get(name);
  if (known !== undefined) return known;
  const map = source.maps.get(name);
  if (map !== undefined) return mappedValue(map, fillVariables(map.source, source));
  const { headers } = request;
  const client = request.client.slice(0, request.client.lastIndexOf(':'));
  const host = headerOf(headers, 'host')?.replace(/:\d+$/, '').toLowerCase() ?? source.serverName;
  const { clock } = worker.system;
  const values: Readonly<Record<string, () => Bytes>> = {
    args: () => source.query,
    binary_remote_addr: () => client,
    content_type: () => headerOf(headers, 'content-type') ?? '',
    document_root: () => source.root,
    host: () => host,
    hostname: () => worker.system.hostname,
    is_args: () => (source.query === '' ? '' : '?'),
    nginx_version: () => nginxVersion(worker),
    proxy_add_x_forwarded_for: () =>
      [headerOf(headers, 'x-forwarded-for'), client].filter((each) => each !== undefined).join(', '),
    proxy_host: () => host,
    query_string: () => source.query,
    remote_addr: () => client,
    remote_port: () => request.client.slice(client.length + 1),
    request_id: () => randomHex(worker),
    request: () => `${request.method} ${request.target} HTTP/1.1`,
    request_filename: () => source.root + source.path,
    request_body: () => request.body,
    request_method: () => request.method,
    request_uri: () => request.target,
    scheme: () => (source.isTls ? 'https' : 'http'),
    server_addr: () => worker.system.network.addresses[0] ?? '',
    server_name: () => source.serverName,
    server_port: () => String(request.port),
    server_protocol: () => 'HTTP/1.1',
    time_iso8601: () => `${new Date(clock.calendar.dateUs(clock.nowUs) / 1000).toISOString().slice(0, 19)}+00:00`,
    time_local: () => commonLogTime(worker.system),
    uri: () => source.path,
  };
  if (Object.hasOwn(values, name)) return values[name]?.() ?? '';
  if (name.startsWith('http_')) return headerOf(headers, name.slice(5).replaceAll('_', '-')) ?? '';
  if (name.startsWith('arg_')) return formValues(source.query).get(name.slice(4)) ?? '';
  return '';
}

/** 16 bytes. */
function randomHex({ system: { rng } }: Process): Bytes {
  return Array.from({ length: 4 }, () =>
    rng
      .below(2 ** 32)
      .toString(16)
      .padStart(8, '0'),
  ).join('');
}

/** As in the official image, a variable names the release. */
export function nginxVersion({ environment }: Process): Bytes {
  return environment.get('NGINX_VERSION') ?? '1.29.3';
}
