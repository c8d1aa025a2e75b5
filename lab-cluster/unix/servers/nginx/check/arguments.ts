// Checks the arguments of one directive, with nginx's messages. Simplified: regular expressions only for their
// brackets, and no ciphers.
import { parseCidr, parseIp } from '../../../../base/text/ip.ts';
import type { Bytes } from '../../../program.ts';
import { type Directive, reject } from '../configuration.ts';
import { locationPattern } from '../scope.ts';
import type { Form } from './directive-table.ts';

/** Returns the message, if there is a mistake. */
type Check = (values: readonly Bytes[], directive: Directive) => Bytes | false | undefined;

const TIME = /^(?=.)(?:\d+(?:ms|[yMwdhms]) *)*\d*$/;
const NUMBER = /^\d+$/;
const SIZE = /^\d+[km]?$/i;
const PATTERNS: Readonly<Record<string, RegExp>> = {
  time: TIME,
  number: NUMBER,
  size: SIZE,
  buffers: SIZE,
  offset: /^\d+[kmg]?$/i,
};
const OF_LISTEN =
  /^(?:default(?:_server)?|ssl|http2|spdy|quic|proxy_protocol|deferred|bind|reuseport|multipath|(?:fastopen|backlog|rcvbuf|sndbuf|accept_filter|ipv6only|so_keepalive)=.+)$/;
const OF_SERVER =
  /^(?:backup|down|drain|resolve|(?:weight|max_conns|max_fails)=\d+|(?:fail_timeout|service|route)=.+)$/;

const address: Check = ([value = '']) =>
  !/^(?:all|unix:)$/.test(value) && !(parseIp(value) ?? parseCidr(value)) && `invalid parameter "${value}"`;

const CHECKS: Readonly<Record<string, Check>> = {
  add_header: (values) => invalid('parameter', values.slice(2), /^always$/),
  allow: address,
  deny: address,
  error_log: ([, ...levels]) => invalid('log level', levels, /^(?:debug\w*|info|notice|warn|error|crit|alert|emerg)$/),
  error_page: (values) => invalid('value', values.slice(0, -1), /^(?:\d+|=\d*)$/),
  expires: ([first = '', value = first]) =>
    (value !== first && first !== 'modified'
      ? true
      : !/^(?:off|max|epoch)$|\$/.test(value) && !TIME.test(value.replace(/^[-+@]/, ''))) &&
    '"expires" directive invalid value',
  gzip_comp_level: ([level]) => (Number(level) < 1 || Number(level) > 9) && 'value must be between 1 and 9',
  if: conditionMistake,
  limit_conn_zone: ([, ...rest]) => invalid('parameter', rest, /^zone=/),
  limit_rate: ([rate = '']) => !rate.includes('$') && !SIZE.test(rate) && '"limit_rate" directive invalid value',
  limit_req: (values) => invalid('parameter', values, /^(?:nodelay$|zone=|burst=|delay=)/),
  listen: ([value = '', ...rest]) =>
    /^(?!unix:)[^:]*\$/.test(value)
      ? `host not found in "${value}" of the "listen" directive`
      : hasWrongPort(value)
        ? `invalid port in "${value}" of the "listen" directive`
        : invalid('parameter', rest, OF_LISTEN),
  location(values, directive) {
    const { modifier, pattern } = locationPattern(directive);
    return (
      invalid('location modifier', values.slice(0, -1), /^(?:=|\^~|~\*?)$/) ||
      (modifier.startsWith('~') && patternMistake(pattern))
    );
  },
  proxy_cache_path: ([, ...rest]) => invalid('parameter', rest, /=/),
  proxy_cache_valid: (values) => invalid('time value', values.slice(-1), TIME),
  proxy_pass([url = '']) {
    if (url.includes('$')) return false;
    const rest = /^https?:\/\/(.*)/is.exec(url)?.[1];
    if (rest === undefined) return 'invalid URL prefix';
    if (/^(?:$|[:/])/.test(rest)) return `no host in upstream "${rest}"`;
    return hasWrongPort(rest.replace(/[/?].*/s, '')) && `invalid port in upstream "${rest}"`;
  },
  proxy_redirect: (values) => values.length === 1 && invalid('parameter', values, /^(?:off|default)$/),
  return: ([code = '', text]) =>
    invalid('return code', [code], text === undefined ? /^(?:\d{1,3}$|https?:\/\/|\$scheme)/ : /^\d{1,3}$/),
  rewrite: ([pattern = '', , ...flag]) =>
    patternMistake(pattern) || invalid('parameter', flag, /^(?:last|break|redirect|permanent)$/),
  server: ([value = '', ...rest]) =>
    invalid('parameter', rest, OF_SERVER) ||
    (/^(?!unix:).*\//.test(value)
      ? `invalid host in upstream "${value}"`
      : hasWrongPort(value) && `invalid port in upstream "${value}"`),
  set: ([name = '']) => invalid('variable name', [name], /^\$./),
  ssl_session_cache: (values) =>
    invalid('session cache', values, /^(?:off|none|builtin(?::\d+)?|shared:.+:\d+[kKmM]?)$/),
  try_files: (values) => invalid('code', values.slice(-1), /^(?!=)|^=\d{1,3}$/),
  worker_connections: (values) => invalid('number', values, NUMBER),
  worker_processes: ([count = '']) =>
    count !== 'auto' && !NUMBER.test(count) && '"worker_processes" directive invalid value',
};

