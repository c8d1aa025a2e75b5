// The words that each plugin of CoreDNS accepts, after its name and between its braces. Models plugin/*/setup.go of
// 1.14.6.
// Simplified: selectors, patterns and the files of certificates are not checked, and older releases have the newest
// messages.
import { parseDurationMs } from '../../base/text/duration.ts';
import { parseIp } from '../../base/text/ip.ts';
import type { IsBefore, PluginBlock } from './corefile-types.ts';

/** CoreDNS puts the file and the line before a syntax error. */
export interface SetupError {
  readonly text: string;
  readonly isSyntax?: boolean;
}

type Check = (word: string) => SetupError | undefined;

interface Words {
  /** The least and the most words. Any number if absent. */
  readonly count?: readonly [number, number];
  /** For the first words, in order. */
  readonly first?: readonly Check[];
  readonly each?: Check;
  /** The first release of CoreDNS that has it. */
  readonly since?: string;
}

interface Plugin extends Words {
  /** If absent, the lines between the braces are not checked. */
  readonly properties?: Readonly<Record<string, Words>>;
}

const NONE: Words = { count: [0, 0] };
const SOME: Words = { count: [1, Number.POSITIVE_INFINITY] };
const RESPONSE_CODES =
  `NOERROR FORMERR SERVFAIL NXDOMAIN NOTIMP NOTIMPL REFUSED YXDOMAIN YXRRSET NXRRSET NOTAUTH NOTZONE DSOTYPENI BADSIG
  BADKEY BADTIME BADMODE BADNAME BADALG BADTRUNC BADCOOKIE`.split(/\s+/);

const one = (check?: Check): Words => ({ count: [1, 1], ...(check && { first: [check] }) });
const syntax = (text: string): SetupError => ({ text, isSyntax: true });
const plain = (text: string): SetupError => ({ text });

function oneOf(choices: string, error: (word: string) => SetupError): Check {
  return (word) => (choices.split(' ').includes(word) ? undefined : error(word));
}

/** `limit` returns the error for a number that is out of range. */
function integer(limit: (value: number) => SetupError | false = () => false): Check {
  return (word) =>
    /^[-+]?\d+$/.test(word)
      ? limit(Number(word)) || undefined
      : plain(`strconv.Atoi: parsing "${word}": invalid syntax`);
}

/** `limit` gets milliseconds. */
function duration(limit: (ms: number) => SetupError | false = () => false): Check {
  return (word) => {
    const ms = parseDurationMs(word);
    return typeof ms === 'string' ? plain(ms) : limit(ms) || undefined;
  };
}

function prefixed(check: Check, prefix: (word: string) => string): Check {
  return (word) => {
    const error = check(word);
    return error && plain(prefix(word) + error.text);
  };
}

const notNegative = (name: string) => (value: number) => value < 0 && plain(`${name} can't be negative: ${value}`);
const unsigned: Check = (word) =>
  /^\d+$/.test(word) ? undefined : plain(`strconv.ParseUint: parsing "${word}": invalid syntax`);
const hostAndPort: Check = (word) =>
  word.includes(':') ? undefined : plain(`address ${word}: missing port in address`);
const responseCode: Check = (word) =>
  RESPONSE_CODES.includes(word.toUpperCase()) ? undefined : plain(`${word} is not a valid rcode`);
const failoverCode: Check = (word) =>
  /^noerror$/i.test(word) ? plain('NoError cannot be used in failover') : responseCode(word);
const sourceAddress: Check = (word) =>
  parseIp(word) === undefined ? syntax(`invalid IP address: ${word}`) : undefined;
const cacheTtl = integer((ttl) => ttl <= 0 && plain(`cache TTL can not be zero or negative: ${ttl}`));
const cacheSize: Words = { ...SOME, first: [integer(), cacheTtl, integer(notNegative('cache min TTL'))] };
const apiLimit = (name: string): Words => ({
  ...one(integer((n) => n < 0 && syntax(`${name} must be >= 0`))),
  since: '1.14.0',
});

const KUBERNETES: Plugin = {
  properties: {
    apiserver_burst: apiLimit('apiserver_burst'),
    apiserver_max_inflight: apiLimit('apiserver_max_inflight'),
    apiserver_qps: { ...one(), since: '1.14.0' },
    endpoint: SOME,
    endpoint_pod_names: NONE,
    fallthrough: {},
    ignore: { first: [oneOf('empty_service', (word) => plain(`unable to parse ignore value: '${word}'`))] },
    kubeconfig: { count: [1, 2] },
    labels: SOME,
    multicluster: { since: '1.12.2' },
    namespace_labels: SOME,
    namespaces: SOME,
    noendpoints: NONE,
    pods: one(
      oneOf('disabled verified insecure', (word) =>
        plain(`wrong value for pods: ${word},  must be one of: disabled, verified, insecure`),
      ),
    ),
    startup_timeout: {
      ...SOME,
      first: [prefixed(duration(), (word) => `failed to parse startup_timeout: ${word}, `)],
      since: '1.12.3',
    },
    tls: { count: [3, 3] },
    ttl: {
      ...SOME,
      first: [integer((ttl) => (ttl < 0 || ttl > 3600) && syntax(`ttl must be in range [0, 3600]: ${ttl}`))],
    },
  },
};

