// Which directives the simulated nginx follows. Those that only tune it are accepted and have no effect.
import type { Directive } from './configuration.ts';

/** The directives with an effect here. */
const simulated = new Set([
  'absolute_redirect',
  'access_log',
  'add_header',
  'alias',
  'allow',
  'autoindex',
  'break',
  'default_type',
  'deny',
  'error_page',
  'events',
  'http',
  'if',
  'index',
  'limit_req',
  'limit_req_status',
  'limit_req_zone',
  'listen',
  'location',
  'log_format',
  'map',
  'port_in_redirect',
  'proxy_pass',
  'proxy_set_header',
  'return',
  'rewrite',
  'root',
  'server',
  'server_name',
  'set',
  'ssl_certificate',
  'ssl_certificate_key',
  'ssl_protocols',
  'stub_status',
  'try_files',
  'types',
  'upstream',
]);

const withoutEffect =
  /^(?:user|worker_\w+|pid|daemon|master_process|error_log|load_module|pcre_jit|env|multi_accept|use|log_not_found|sendfile\w*|tcp_\w+|keepalive\w*|gzip\w*|client_\w+|send_timeout|server_tokens|server_names_hash\w*|types_hash\w*|variables_hash\w*|charset|expires|etag|open_file_cache\w*|proxy_(?!pass$|set_header$)\w+|resolver\w*|ssl_(?!certificate)\w+|limit_\w+|reset_timedout_connection|large_client_header_buffers|merge_slashes|least_conn|ip_hash|zone|http2\w*|include|internal|chunked_transfer_encoding|underscores_in_headers|aio\w*|directio|output_buffers|max_ranges|real_ip\w*|set_real_ip_from|accept_mutex\w*|autoindex_\w+|charset_\w+|\w+_charset|hash|random|http3\w*|quic_\w+|if_modified_since|ignore_invalid_headers|lingering_\w+|log_subrequest|map_hash_\w+|msie_\w+|open_log_file_cache|postpone_output|rewrite_log|server_name_in_redirect|thread_pool|timer_resolution|uninitialized_variable_warn)$/;

/** What nginx has but the lab does not simulate. A warning says so. */
const notSimulated =
  /^(?:auth_\w+|ssl_verify_client|ssl_reject_handshake|geo|split_clients|fastcgi_\w+|uwsgi_\w+|grpc_\w+|sub_filter\w*|mirror\w*|stream|mail|js_\w+|dav_\w+|secure_link\w*|limit_except|ssi\w*|scgi_\w+|memcached_\w+|gunzip\w*|slice|satisfy|valid_referers|recursive_error_pages|disable_symlinks|add_trailer|mp4\w*|userid\w*)$/;

/** For a directive that exists: whether the simulated nginx follows it, or can do without it. */
export function isCovered(name: string): boolean {
  return simulated.has(name) || (withoutEffect.test(name) && !notSimulated.test(name));
}

/** These decide whether the real nginx starts or a request succeeds, and have no effect here. */
const decisive =
  /^(?:auth_\w+|geo|split_clients|(?:fastcgi|uwsgi|grpc)_pass|sub_filter|mirror|stream|mail|js_\w+|dav_methods|secure_link|limit_except|limit_conn|load_module|internal|resolver|client_max_body_size|proxy_(?:read|connect|send)_timeout|proxy_(?:redirect|cache_path|intercept_errors)|proxy_ssl_\w+|ssl_(?:verify_client|client_certificate|dhparam))$/;

/** The lines of these blocks are the user's data, such as tokens, and not directives. */
const TABLES: ReadonlySet<string> = new Set(['charset_map', 'geo', 'map', 'split_clients', 'types']);

/** The names of such directives, at any depth. */
export function unreadDirectives(directives: readonly Directive[]): readonly string[] {
  return directives.flatMap(({ name, block = [] }) => [
    ...(decisive.test(name) ? [name] : []),
    ...(TABLES.has(name) ? [] : unreadDirectives(block)),
  ]);
}
