// The directives of nginx 1.31: where each may stand, and which arguments it takes. It says nothing about their effect.

/** main, events, http, server, location, `if` in a server, `if` in a location, limit_except and upstream. */
export type Context = 'm' | 'e' | 'h' | 's' | 'l' | 'i' | 'j' | 'x' | 'u';

export interface Form {
  readonly name: string;
  readonly contexts: string;
  /** Each digit is an allowed number of arguments. `+` allows more, and `{` means that a block follows. */
  readonly counts: string;
  /** The type of its arguments, or their choices. `once` is any text. Without a type, the directive may be repeated. */
  readonly type: string;
  /** Minor and patch of the first release that has it. Simplified: only for some that came after 1.14. */
  readonly since: readonly number[];
}

/** Each row is `CONTEXTS COUNTS TYPE: NAME NAME@SINCE …`. */
const TABLE = `e 1 flag: accept_mutex multi_accept
e 1 number: epoll_events
e 1 once: use worker_connections
e 1 time: accept_mutex_delay
h 0{: server
h 1 number: map_hash_bucket_size map_hash_max_size server_names_hash_bucket_size server_names_hash_max_size variables_hash_bucket_size
 variables_hash_max_size
h 12{: geo
h 1{: upstream
h 2: limit_conn_zone
h 2+: log_format proxy_cache_path
h 2{: charset_map map split_clients
h 3: limit_req_zone
hs 1: ssl_certificate ssl_certificate_key ssl_session_ticket_key
hs 1 flag: http2@25.1 ignore_invalid_headers merge_slashes ssl_certificate_compression ssl_early_data@15.3 ssl_prefer_server_ciphers
 ssl_reject_handshake@19.4 ssl_session_tickets ssl_stapling ssl_stapling_verify underscores_in_headers
hs 1 number: max_headers@29.8 ssl_verify_depth
hs 1 off|on|optional|optional_no_ca: ssl_verify_client
hs 1 once: ssl_ciphers ssl_client_certificate ssl_crl ssl_dhparam ssl_ecdh_curve ssl_stapling_file ssl_stapling_responder
 ssl_trusted_certificate
hs 1 size: client_header_buffer_size connection_pool_size request_pool_size ssl_buffer_size
hs 1 time: client_header_timeout ssl_session_timeout
hs 1+: ssl_protocols
hs 12: ssl_session_cache
hs 2 buffers: large_client_header_buffers
hsl 0{: types
hsl 1: mirror proxy_hide_header proxy_pass_header set_real_ip_from
hsl 1 1.0|1.1: gzip_http_version
hsl 1 1.0|1.1|2: proxy_http_version
hsl 1 all|any: satisfy
hsl 1 flag: absolute_redirect aio_write autoindex autoindex_exact_size autoindex_localtime chunked_transfer_encoding
 client_body_in_single_buffer etag gunzip gzip_no_buffer gzip_vary limit_conn_dry_run@17.6 limit_req_dry_run@17.1 log_not_found
 log_subrequest mirror_request_body msie_padding msie_refresh open_file_cache_errors open_file_cache_events port_in_redirect
 proxy_buffering proxy_cache_background_update proxy_cache_convert_head proxy_cache_lock proxy_cache_revalidate proxy_force_ranges
 proxy_ignore_client_abort proxy_intercept_errors proxy_pass_request_body proxy_pass_request_headers proxy_pass_trailers@27.2
 proxy_request_buffering proxy_socket_keepalive@15.6 proxy_ssl_server_name proxy_ssl_session_reuse proxy_ssl_verify real_ip_recursive
 recursive_error_pages reset_timedout_connection server_name_in_redirect sub_filter_last_modified sub_filter_once tcp_nodelay tcp_nopush
hsl 1 html|json|jsonp|xml: autoindex_format
hsl 1 info|notice|warn|error: limit_conn_log_level limit_req_log_level
hsl 1 number: gzip_comp_level keepalive_requests limit_conn_status limit_req_status max_ranges open_file_cache_min_uses
 proxy_cache_min_uses proxy_headers_hash_bucket_size proxy_headers_hash_max_size proxy_next_upstream_tries proxy_ssl_verify_depth
 types_hash_bucket_size types_hash_max_size
hsl 1 offset: client_max_body_size directio_alignment proxy_cache_max_range_offset
hsl 1 off|exact|before: if_modified_since
hsl 1 off|on|always: gzip_static lingering_close
hsl 1 off|on|build: server_tokens
hsl 1 off|on|clean: client_body_in_file_only
hsl 1 once: add_after_body add_before_body aio auth_request default_type directio fastcgi_index proxy_cache proxy_cache_key
 proxy_limit_rate proxy_method proxy_set_body proxy_ssl_certificate proxy_ssl_certificate_key proxy_ssl_ciphers proxy_ssl_crl
 proxy_ssl_name proxy_ssl_trusted_certificate real_ip_header
hsl 1 size: client_body_buffer_size gzip_min_length postpone_gzipping postpone_output proxy_buffer_size proxy_busy_buffers_size
 proxy_max_temp_file_size proxy_send_lowat proxy_temp_file_write_size read_ahead send_lowat sendfile_max_chunk
 subrequest_output_buffer_size
hsl 1 time: auth_delay@17.10 client_body_timeout keepalive_min_timeout@27.4 keepalive_time@19.10 lingering_time lingering_timeout
 open_file_cache_valid proxy_cache_lock_age proxy_cache_lock_timeout proxy_connect_timeout proxy_next_upstream_timeout proxy_read_timeout
 proxy_send_timeout resolver_timeout send_timeout
hsl 1+: addition_types charset_types error_log gzip_disable gzip_types index proxy_cache_bypass proxy_cache_methods proxy_cache_valid
 proxy_ignore_headers proxy_no_cache sub_filter_types
hsl 1+ SSLv2|SSLv3|TLSv1|TLSv1.1|TLSv1.2|TLSv1.3: proxy_ssl_protocols
hsl 1+ error|timeout|invalid_header|non_idempotent|http_500|http_502|http_503|http_504|http_403|http_404|http_429|updating|off:
 proxy_cache_use_stale proxy_next_upstream
hsl 1+ off|expired|no-cache|no-store|private|no_last_modified|no_etag|auth|any: gzip_proxied
hsl 1+ once: resolver
hsl 12: proxy_cookie_domain proxy_cookie_path proxy_redirect
hsl 12 none|msie6|safari: keepalive_disable
hsl 12 once: disable_symlinks open_file_cache proxy_bind
hsl 12 time: keepalive_timeout
hsl 123: limit_req
hsl 1234: open_log_file_cache proxy_cookie_flags@19.3
hsl 1234 once: client_body_temp_path proxy_temp_path
hsl 2: auth_request_set limit_conn proxy_set_header sub_filter
hsl 2 buffers: gunzip_buffers gzip_buffers output_buffers proxy_buffers
hsl 23: fastcgi_param
hslij 1 flag: rewrite_log uninitialized_variable_warn
hslj 1 flag: gzip override_charset sendfile ssi
hslj 1 off|on|merge: add_header_inherit@29.3 add_trailer_inherit@29.3
hslj 1 once: charset limit_rate limit_rate_after post_action root source_charset
hslj 12 once: expires
hslj 2+: error_page
hslj 23: add_header add_trailer
hsljx 1+: access_log
hslx 1: allow deny
hslx 1 once: auth_basic auth_basic_user_file
l 0: empty_gif
l 0 once: internal
l 1 once: alias
l 1+{ once: limit_except
lj 1 once: fastcgi_pass grpc_pass uwsgi_pass
ljx 1 once: proxy_pass
m 0{: stream
m 0{ once: events http
m 1: env load_module
m 1 flag: daemon master_process pcre_jit ssl_object_cache_inheritable
m 1 number: worker_rlimit_nofile
m 1 offset: worker_rlimit_core
m 1 once: lock_file pid worker_priority worker_processes working_directory
m 1 time: timer_resolution worker_shutdown_timeout
m 1+: error_log
m 1+ once: worker_cpu_affinity
m 12 once: user
m 23: thread_pool
mehslijxu 1: include
s 1+: listen server_name
sl 01: stub_status
sl 1+: valid_referers
sl 1+{: if
sl 12{: location
sl 2+ once: try_files
slij 0: break
slij 12: return
slij 2: set
slij 23: rewrite
u 0: ip_hash least_conn
u 012: random@15.1
u 1 number: keepalive_requests
u 1 time: keepalive_time@19.10 keepalive_timeout resolver_timeout
u 1+: server
u 1+ once: resolver
u 12: hash zone
u 12 once: keepalive`;

