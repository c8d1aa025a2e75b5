// Which directives the simulated nginx follows. Those that only tune it are accepted and have no effect.
import { ConfigurationError, type Directive } from './configuration.ts';

type Block = 'main' | 'events' | 'http' | 'server' | 'location' | 'upstream' | 'types' | 'map' | 'if';

const everywhere: readonly Block[] = ['http', 'server', 'location', 'if'];
const inRewrites: readonly Block[] = ['server', 'location', 'if'];

/** The directives with an effect here. */
const simulated: Readonly<Record<string, readonly Block[]>> = {
  add_header: everywhere,
  alias: ['location'],
  allow: everywhere,
  autoindex: everywhere,
  default_type: everywhere,
  deny: everywhere,
  error_page: everywhere,
  events: ['main'],
  http: ['main'],
  break: inRewrites,
  if: ['server', 'location'],
  index: everywhere,
  limit_req: everywhere,
  limit_req_status: everywhere,
  limit_req_zone: ['http'],
  map: ['http'],
  listen: ['server'],
  location: ['server', 'location'],
  proxy_pass: ['location', 'if'],
  proxy_set_header: everywhere,
  return: inRewrites,
  rewrite: inRewrites,
  root: everywhere,
  server: ['http', 'upstream'],
  server_name: ['server'],
  set: inRewrites,
  stub_status: ['server', 'location'],
  absolute_redirect: everywhere,
  access_log: everywhere,
  log_format: ['http'],
  port_in_redirect: everywhere,
  ssl_certificate: ['http', 'server'],
  ssl_certificate_key: ['http', 'server'],
  ssl_protocols: ['http', 'server'],
  try_files: ['server', 'location'],
  types: everywhere,
  upstream: ['http'],
};

const withoutEffect =
  /^(?:user|worker_\w+|pid|daemon|master_process|error_log|load_module|pcre_jit|env|multi_accept|use|log_not_found|sendfile\w*|tcp_\w+|keepalive\w*|gzip\w*|client_\w+|send_timeout|server_tokens|server_names_hash\w*|types_hash\w*|variables_hash\w*|charset|expires|etag|open_file_cache\w*|proxy_(?!pass$|set_header$)\w+|resolver\w*|ssl_(?!certificate)\w+|limit_\w+|reset_timedout_connection|large_client_header_buffers|merge_slashes|least_conn|ip_hash|zone|http2\w*|include|internal|chunked_transfer_encoding|underscores_in_headers|aio\w*|directio|output_buffers|max_ranges|real_ip\w*|set_real_ip_from|accept_mutex\w*|autoindex_\w+|charset_\w+|\w+_charset|hash|random|http3\w*|quic_\w+|if_modified_since|ignore_invalid_headers|lingering_\w+|log_subrequest|map_hash_\w+|msie_\w+|open_log_file_cache|postpone_output|rewrite_log|server_name_in_redirect|thread_pool|timer_resolution|uninitialized_variable_warn)$/;

/** Those without an effect that people often put into conf.d, which is included inside `http`. */
const onlyInMain = /^(?:user|worker_processes|worker_rlimit_\w+|pid|daemon|master_process|load_module|pcre_jit|env|stream|mail)$/;

/** What nginx has but the lab does not simulate. A warning says so. */
const notSimulated =
  /^(?:auth_\w+|ssl_verify_client|ssl_reject_handshake|geo|split_clients|fastcgi_\w+|uwsgi_\w+|grpc_\w+|sub_filter\w*|mirror\w*|stream|mail|js_\w+|dav_\w+|secure_link\w*|limit_except|ssi\w*|scgi_\w+|memcached_\w+|gunzip\w*|slice|satisfy|valid_referers|recursive_error_pages|disable_symlinks|add_trailer|mp4\w*|userid\w*)$/;

/** For a directive that exists: whether the simulated nginx follows it, or can do without it. */
export function isCovered(name: string): boolean {
  return Object.hasOwn(simulated, name) || (withoutEffect.test(name) && !notSimulated.test(name));
}

/** The lenient check of generation 1, which must not change. Throws an error, or returns the directives that are not simulated. */
export function checkDirectives(directives: readonly Directive[], block: Block = 'main'): readonly string[] {
  const warnings: string[] = [];
  for (const directive of directives) {
    const { name, at, values } = directive;
    if (block === 'types' || block === 'map') continue;
    const places = Object.hasOwn(simulated, name) ? simulated[name] : undefined;
    if (places === undefined) {
      if (block !== 'main' && onlyInMain.test(name)) throw new ConfigurationError(`"${name}" directive is not allowed here in ${at}`);
      if (notSimulated.test(name)) warnings.push(`the directive "${name}" in ${at}`);
      else if (!withoutEffect.test(name)) throw new ConfigurationError(`unknown directive "${name}" in ${at}`);
      continue;
    }
    if (!places.includes(block)) throw new ConfigurationError(`"${name}" directive is not allowed here in ${at}`);
    if (values.length === 0 && directive.block === undefined && name !== 'stub_status' && name !== 'break') {
      throw new ConfigurationError(`invalid number of arguments in "${name}" directive in ${at}`);
    }
    if (directive.block !== undefined) warnings.push(...checkDirectives(directive.block, name as Block));
  }
  return warnings;
}
