// The annotations of ingress-nginx: which values it accepts, and which of them the simulated controller follows.
// Models internal/ingress/annotations of ingress-nginx 1.15.
import { parseCidr, parseIp } from '../../../../base/text/ip.ts';

export const PREFIX = 'nginx.ingress.kubernetes.io/';

export type Annotations = Readonly<Record<string, string>> | undefined;

interface Format {
  readonly accepts: (value: string) => boolean;
  /** Follows "must be". */
  readonly expected: string;
}

export interface AnnotationRule extends Format {
  readonly isSimulated: boolean;
  /**
   * After an invalid value, the controller `ignores` the annotation, `rejects` the Ingress, or `denies` all its
   * requests with 503.
   */
  readonly onInvalid: 'ignores' | 'rejects' | 'denies';
}

const matching = (pattern: RegExp, expected: string): Format => ({ accepts: (value) => pattern.test(value), expected });
const withoutSpaces = ({ accepts, expected }: Format): Format => ({
  accepts: (value) => accepts(value.replaceAll(' ', '')),
  expected,
});

const TRUE = /^(?:1|t|T|true|TRUE|True)$/;
const ANY = matching(/^/, 'a text');
const FLAG = matching(/^(?:[01tTfF]|true|TRUE|True|false|FALSE|False)$/, '"true" or "false"');
const NUMBER = matching(/^[-+]?\d+$/, 'a whole number without a unit');
const SIZE = withoutSpaces(matching(/^\d+[bkmg]?$/i, 'a size such as 512k, 8m or 1g'));
const PATH = matching(/^[-.\w~/:$]*$/, 'a path of letters, digits, - . _ ~ / : and groups such as $1');
const ADDRESS = matching(/^[-.\w~/:,?&=]*$/, 'a URL without variables, spaces, # and %');
const NAME = withoutSpaces(matching(/^[-.\w~/:]*$/, 'a name of letters, digits and - . _ ~ / :'));
const HEADERS = matching(/^[-\w, ]*$/, 'names of headers, with commas between them');
const SERVER = matching(/^\s*[-.\w~/:^$[\](){}*+?|&=\\]*\s*$/, 'the name of a host');
const RANGES: Format = {
  accepts: (value) => itemsOf(value).every((item) => (parseCidr(item) ?? parseIp(item)) !== undefined),
  expected: 'addresses or ranges such as 10.0.0.0/8, with commas between them',
};
const ORIGINS: Format = {
  accepts: (value) =>
    value.trim() === '*' ||
    itemsOf(value).every((item) => /^(?:[a-z]+:\/\/)?(?:\*\.)?[-.A-Za-z\d]*(?::\d+)?$/.test(item)),
  expected: '* or origins such as https://example.com, without a path',
};

type Group = readonly [names: string, format: Format, onInvalid?: AnnotationRule['onInvalid']];

const SIMULATED: readonly Group[] = [
  ['rewrite-target app-root', PATH],
  ['x-forwarded-prefix', withoutSpaces(PATH), 'rejects'],
  ['use-regex ssl-redirect force-ssl-redirect canary enable-cors cors-allow-credentials session-cookie-secure', FLAG],
  [
    'backend-protocol',
    matching(/^\s*(?:auto_http|https?|grpcs?|fcgi)\s*$/i, 'HTTP, HTTPS, AUTO_HTTP, GRPC, GRPCS or FCGI'),
  ],
  ['auth-type', matching(/basic|digest/, 'basic or digest'), 'rejects'],
  ['auth-secret', NAME, 'denies'],
  ['auth-secret-type', matching(/auth-file|auth-map/, 'auth-file or auth-map'), 'rejects'],
  ['auth-realm', matching(/^[-.\w~/: ]*$/, 'a text of letters, digits, spaces and - . _ ~ / :'), 'rejects'],
  ['satisfy', matching(/^\s*(?:any|all)\s*$/, 'any or all')],
  ['allowlist-source-range whitelist-source-range denylist-source-range', RANGES, 'denies'],
  ['proxy-body-size', SIZE],
  ['proxy-connect-timeout proxy-read-timeout canary-weight canary-weight-total cors-max-age', NUMBER],
  ['permanent-redirect temporal-redirect', ADDRESS, 'rejects'],
  ['permanent-redirect-code temporal-redirect-code', NUMBER],
  ['upstream-vhost', SERVER, 'rejects'],
  [
    'server-alias',
    { accepts: (value) => itemsOf(value).every(SERVER.accepts), expected: 'hosts, with commas between them' },
    'rejects',
  ],
  ['canary-by-header canary-by-header-value canary-by-cookie session-cookie-name', NAME],
  ['affinity', matching(/^\s*cookie\s*$/, 'cookie')],
  ['session-cookie-path', withoutSpaces(ADDRESS)],
  ['session-cookie-max-age', matching(/^\d+$/, 'a number of seconds')],
  ['cors-allow-origin', ORIGINS],
  ['cors-allow-headers', HEADERS],
  ['cors-allow-methods', matching(/^[A-Za-z, ]+$/, 'methods, with commas between them')],
  ['cors-expose-headers', matching(/^[-\w*, ]+$/, 'names of headers, with commas between them')],
];