/** The remaining directives of the official image. */
const UNCHECKED =
  `fastcgi uwsgi scgi grpc memcached tunnel quic http2 http3 ssi userid mp4 dav secure_link ssl_ocsp proxy_store
referer_hash ancient_browser modern_browser debug_connection debug_points ssl_engine ssl_ech_file client_body_early_read
create_full_put_path min_delete_depth proxy_socket_rcvbuf proxy_socket_sndbuf flv random_index slice sticky least_time
early_hints ssl_password_file ssl_certificate_cache proxy_ssl_certificate_cache proxy_ssl_password_file
worker_aio_requests ssl_conf_command proxy_ssl_conf_command gzip_window gzip_hash mail`.split(/\s/);
/** Popular modules that the official image has only after `load_module`. */
const LOADABLE = `js perl geoip geoip2 xslt image_filter otel acme brotli zstd more lua echo modsecurity opentracing
vhost_traffic_status`.split(/\s/);

let forms: readonly Form[] | undefined;

export function allForms(): readonly Form[] {
  return (forms ??= TABLE.split(/\n(?! )/).flatMap((row) => {
    const [head = '', names = ''] = row.split(/:\s+/);
    const [contexts = '', counts = '', type = ''] = head.split(' ');
    return names.split(/\s+/).map((word) => {
      const [name = '', ...since] = word.split(/[@.]/);
      return { name, contexts, counts, type, since: since.map(Number) };
    });
  }));
}

export function isOfUncheckedModule(name: string): boolean {
  return UNCHECKED.some((start) => `${name}_`.startsWith(`${start}_`));
}

export function isOfLoadableModule(name: string): boolean {
  return name.includes('_by_lua') || LOADABLE.some((start) => `${name}_`.startsWith(`${start}_`));
}