const FORWARD: Plugin = {
  count: [2, Number.POSITIVE_INFINITY],
  properties: {
    doh_method: { ...one(oneOf('POST GET', () => plain('doh_method must be either POST or GET'))), since: '1.14.5' },
    except: SOME,
    expire: one(duration(notNegative('expire'))),
    failfast_all_unhealthy_upstreams: { ...NONE, since: '1.12.1' },
    failover: { ...SOME, each: failoverCode, since: '1.13.0' },
    force_tcp: NONE,
    health_check: { ...SOME, first: [duration(notNegative('health_check'))] },
    max_age: { ...one(duration(notNegative('max_age'))), since: '1.14.3' },
    max_concurrent: one(integer(notNegative('max_concurrent'))),
    max_connect_attempts: { ...one(unsigned), since: '1.13.2' },
    max_fails: one(unsigned),
    max_idle_conns: { ...one(integer(notNegative('max_idle_conns'))), since: '1.14.1' },
    next: { ...SOME, each: responseCode, since: '1.11.4' },
    next_on_nodata: { ...NONE, since: '1.14.4' },
    policy: one(oneOf('random round_robin sequential', (word) => syntax(`unknown policy '${word}'`))),
    prefer_udp: NONE,
    read_timeout: { ...one(duration((ms) => ms <= 0 && plain('read_timeout must be positive'))), since: '1.14.5' },
    resolver: { ...SOME, since: '1.14.4' },
    source_address: { ...one(sourceAddress), since: '1.14.6' },
    tls: { count: [0, 3] },
    tls_servername: one(),
  },
};

const CACHE: Plugin = {
  // A first word that is no number is a zone.
  first: [(word) => (/^[-+]?\d+$/.test(word) ? cacheTtl(word) : undefined)],
  properties: {
    denial: cacheSize,
    disable: {
      ...SOME,
      first: [oneOf('success denial', () => plain('cache type for disable must be "success" or "denial"'))],
    },
    keepttl: NONE,
    prefetch: {
      count: [1, 3],
      first: [integer((n) => n < 0 && plain(`prefetch amount should be positive: ${n}`)), duration()],
    },
    serve_stale: {
      count: [0, 3],
      first: [duration((ms) => ms < 0 && plain('invalid negative duration for serve_stale'))],
    },
    servfail: one(
      duration((ms) => ms > 300_000 && plain('caching SERVFAIL responses over 5 minutes is not permitted')),
    ),
    success: cacheSize,
  },
};

const PLUGINS: Readonly<Record<string, Plugin>> = {
  cache: CACHE,
  errors: {
    count: [0, 1],
    first: [oneOf('stdout', (word) => syntax(`invalid log file: ${word}`))],
    properties: { consolidate: { count: [2, 4], first: [duration()] }, stacktrace: NONE },
  },
  forward: FORWARD,
  health: {
    count: [0, 1],
    first: [hostAndPort],
    properties: {
      lameduck: one(prefixed(duration(), (word) => `unable to parse lameduck duration value: '${word}' : `)),
    },
  },
  kubernetes: KUBERNETES,
  loadbalance: { first: [oneOf('round_robin weighted', (word) => plain(`unknown policy: ${word}`))] },
  loop: NONE,
  ready: {
    count: [0, 1],
    first: [hostAndPort],
    properties: {
      monitor: {
        ...one(oneOf('until-ready continuously', (word) => syntax(`monitor type '${word}' not supported`))),
        since: '1.12.2',
      },
    },
  },
  reload: {
    count: [0, 2],
    first: [duration((ms) => ms < 2000 && plain('interval value must be greater or equal to 2s')), duration()],
  },
};

export function wordsError({ name, options, lines }: PluginBlock, isBefore: IsBefore): SetupError | undefined {
  const plugin = Object.hasOwn(PLUGINS, name) ? PLUGINS[name] : undefined;
  if (plugin === undefined) return undefined;
  const { properties } = plugin;
  const errorOfLine = ([property = '', ...words]: readonly string[]): SetupError | undefined => {
    if (properties === undefined) return undefined;
    const rule = Object.hasOwn(properties, property) ? properties[property] : undefined;
    const isKnown = rule !== undefined && (rule.since === undefined || !isBefore(rule.since));
    if (isKnown) return errorIn(property, words, rule);
    return name === 'cache' ? wrongCount(property) : syntax(`unknown property '${property}'`);
  };
  return errorIn(name, options, plugin) ?? lines.map(errorOfLine).find((error) => error !== undefined);
}

function errorIn(name: string, words: readonly string[], { count, first = [], each }: Words): SetupError | undefined {
  if (count !== undefined && (words.length < count[0] || words.length > count[1]))
    return wrongCount(words.at(-1) ?? name);
  return words.map((word, index) => (first[index] ?? each)?.(word)).find((error) => error !== undefined);
}

function wrongCount(lastWord: string): SetupError {
  return syntax(`Wrong argument count or unexpected line ending after '${lastWord}'`);
}
