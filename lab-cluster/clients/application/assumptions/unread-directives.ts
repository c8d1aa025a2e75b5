// Finds the directives in mounted configuration files that the simulated nginx and Redis accept, but do not follow.
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import type { ContainerSettings } from '../container-settings.ts';
import { REDIS_SETTINGS } from '../../../base/text/commands/server-options.ts';

/** These decide whether nginx starts or a request succeeds. */
const NGINX_UNREAD =
  /^(?:auth_\w+|geo|split_clients|(?:fastcgi|uwsgi|grpc)_pass|sub_filter|mirror|stream|mail|js_\w+|dav_methods|secure_link|limit_except|limit_conn|load_module|internal|resolver|client_max_body_size|proxy_(?:read|connect|send)_timeout|proxy_(?:redirect|cache_path|intercept_errors)|proxy_ssl_\w+|ssl_(?:verify_client|client_certificate|dhparam))$/;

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
    const names = file.text.split('\n').flatMap((line) => /^\s*([a-z][\w-]*)/i.exec(line)?.[1] ?? []);
    return names.filter((name) => !REDIS_SETTINGS.includes(name.toLowerCase()));
  }
  if (server[0] !== 'nginx') return [];
  return [...files]
    .filter(([path]) => /\.(?:conf|template)$/.test(path))
    .flatMap(([, { text }]) => text.replace(/#.*/g, '').split(/[;{}]/))
    .flatMap((directive) => /^\w+/.exec(directive.trim())?.[0] ?? [])
    .filter((name) => NGINX_UNREAD.test(name));
}