export function checkArguments(directive: Directive, { type }: Form): void {
  const message = typeMistake(directive, type) || CHECKS[directive.name]?.(directive.values, directive);
  if (message) reject(directive, message);
}

function typeMistake({ name, values }: Directive, type: string): Bytes | false {
  if (type === 'flag')
    return (
      !/^(?:on|off)$/i.test(values[0] ?? '') &&
      `invalid value "${values[0]}" in "${name}" directive, it must be "on" or "off"`
    );
  if (type.includes('|')) return invalid('value', values, new RegExp(`^(?:${type.replaceAll('.', '\\.')})$`, 'i'));
  return (
    values.some((value) => PATTERNS[type]?.test(value) === false) &&
    `"${name}" directive invalid ${type === 'number' ? type : 'value'}`
  );
}

function invalid(what: string, values: readonly Bytes[], valid: RegExp): Bytes | false {
  const wrong = values.find((value) => !valid.test(value));
  return wrong !== undefined && `invalid ${what} "${wrong}"`;
}

function hasWrongPort(hostAndPort: Bytes): boolean {
  const port = /^(?!unix:)(?:\[.*\]|[^:[]*):(.*)/.exec(hostAndPort)?.[1];
  return port !== undefined && (!NUMBER.test(port) || Number(port) < 1 || Number(port) > 65_535);
}

function conditionMistake(values: readonly Bytes[]): Bytes | false {
  const unclosed = invalid('condition', values.slice(0, 1), /^\(/) || invalid('condition', values.slice(-1), /\)$/);
  if (unclosed) return unclosed;
  const words = values.slice(values[0] === '(' ? 1 : 0, values.at(-1) === ')' ? -1 : undefined);
  const first = (words[0] ?? '').replace(/^\(|\)$/g, '');
  const fits = first.startsWith('$')
    ? words.length === 1 || words.length === 3
    : /^!?-[fdex]$/.test(first) && words.length === 2;
  if (!fits) return `invalid condition "${first}"`;
  return words.length === 3 && !/^!?(?:=|~\*?)$/.test(words[1] ?? '') && `unexpected "${words[1]}" in condition`;
}

function patternMistake(pattern: Bytes): Bytes | false {
  const signs = pattern.replace(/\\Q.*?(?:\\E|$)|\\+.|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\])*\]/gs, '');
  const isOpen = !pattern.includes('\\\\') && signs.split('(').length > signs.split(')').length;
  if (pattern.startsWith('*'))
    return `pcre2_compile() failed: quantifier does not follow a repeatable item in "${pattern}" at "${pattern.slice(1)}"`;
  return isOpen && `pcre2_compile() failed: missing closing parenthesis in "${pattern}"`;
}
