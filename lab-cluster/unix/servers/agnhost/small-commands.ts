// The subcommands of agnhost that print a fact, try a connection or wait.
import { parseDurationMs } from '../../../base/text/duration.ts';
import type { Bytes, Process } from '../../program.ts';
import { withDeadline } from '../../sockets/deadline.ts';
import { openConnection } from '../../sockets/descriptors.ts';
import { resolveHost, resolverSettings } from '../../sockets/resolver.ts';
import { callUdp } from './call.ts';
import { defineSubcommand, fatal, log, type Subcommand } from './subcommand.ts';
import { recordLimit } from '../../unsimulated.ts';

export const entrypointTester = printing(({ argv }) => `[${argv.join(' ')}]`);
export const dnsSuffix = printing((process) => resolverSettings(process).search.join(','));
export const dnsServerList = printing((process) => resolverSettings(process).servers.join(','));
export const etcHosts = defineSubcommand({
  flags: {},
  *run(process) {
    const content = process.files.readFile('/etc/hosts');
    if (!content.ok) return yield* fatal(process, 'cannot read /etc/hosts');
    yield* process.print(`${content.value}\n`);
    return 0;
  },
});

function printing(lineOf: (process: Process) => Bytes): Subcommand {
  return {
    flags: {},
    *run(process) {
      return (yield* process.print(`${lineOf(process)}\n`)) === undefined ? 0 : 1;
    },
  };
}

/** `agnhost connect HOST:PORT` says in one word why a connection fails. */
export const connect = defineSubcommand({
  flags: { timeout: '0s', protocol: 'tcp' },
  *run(process, { timeout, protocol }, [target = '']) {
    const fail = function* (text: Bytes) {
      yield* process.complain(`${text}\n`);
      return 1;
    };
    const [host = '', port = ''] = target.split(':');
    const timeoutMs = parseDurationMs(timeout);
    if (typeof timeoutMs === 'string') return yield* fail(`UNKNOWN: ${timeoutMs}`);
    if (protocol !== 'tcp' && protocol !== 'udp')
      return yield* fail(recordLimit(process, `the protocol ${protocol}`, 'UNKNOWN: '));
    const found = yield* resolveHost(process, host);
    if (!found.ok) return yield* fail('DNS: lookup failed');
    if (protocol === 'udp') {
      const { ok, text } = yield* callUdp(process, found.address, Number(port), 'hostname\n');
      return ok ? 0 : yield* fail(text.endsWith('refused') ? 'REFUSED' : 'TIMEOUT');
    }
    const opened = yield* withDeadline(
      process.system,
      timeoutMs > 0 ? Math.ceil(timeoutMs) : undefined,
      openConnection(process, found.address, Number(port)),
    );
    if (opened?.ok === true) return 0;
    const words: Readonly<Record<string, string>> = { ECONNREFUSED: 'REFUSED', ETIMEDOUT: 'TIMEOUT' };
    return yield* fail(words[opened?.error ?? 'ETIMEDOUT'] ?? 'OTHER');
  },
});

export const pause = defineSubcommand({
  flags: {},
  *run(process) {
    let exitCode = 0;
    process.onSignal('INT', () => (exitCode = 1));
    process.onSignal('TERM', () => (exitCode = 2));
    yield* process.print('Paused\n');
    while (exitCode === 0) yield* process.pause();
    return exitCode;
  },
});

/** Prints numbered lines that look like requests, evenly spread over a time. */
export const logsGenerator = defineSubcommand({
  flags: { 'log-lines-total': 0, 'run-duration': '0s' },
  letters: { '-t': 'log-lines-total', '-d': 'run-duration' },
  *run(process, { 'log-lines-total': total, 'run-duration': duration }) {
    const { rng } = process.system;
    const ms = parseDurationMs(duration);
    if (typeof ms === 'string' || ms <= 0 || total <= 0)
      return yield* fatal(process, '--log-lines-total and --run-duration must be above 0');
    let isStopped = false;
    process.onSignal('TERM', () => (isStopped = true));
    for (let line = 0; line < total && !isStopped; line++) {
      const path = `/api/v1/namespaces/${['default', 'kube-system', 'ns'][rng.below(3)]}/pods/${rng.suffix(4)}`;
      yield* log(
        process,
        `${line} ${['GET', 'POST', 'PUT'][rng.below(3)]} ${path} ${200 + rng.below(400)}`,
        'logs_generator.go:76',
      );
      yield* process.sleep(ms / total);
    }
    return isStopped ? 2 : 0;
  },
});
