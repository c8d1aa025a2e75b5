// Finds variables that nothing defines. Most are misspelt, or belong to the environment, which nginx does not read.
import { ConfigurationError, type Directive } from '../configuration.ts';

/** Simplified: some families count with any ending. */
const BUILT_IN =
  /^(?:(?:arg|cookie|http|sent|ssl|tcpinfo|connections|fastcgi|realip|uid|date|limit|proxy_(?:protocol|internal)|upstream_(?:http|cookie|trailer|cache|bytes|response))_\w*|upstream_(?:addr|status|connect_time|header_time)|request(?:_(?:body|body_file|completion|filename|id|length|method|port|time|uri))?|server_(?:addr|name|port|protocol)|remote_(?:addr|port|user)|proxy_(?:add_x_forwarded_for|host|port)|connection(?:_requests|_time)?|content_(?:length|type)|document_(?:root|uri)|time_(?:iso8601|local)|(?:body_)?bytes_sent|(?:is_)?args|is_request_port|binary_remote_addr|host|hostname|http[s23]|\w+_browser|msec|msie|nginx_version|pid|pipe|query_string|realpath_root|scheme|status|uri|gzip_ratio|invalid_referer|secure_link\w*|slice_range)$/;
/** The directives that replace variables in all their arguments. */
const READS_ALL = /^(?:\w+_pass|return|root|alias|try_files|log_format|set|map|error_page|index|expires)$/;
/** The first argument of these is a name or a pattern. The entries of a map have the empty name. */
const READS_SECOND = /^(?:add_header|proxy_set_header|rewrite|)$/;

export function checkVariables(all: readonly Directive[]): void {
  const defined = new Set(all.flatMap(definedBy).map((name) => name.toLowerCase()));
  for (const { name, values } of all) {
    const read = READS_ALL.test(name)
      ? values
      : READS_SECOND.test(name)
        ? values.slice(1)
        : name === 'if'
          ? values.slice(0, 1)
          : [];
    const used = read
      .join(' ')
      .toLowerCase()
      .match(/(?<=\$\{?)[a-z_]\w*/g);
    const unknown = used?.find((each) => !defined.has(each) && !BUILT_IN.test(each));
    if (unknown !== undefined) throw new ConfigurationError(`unknown "${unknown}" variable`);
  }
}

function definedBy({ name, values }: Directive): readonly string[] {
  const own = /^(?:map|geo|split_clients)$/.test(name)
    ? values.slice(-1)
    : /(?:^|_)set$/.test(name)
      ? values.slice(0, 1)
      : [];
  return [
    ...own.map((value) => /\w+/.exec(value)?.[0] ?? ''),
    ...(values.join(' ').match(/(?<=\(\?P?[<'])\w+/g) ?? []),
  ];
}
