// The access log: for each request a line in the format that the configuration names.
import type { Task } from '../../../base/sim/sim.ts';
import type { HttpResponse } from '../../http/server.ts';
import type { Bytes, Process } from '../../program.ts';
import { ConfigurationError, type Directive } from './configuration.ts';
import { Scope } from './scope.ts';
import { fillVariables, type VariableSource } from './variables.ts';

const LOG_FOLDER = '/var/log/nginx';
const DEFAULT_FILE = `${LOG_FOLDER}/access.log`;
/** The format of nginx itself, for logs without another one. */
const COMBINED =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';
const OUTPUTS = new Set(['/dev/stdout', '/dev/stderr', '/proc/self/fd/1']);

export interface Answered {
  /** The location that answered. */
  readonly scope: Scope;
  readonly source: VariableSource;
  readonly response: HttpResponse;
  readonly startUs: number;
}

export function* logAccess({ scope, source, response, startUs }: Answered): Task<void> {
  const { worker, request } = source;
  const logs = scope.inherited('access_log').map(({ values }) => values);
  for (const [path = '', format = 'combined'] of logs.length === 0 ? [[DEFAULT_FILE]] : logs) {
    if (path === 'off') continue;
    const seconds = (worker.system.clock.nowUs - startUs) / 1_000_000;
    const set = new Map([
      ...source.set,
      ['status', String(response.status)],
      ['body_bytes_sent', String(request.method === 'HEAD' ? 0 : (response.body?.length ?? 0))],
      ['request_time', seconds.toFixed(3)],
    ]);
    const line = `${fillLine(formatNamed(format, scope), { ...source, set })}\n`;
    if (OUTPUTS.has(path) || (path === DEFAULT_FILE && !hasLogVolume(worker.files))) yield* worker.print(line);
    else yield* append(source, path, line);
  }
}

/** In the image, the default logs are links to the container's output. A volume hides these links. */
function hasLogVolume(files: Process['files']): boolean {
  const [root, folder] = [files.facts('/'), files.facts(LOG_FOLDER)];
  return root.ok && folder.ok && folder.value.device !== root.value.device;
}

/**
 * nginx opens its logs at its start, so a sidecar finds them before the first request. Throws an error if a volume
 * hides their folder.
 */
export function openLogs({ files }: Process, directives: readonly Directive[]): void {
  const [root, parent] = [files.facts('/'), files.facts('/var/log')];
  const isHidden = root.ok && parent.ok && parent.value.device !== root.value.device && !files.facts(LOG_FOLDER).ok;
  const open = ({ name, values: [path = ''], block = [] }: Directive): void => {
    block.forEach(open);
    if ((name !== 'access_log' && name !== 'error_log') || !path.startsWith(`${LOG_FOLDER}/`) || path.includes('$'))
      return;
    if (isHidden) throw new ConfigurationError(`open() "${path}" failed (2: No such file or directory)`);
    if (hasLogVolume(files)) files.open(path, { write: true, create: true, append: true });
  };
  directives.forEach(open);
}

/** Checks that each log has a known format. */
export function checkFormats(scope: Scope): void {
  for (const { name, values, at, block } of scope.directives) {
    const [path, format = 'combined'] = values;
    if (name === 'access_log' && path !== 'off' && !format.includes('=') && formatNamed(format, scope) === undefined)
      throw new ConfigurationError(`unknown log format "${format}" in ${at}`);
    if (block !== undefined && (name === 'server' || name === 'location')) checkFormats(new Scope(block, scope));
  }
}

function formatNamed(name: Bytes, scope: Scope): Bytes | undefined {
  const found = scope.inherited('log_format').find(({ values }) => values[0] === name);
  const texts = found?.values.slice(1).filter((text) => !text.startsWith('escape='));
  return texts?.join('') ?? (name === 'combined' || name.includes('=') ? COMBINED : undefined);
}

/** An empty variable is a hyphen in the log. */
function fillLine(format = COMBINED, source: VariableSource): Bytes {
  return format.replace(/\$(?:\{\w+\}|\w+)/g, (variable) => fillVariables(variable, source) || '-');
}

function* append({ worker }: VariableSource, path: Bytes, line: Bytes): Task<void> {
  const file = worker.files.open(path, { write: true, create: true, append: true });
  if (file.ok) yield* file.value.write(line);
}
