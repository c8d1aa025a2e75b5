// Finds the directives in mounted configuration files that the simulated nginx and Redis accept, but do not follow.
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import type { ContainerSettings } from '../container-settings.ts';

/** These decide whether nginx starts or a request succeeds. */
const NGINX_UNREAD =
  /^(?:auth_\w+|geo|split_clients|(?:fastcgi|uwsgi|grpc)_pass|sub_filter|mirror|stream|mail|js_\w+|dav_methods|secure_link|limit_except|limit_conn|load_module|internal|resolver|client_max_body_size|proxy_(?:read|connect|send)_timeout|proxy_(?:redirect|cache_path|intercept_errors)|proxy_ssl_\w+|ssl_(?:verify_client|client_certificate|dhparam))$/;

/**
 * The settings that the simulated Redis follows or can do without, with their usual values. The real one may reject
 * other values.
 */
const REDIS_LINE = new RegExp(
  `^(?:${[
    '(?:port|databases|tcp-keepalive|tcp-backlog|timeout) \\d+',
    '(?:protected-mode|appendonly) (?:yes|no)',
    `(?:requirepass|masterauth|primaryauth|dir|dbfilename) (?:\\S+|"[^"]*"|'[^']*')`,
    '(?:replicaof|slaveof) \\S+ \\d+',
    'bind [^#,]+',
    `save(?: ""| ''|(?: \\d+ \\d+)+)`,
    'appendfsync (?:always|everysec|no)',
    'loglevel (?:debug|verbose|notice|warning)',
    'maxmemory \\d+[kmg]?b?',
    'maxmemory-policy (?:noeviction|volatile-ttl|(?:allkeys|volatile)-(?:lru|lfu|random))',
  ].join('|')})$`,
  'i',
);

/** Only their names, because a value may be a password. */
export function unreadDirectives(
  { server = [] }: ImageDefinition,
  [first = '']: readonly string[],
  { files }: ContainerSettings,
): readonly string[] {
  if (server[0] === 'redis-server') {
    const file = files.get(first);
    // A wrong line of a Secret may begin with a secret.
    if (file === undefined || file.isSecret) return [];
    const unusual = file.text.split('\n').filter((line) => !REDIS_LINE.test(line.trim().replace(/\s+/g, ' ')));
    return unusual.flatMap((line) => /^[^#\w]*([a-z][\w-]*)/i.exec(line)?.[1] ?? []);
  }
  if (server[0] !== 'nginx') return [];
  return [...files]
    .filter(([path]) => /\.(?:conf|template)$/.test(path))
    .flatMap(([, { text }]) => text.replace(/#.*/g, '').split(/[;{}]/))
    .flatMap((directive) => /^\w+/.exec(directive.trim())?.[0] ?? [])
    .filter((name) => NGINX_UNREAD.test(name));
}
