// Simplified: these servers start without the options that they do not read. Their logs stay as the real ones, so the
// notes appear elsewhere.

/** The settings whose values the simulated Redis checks. */
const REDIS_SETTINGS: readonly string[] = [
  ...'port bind protected-mode requirepass dir dbfilename save appendonly replicaof slaveof masterauth primaryauth'.split(
    ' ',
  ),
  ...'appendfsync databases loglevel maxmemory maxmemory-policy tcp-keepalive tcp-backlog timeout'.split(' '),
];

const MYSQL = 'port server-id datadir';
const HTTPD = 'D DFOREGROUND';

/** The options that the simulated servers read, and flags without a value that would change nothing here. */
const PARSED_OPTIONS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'echo-basic': '',
    etcd: 'data-dir listen-client-urls listen-metrics-urls listen-peer-urls name',
    'go-stress': 'cpus mem-alloc-size mem-alloc-sleep mem-total logtostderr',
    'http-echo': 'listen status-code text',
    httpd: HTTPD,
    'httpd-foreground': HTTPD,
    'kube-webhook-certgen':
      'cert-name host key-name namespace patch-failure-policy patch-mutating patch-validating secret-name webhook-name',
    mariadbd: MYSQL,
    memcached: 'p port v vv',
    mongod: 'port dbpath bind_ip bind_ip_all',
    mysqld: MYSQL,
    'nginx-ingress-controller': `configmap controller-class enable-annotation-validation ingress-class publish-service
publish-status-address validating-webhook watch-ingress-without-class`,
    podinfo: 'grpc-port grpc-service-name port port-metrics ui-message',
    postgres: 'p D',
    'rabbitmq-server': '',
    'redis-server': REDIS_SETTINGS.join(' '),
    whoami: 'name port',
    wordpress: HTTPD,
  }),
);

/**
 * No server reads these, so only the values from the usual manifests of podinfo and ingress-nginx are known to work.
 */
const USUAL_VALUES = [
  /^--(?:enable-metrics|random-delay|random-error)=false$/,
  /^--level=(?:debug|info|warn|error)$/,
  /^--election-id=[a-z][a-z\d-]*$/,
  /^--validating-webhook-(?:certificate=\/usr\/local\/certificates\/cert|key=\/usr\/local\/certificates\/key)$/,
];

const PRINTS_VERSION =
  /^(?:(?:etcd|mongod|postgres|redis-server) --version|mongod -version|(?:httpd|redis-server) -v|(?:httpd|postgres) -V)$/;

export function skipsOptions(server: string): boolean {
  return PARSED_OPTIONS.has(server);
}

/** Only the names, because a value may be a password. */
export function optionNames(words: readonly string[]): readonly string[] {
  return words.flatMap((word) => /^--?[A-Za-z][\w.-]*/.exec(word)?.[0] ?? []);
}

export function skippedOptions(server: string, words: readonly string[]): readonly string[] {
  if (PRINTS_VERSION.test([server, ...words].join(' '))) return [];
  const parsed = PARSED_OPTIONS.get(server)?.split(/\s/);
  const unusual = words.filter((word) => !USUAL_VALUES.some((usual) => usual.test(word)));
  return optionNames(unusual).filter((name) => parsed?.includes(name.replace(/^-+/, '')) === false);
}
