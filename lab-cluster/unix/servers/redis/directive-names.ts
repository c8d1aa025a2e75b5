// Knows which names a release of Redis or Valkey has for its directives: those of Redis up to 8.8, and of Valkey up to
// 9.1.
// Simplified: every release accepts the names of all the others.
import { distance } from '../../../base/text/commands/suggestions.ts';
import type { Bytes } from '../../program.ts';

const LISTED = `
acl-pubsub-default aclfile acllog-max-len active-defrag-cycle-max active-defrag-cycle-min active-defrag-cycle-us
active-defrag-ignore-bytes active-defrag-max-scan-fields active-defrag-threshold-lower active-defrag-threshold-upper
active-expire-effort activedefrag activerehashing always-show-logo aof-disable-auto-gc aof-integrity-check
aof-load-corrupt-tail-max-size aof-load-truncated aof-offload-write-timeout aof-replication-offset aof-rewrite-cpulist
aof-rewrite-incremental-fsync aof-timestamp-enabled aof-use-rdb-preamble aof_rewrite_cpulist appenddirname
appendfilename appendfsync appendonly array-slice-size array-sparse-kmax array-sparse-kmin auto-aof-rewrite-min-size
auto-aof-rewrite-percentage auto-failover-on-shutdown availability-zone bgsave-cpulist bgsave-default-method
bgsave_cpulist bind bind-source-addr bio-aof-offload-enabled bio-cpulist bio_cpulist busy-reply-threshold
cache-flush-delay cache-max-memory client-default-resp client-output-buffer-limit client-query-buffer-limit
cluster-allow-pubsubshard-when-down cluster-allow-reads-when-down cluster-allow-replica-migration
cluster-announce-bus-port cluster-announce-client-ipv4 cluster-announce-client-ipv6 cluster-announce-client-port
cluster-announce-client-tls-port cluster-announce-hostname cluster-announce-human-nodename cluster-announce-ip
cluster-announce-port cluster-announce-tls-port cluster-blacklist-ttl cluster-compatibility-sample-ratio
cluster-config-file cluster-config-save-behavior cluster-databases cluster-enabled cluster-link-sendbuf-limit
cluster-manual-failover-timeout cluster-message-gossip-perc cluster-migration-barrier cluster-node-timeout
cluster-ping-interval cluster-port cluster-preferred-endpoint-type cluster-replica-no-failover cluster-replica-priority
cluster-replica-validity-factor cluster-require-full-coverage cluster-slave-no-failover cluster-slave-validity-factor
cluster-slot-migration-handoff-max-lag-bytes cluster-slot-migration-log-max-len
cluster-slot-migration-max-archived-tasks cluster-slot-migration-sync-buffer-drain-timeout
cluster-slot-migration-write-pause-timeout cluster-slot-stats-enabled commandlog-execution-slower-than
commandlog-large-reply-max-len commandlog-large-request-max-len commandlog-reply-larger-than
commandlog-request-larger-than commandlog-slow-execution-max-len crash-log-enabled crash-memcheck-enabled daemonize
databases dbfilename debug-context dir disable-thp diskstore-enabled diskstore-path dual-channel-replication-enabled
dynamic-hz enable-debug-assert enable-debug-command enable-module-command enable-protected-configs enable-script-debug
events-per-io-thread extended-redis-compatibility forkless-infrastructure-enabled forkless-policy glueoutputbuf
gopher-enabled hash-max-listpack-entries hash-max-listpack-value hash-max-ziplist-entries hash-max-ziplist-value
hash-max-zipmap-entries hash-max-zipmap-value hash-seed hide-user-data-from-log hll-sparse-max-bytes hll-use-loglogbeta
hotkeys-sampling-percentage hotkeys-top-k hotkeys-window-seconds hz ignore-warnings import-mode include io-threads
io-threads-always-active io-threads-do-reads jemalloc-bg-thread key-load-delay key-memory-histograms
latency-monitor-threshold latency-tracking latency-tracking-info-percentiles lazyexpire-nested-arbitrary-keys
lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del lazyfree-lazy-user-del lazyfree-lazy-user-flush
lfu-decay-time lfu-log-factor list-compress-depth list-max-listpack-size list-max-ziplist-entries list-max-ziplist-size
list-max-ziplist-value loading-process-events-interval-bytes loadmodule locale-collate log-format log-timestamp-format
logfile loglevel lookahead lua-enable-deprecated-api lua-enable-insecure-api lua-replicate-commands lua-time-limit
masterauth masteruser max-bulk-len max-new-connections-per-cycle max-new-tls-connections-per-cycle max-querybuf-len
maxclients maxclients-reserved maxmemory maxmemory-clients maxmemory-eviction-tenacity maxmemory-policy
maxmemory-samples maxmemory-scripts min-io-threads-avoid-copy-reply min-replicas-max-lag min-replicas-to-write
min-slaves-max-lag min-slaves-to-write min-string-size-avoid-copy-reply min-string-size-avoid-copy-reply-threaded mptcp
no-appendfsync-on-rewrite notify-keyspace-events oom-score-adj oom-score-adj-values pidfile port prefetch-batch-max-size
primaryauth primaryuser priority-preemptive-poll-interval-us priority-subnets proc-title-template
propagation-error-behavior protected-mode proto-max-bulk-len proto-max-querybuf-len rdb-del-sync-files
rdb-key-save-delay rdb-save-incremental-fsync rdb-version-check rdbchecksum rdbcompression rdma-bind
rdma-completion-vector rdma-port rdma-rx-size rename-command repl-backlog-size repl-backlog-ttl repl-compression
repl-disable-tcp-nodelay repl-diskless-load repl-diskless-sync repl-diskless-sync-delay repl-diskless-sync-max-replicas
repl-mptcp repl-ping-replica-period repl-ping-slave-period repl-rdb-channel repl-throttling-enabled repl-timeout
replica-announce-ip replica-announce-port replica-announced replica-full-sync-buffer-limit
replica-ignore-disk-write-errors replica-ignore-maxmemory replica-lazy-flush replica-priority replica-read-only
replica-serve-stale-data replicaof req-res-logfile requirepass sanitize-dump-payload save script-time-limit sentinel
server-cpulist server_cpulist set-max-intset-entries set-max-listpack-entries set-max-listpack-value set-proc-title
shutdown-on-sigint shutdown-on-sigterm shutdown-timeout slave-announce-ip slave-announce-port slave-ignore-maxmemory
slave-lazy-flush slave-priority slave-read-only slave-serve-stale-data slave-tcp-nodelay-off slaveof
slot-migration-max-failover-repl-bytes slowlog-entry-max-argc slowlog-entry-max-string-len slowlog-log-slower-than
slowlog-max-len socket-mark-id stop-writes-on-bgsave-error stream-idmp-duration stream-idmp-maxsize
stream-node-max-bytes stream-node-max-entries supervised syslog-enabled syslog-facility syslog-ident tcp-backlog
tcp-keepalive timeout tls-alt-cert-file tls-alt-key-file tls-alt-key-file-pass tls-auth-clients tls-auth-clients-user
tls-auto-reload-interval tls-ca-cert-dir tls-ca-cert-file tls-cert-file tls-ciphers tls-ciphersuites
tls-client-cert-file tls-client-key-file tls-client-key-file-pass tls-cluster tls-dh-params-file tls-groups tls-key-file
tls-key-file-pass tls-port tls-prefer-server-ciphers tls-protocols tls-replication tls-session-cache-size
tls-session-cache-timeout tls-session-caching tracking-table-max-fill tracking-table-max-keys unixsocket unixsocketgroup
unixsocketperm use-exit-on-panic user vm-enabled vm-max-memory vm-max-threads vm-page-size vm-pages vm-swap-file
vset-force-single-threaded-execution watchdog-period zset-max-listpack-entries zset-max-listpack-value
zset-max-ziplist-entries zset-max-ziplist-value
`;
const NAMES: readonly string[] = LISTED.trim().split(/\s+/);

/** These options run the program for another purpose. */
const MODES: readonly string[] = ['check-system', 'help', 'test-memory', 'version'];
/** A module's name comes before a dot. The modules in the image of Redis 8 have a prefix instead. */
const OF_MODULE = /^(?:[\w-]+\.|(?:bf|cf|json|search|ts|vset)-)/;
const LISTED_RELEASES = /^(?:[1-7]|8\.[0-8])\./;
const MAX_TYPOS = 2;

/** Whether no server has this name. A release that is newer than the list, or unknown, may have names of its own. */
export function isUnknownName(name: Bytes, version: Bytes | undefined): boolean {
  if (NAMES.includes(name) || MODES.includes(name) || OF_MODULE.test(name)) return false;
  if (!/^[\w-]+$/.test(name) || LISTED_RELEASES.test(version ?? '')) return true;
  return NAMES.some((known) => distance(known, name) <= MAX_TYPOS);
}
