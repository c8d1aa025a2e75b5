// nc of busybox and of OpenBSD: opens a connection, or waits for one, and connects it with its own input and output or
// with a program.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Connection, Protocol } from '../../network.ts';
import type { Bytes } from '../../program.ts';
import { withDeadline } from '../../sockets/deadline.ts';
import { keepSocket, openConnection } from '../../sockets/descriptors.ts';
import { isLoopback } from '../../sockets/loopback.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { parseCount } from '../../text/numbers.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { hasFullVersion } from './full-version.ts';
import { relay } from './relay.ts';

const SERVICES: Readonly<Record<number, Bytes>> = {
  22: 'ssh',
  53: 'domain',
  80: 'http',
  443: 'https',
  3306: 'mysql',
  5432: 'postgresql',
  6379: 'redis',
  8080: 'http-alt',
};

/** What the command line asks for. */
interface Call {
  readonly io: ToolIo;
  readonly options: Options;
  readonly protocol: Protocol;
  readonly program: readonly Bytes[] | undefined;
  readonly timeoutMs: number | undefined;
  readonly isOpenBsd: boolean;
}

/** Simplified: both versions have the options of both, and end their output with their input, as `-N` asks for. */
const run = textTool({
  options: {
    letters: 'lkp:w:i:vznus:4Ndq:t',
    ignored: 'di',
    // Everything after -e is the program with its arguments.
    prepare: (words) => {
      const at = words.indexOf('-e');
      return at < 0 ? words : words.slice(0, at);
    },
  },
  usage: '[-lkvznu] [-w SEC] [-p PORT] [-e PROG] HOST PORT',
  *run(io, options) {
    const { argv } = io.process;
    const call: Call = {
      io,
      options,
      protocol: options.has('u') ? 'udp' : 'tcp',
      program: argv.includes('-e', 1) ? argv.slice(argv.indexOf('-e', 1) + 1) : undefined,
      timeoutMs: parseCount(options.value('w')?.replace(/s$/, '') ?? '0') * 1000 || undefined,
      isOpenBsd: hasFullVersion(io.process, 'nc'),
    };
    // Simplified: -t answers no requests of telnet, because no simulated server sends any.
    if (options.has('t') && !call.isOpenBsd) throw new UsageFailure("invalid option -- 't'");
    return yield* options.has('l') ? listen(call) : connect(call);
  },
});

export const nc = defineTool({ names: ['nc', 'netcat'], folder: '/usr/bin', run });

function* connect(call: Call): Task<number> {
  const { io, options, isOpenBsd } = call;
  const [host, ports] = options.operands;
  if (host === undefined || ports === undefined) throw new UsageFailure('');
  const [first = 0, last = first] = ports.split('-').map((port) => portOf(port));
  const found = yield* resolveHost(io.process, host);
  if (!found.ok) {
    const why = found.why === 'unknown' ? 'Name or service not known' : 'Temporary failure in name resolution';
    throw new ToolFailure(isOpenBsd ? `getaddrinfo for host "${host}" port ${ports}: ${why}` : `bad address '${host}'`);
  }
  let exitCode = 1;
  for (let port = first; port <= last; port++) if (yield* connectPort(call, host, found.address, port)) exitCode = 0;
  return exitCode;
}

/** A UDP port counts as open unless it refuses: a client cannot tell that its datagrams get lost. */
function* connectPort(call: Call, host: Bytes, address: Bytes, port: number): Task<boolean> {
  const { io, options, protocol, timeoutMs, isOpenBsd } = call;
  const { process } = io;
  const where = !isOpenBsd ? `${host} (${address}:${port})` : host === address ? host : `${host} (${address})`;
  const opened = yield* withDeadline(process.system, timeoutMs, openConnection(process, address, port, protocol));
  const error = opened === undefined ? 'ETIMEDOUT' : opened.ok ? undefined : opened.error;
  if (error !== undefined && (protocol === 'tcp' || error === 'ECONNREFUSED')) {
    const failed = opened === undefined ? 'timed out: Operation now in progress' : `failed: ${errorText(error)}`;
    const message = isOpenBsd
      ? `connect to ${where} port ${port} (${protocol}) ${failed}`
      : `${where}: ${errorText(error)}`;
    if (options.has('v') || (!isOpenBsd && !options.has('z'))) yield* process.complain(`nc: ${message}\n`);
    return false;
  }
  const succeeded = isOpenBsd
    ? `Connection to ${where} ${port} port [${protocol}/${SERVICES[port] ?? '*'}] succeeded!`
    : `${where} open`;
  if (options.has('v')) yield* process.complain(`${succeeded}\n`);
  if (opened?.ok === true) {
    if (!options.has('z')) yield* talk(call, opened.value.connection, timeoutMs);
    opened.value.close();
  } else if (!options.has('z')) yield* timeoutMs === undefined ? process.pause() : process.sleep(timeoutMs);
  return true;
}

/** Simplified: with UDP, it serves one sender after the other. */
function* listen(call: Call): Task<number> {
  const { io, options, protocol, timeoutMs, isOpenBsd } = call;
  const { process } = io;
  const { network } = process.system;
  const port = portOf(options.value('p') ?? options.operands.at(-1) ?? '0');
  const listening = protocol === 'udp' ? network.listenUdp(port) : network.listen(port);
  if (!listening.ok) throw new ToolFailure(`${isOpenBsd ? '' : 'bind: '}${errorText(listening.error)}`);
  if (isLoopback(options.value('s') ?? options.operands[0])) listening.value.loopbackPorts = [port];
  const number = keepSocket(process, listening.value);
  const continues = options.has('k') || protocol === 'udp';
  if (options.has('v'))
    yield* process.complain(isOpenBsd ? `Listening on 0.0.0.0 ${port}\n` : `listening on [::]:${port} ...\n`);
  let isLate = false;
  const giveUp = (): void => {
    isLate = true;
    listening.value.interrupt();
  };
  const timer = isOpenBsd || timeoutMs === undefined ? undefined : process.system.after(timeoutMs, giveUp);
  for (;;) {
    const connection = yield* listening.value.accept();
    if (connection === undefined && isLate) throw new ToolFailure('timeout');
    if (connection === undefined) continue;
    timer?.cancel();
    const connectionNumber = keepSocket(process, connection);
    if (!continues) process.descriptors.delete(number);
    const { local, remote } = connection;
    const received = isOpenBsd
      ? `Connection received on ${remote.replace(':', ' ')}`
      : `connect to ${local} from ${remote}`;
    if (options.has('v')) yield* process.complain(`${received}\n`);
    yield* talk(call, connection, undefined);
    process.descriptors.delete(connectionNumber);
    if (!continues) return 0;
  }
}

function* talk({ io, program, protocol }: Call, connection: Connection, idleMs: number | undefined): Task<void> {
  if (program === undefined) return yield* relay(io.process, connection, { idleMs, keepsOutput: protocol === 'udp' });
  const descriptors = new Map([0, 1, 2].map((number) => [number, connection]));
  const started = io.process.start(program, { descriptors });
  if (!started.ok) throw new ToolFailure(`can't execute '${program[0]}': ${errorText(started.error)}`);
  yield* started.value.wait();
}

function portOf(text: Bytes): number {
  if (!/^\d+$/.test(text) || Number(text) > 65_535) throw new ToolFailure(`bad port '${text}'`);
  return Number(text);
}