const NOT_SIMULATED: readonly Group[] = [
  ['configuration-snippet server-snippet stream-snippet auth-snippet modsecurity-snippet', ANY],
  ['auth-url', matching(/^[-.\w~/:, ?&=$]*$/, 'a URL without braces, # and %'), 'rejects'],
  ['limit-rps limit-rpm limit-connections', NUMBER, 'rejects'],
  ['limit-allowlist limit-whitelist', RANGES, 'rejects'],
  ['from-to-www-redirect relative-redirects ssl-passthrough', FLAG, 'rejects'],
  ['client-body-buffer-size', SIZE, 'rejects'],
  [
    'custom-http-errors',
    withoutSpaces(matching(/^(?:[45]\d\d,?)*$/, 'codes from 400 to 599, with commas between them')),
    'rejects',
  ],
  [
    'load-balance',
    matching(/^\s*(?:round_robin|ewma|chash|chashsubset|sticky_balanced|sticky_persistent)\s*$/, 'round_robin or ewma'),
    'rejects',
  ],
  ['proxy-buffer-size proxy-busy-buffers-size proxy-max-temp-file-size', SIZE],
  ['proxy-send-timeout proxy-buffers-number proxy-next-upstream-timeout proxy-next-upstream-tries', NUMBER],
  ['proxy-buffering proxy-request-buffering', matching(/^\s*(?:on|off)\s*$/, '"on" or "off"')],
  // Simplified: the values of these are not checked.
  [
    `affinity-canary-behavior affinity-mode auth-always-set-cookie auth-cache-duration auth-cache-key auth-keepalive
    auth-keepalive-requests auth-keepalive-share-vars auth-keepalive-timeout auth-method auth-proxy-set-headers auth-request-redirect
    auth-response-headers auth-signin auth-signin-redirect-param auth-tls-error-page auth-tls-match-cn
    auth-tls-pass-certificate-to-upstream auth-tls-secret auth-tls-verify-client auth-tls-verify-depth canary-by-header-pattern
    connection-proxy-header custom-headers default-backend disable-proxy-intercept-errors enable-access-log enable-global-auth
    enable-modsecurity enable-opentelemetry enable-owasp-core-rules enable-rewrite-log fastcgi-index fastcgi-params-configmap
    http2-push-preload limit-burst-multiplier limit-rate limit-rate-after mirror-host mirror-request-body mirror-target
    modsecurity-transaction-id opentelemetry-operation-name opentelemetry-trust-incoming-span preserve-trailing-slash
    proxy-cookie-domain proxy-cookie-path proxy-http-version proxy-next-upstream proxy-redirect-from proxy-redirect-to
    proxy-ssl-ciphers proxy-ssl-name proxy-ssl-protocols proxy-ssl-secret proxy-ssl-server-name proxy-ssl-verify proxy-ssl-verify-depth
    service-upstream session-cookie-change-on-failure session-cookie-conditional-samesite-none session-cookie-domain
    session-cookie-expires session-cookie-samesite ssl-ciphers ssl-prefer-server-ciphers upstream-hash-by upstream-hash-by-subset
    upstream-hash-by-subset-size use-port-in-redirects`,
    ANY,
  ],
];

/** By name without the prefix. */
export const annotationRules: ReadonlyMap<string, AnnotationRule> = new Map(
  [SIMULATED, NOT_SIMULATED].flatMap((groups) =>
    groups.flatMap(([names, format, onInvalid = 'ignores']) =>
      names.split(/\s+/).map((name) => [name, { ...format, onInvalid, isSimulated: groups === SIMULATED }] as const),
    ),
  ),
);

/**
 * The value that the simulated controller follows. Undefined: it is absent, empty or invalid, or the annotation is not
 * simulated.
 */
export function annotationOf(annotations: Annotations, name: string): string | undefined {
  const value = annotations?.[PREFIX + name] ?? '';
  const rule = annotationRules.get(name);
  return value.trim() !== '' && rule?.isSimulated === true && rule.accepts(value) ? value.trim() : undefined;
}

export function flagOf(annotations: Annotations, name: string): boolean | undefined {
  const value = annotationOf(annotations, name);
  return value === undefined ? undefined : isTrue(value);
}

export function isTrue(value: string): boolean {
  return TRUE.test(value);
}

/** The annotations of ingress-nginx whose values it does not accept, by name without the prefix. */
export function invalidAnnotations(
  annotations: Annotations,
): readonly (readonly [name: string, rule: AnnotationRule])[] {
  return Object.entries(annotations ?? {}).flatMap(([key, value]) => {
    const name = key.slice(PREFIX.length);
    const rule = key.startsWith(PREFIX) ? annotationRules.get(name) : undefined;
    return rule === undefined || value === '' || rule.accepts(value) ? [] : [[name, rule] as const];
  });
}

/** Whether the simulated controller does what this value of an annotation asks for. */
export function isSimulated(name: string, value: string): boolean {
  if (name === 'backend-protocol') return !/grpc|fcgi/i.test(value);
  if (name === 'auth-type') return !value.includes('digest');
  return annotationRules.get(name)?.isSimulated === true;
}

/** The items of a list with commas. */
export function itemsOf(value: string): readonly string[] {
  return value.split(',').map((item) => item.trim());
}

/** What replaces the path of requests. A target that equals the path of the rule changes nothing. */
export function rewriteTargetOf(annotations: Annotations, rulePath: string): string | undefined {
  const target = annotationOf(annotations, 'rewrite-target');
  return target === rulePath ? undefined : target;
}
