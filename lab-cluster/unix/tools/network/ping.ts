// ping of busybox and of iputils, and traceroute of busybox.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, Process } from '../../program.ts';
import { lookUpHost } from '../../sockets/resolver.ts';
import { parseCount, parseDecimal } from '../../text/numbers.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { hasFullVersion } from './full-version.ts';

const FULL_LIFE = 64;
const HEADER_BYTES = 8;
const IP_HEADER_BYTES = 20;

const run = textTool({
  options: { letters: '46c:s:i:At:I:W:w:qp:n', ignored: '6AIt' },
  usage: '[OPTIONS] HOST',
  *run(io, options) {
    const [host] = options.operands;
    if (host === undefined) throw new UsageFailure('');
    const { pingers } = io.process.system;
    const isAllowed = pingers === 'everyone' || (pingers === 'root' && io.process.uid === 0);
    if (!isAllowed) throw new ToolFailure('permission denied (are you root?)');
    const found = yield* lookUpHost(io.process, host);
    const isIputils = hasFullVersion(io.process, 'ping');
    if (!found.ok && !isIputils) throw new ToolFailure(`bad address '${host}'`);
    if (!found.ok) {
      const why = found.why === 'unknown' ? 'Name or service not known' : 'Temporary failure in name resolution';
      throw new ToolFailure(`${host}: ${why}`, 2);
    }
    const sizeBytes = parseCount(options.value('s') ?? '56');
    const seconds = (letter: string, unset: number): number => {
      const value = options.value(letter);
      return value === undefined ? unset : letter === 'i' || isIputils ? parseDecimal(value) : parseCount(value);
    };
    const limits = {
      count: seconds('c', Number.POSITIVE_INFINITY),
      intervalMs: seconds('i', 1) * 1000,
      endMs: seconds('w', Number.POSITIVE_INFINITY) * 1000,
      waitMs: seconds('W', 10) * 1000,
    };
    const name = isIputils ? found.name : host;
    const size = isIputils
      ? ` ${sizeBytes}(${sizeBytes + IP_HEADER_BYTES + HEADER_BYTES}) bytes of data.`
      : `: ${sizeBytes} data bytes`;
    yield* io.process.print(`PING ${name} (${found.address})${size}\n`);
    return yield* new Pinger(io, found.address, sizeBytes, { isQuiet: options.has('q'), isIputils }).run(name, limits);
  },
});

export const ping = defineTool({ names: ['ping'], run });

interface Limits {
  readonly count: number;
  readonly intervalMs: number;
  readonly endMs: number;
  readonly waitMs: number;
}

class Pinger {
  readonly #io: ToolIo;
  readonly #address: Bytes;
  readonly #sizeBytes: number;
  readonly #isQuiet: boolean;
  readonly #isIputils: boolean;
  readonly #times: number[] = [];
  #isOver = false;

  constructor(
    io: ToolIo,
    address: Bytes,
    sizeBytes: number,
    { isQuiet, isIputils }: { readonly isQuiet: boolean; readonly isIputils: boolean },
  ) {
    this.#io = io;
    this.#address = address;
    this.#sizeBytes = sizeBytes;
    this.#isQuiet = isQuiet;
    this.#isIputils = isIputils;
  }

  *run(host: Bytes, { count, intervalMs, endMs, waitMs }: Limits): Task<number> {
    const { process } = this.#io;
    const startUs = process.system.clock.nowUs;
    process.onSignal('INT', () => (this.#isOver = true));
    let sent = 0;
    while (!this.#isOver) {
      yield* this.#send(sent);
      sent++;
      const elapsedMs = (process.system.clock.nowUs - startUs) / 1000;
      if (sent >= count || elapsedMs + intervalMs > endMs) break;
      yield* process.sleep(intervalMs);
    }
    const sendingMs = Math.floor((process.system.clock.nowUs - startUs) / 1000);
    if (this.#times.length === 0 && !this.#isOver) yield* process.sleep(Math.min(waitMs, endMs));
    const received = this.#times.length;
    const loss = Math.floor((100 * (sent - received)) / sent);
    const counts = this.#isIputils
      ? `received, ${loss}% packet loss, time ${sendingMs}ms`
      : `packets received, ${loss}% packet loss`;
    this.#io.print(`\n--- ${host} ping statistics ---\n${sent} packets transmitted, ${received} ${counts}\n`);
    if (received > 0) {
      const average = this.#times.reduce((sum, ms) => sum + ms, 0) / received;
      const times = [Math.min(...this.#times), average, Math.max(...this.#times)].map((ms) => ms.toFixed(3));
      const deviation = Math.sqrt(this.#times.reduce((sum, ms) => sum + (ms - average) ** 2, 0) / received);
      if (this.#isIputils) this.#io.print(`rtt min/avg/max/mdev = ${times.join('/')}/${deviation.toFixed(3)} ms\n`);
      else this.#io.print(`round-trip min/avg/max = ${times.join('/')} ms\n`);
    }
    return Number(received === 0);
  }

  *#send(sequence: number): Task<void> {
    const { process } = this.#io;
    const route = process.system.network.route(this.#address);
    if (route === 'unreachable') throw new ToolFailure('sendto: Network is unreachable');
    if (route === 'silent') return;
    const ms = roundTripMs(process, route.length);
    yield* process.sleep(ms);
    this.#times.push(ms);
    const life = FULL_LIFE + 1 - route.length;
    const number = this.#isIputils ? `icmp_seq=${sequence + 1}` : `seq=${sequence}`;
    const line = `${this.#sizeBytes + HEADER_BYTES} bytes from ${this.#address}: ${number} ttl=${life} time=${ms.toFixed(3)} ms\n`;
    if (!this.#isQuiet) yield* process.print(line);
  }
}

function roundTripMs({ system }: Process, hops: number): number {
  return (hops * hops * 40 + 30 + system.rng.below(40)) / 1000;
}

const MAX_HOPS = 30;

export const traceroute = defineTool({
  names: ['traceroute'],
  folder: '/usr/bin',
  run: textTool({
    options: { letters: '46Flnrvf:m:q:p:t:w:s:i:z:I', ignored: '6filsz' },
    usage: '[-46Flnrv] [-f 1ST_TTL] [-m MAXTTL] [-q PROBES] [-p PORT] [-w WAIT_SEC] HOST [BYTES]',
    *run(io, options) {
      const { process } = io;
      const [host] = options.operands;
      if (host === undefined) throw new UsageFailure('');
      const found = yield* lookUpHost(process, host);
      if (!found.ok) throw new ToolFailure(`bad address '${host}'`);
      const most = parseCount(options.value('m') ?? String(MAX_HOPS), 1, 255);
      const waitMs = parseCount(options.value('w') ?? '3', 2, 86_400) * 1000;
      yield* process.print(`traceroute to ${host} (${found.address}), ${most} hops max, 46 byte packets\n`);
      const route = process.system.network.route(found.address);
      if (route === 'unreachable') throw new ToolFailure('sendto: Network is unreachable');
      const probes = Array.from({ length: parseCount(options.value('q') ?? '3', 1, 255) }, (_, index) => index);
      for (let hop = 1; hop <= (route === 'silent' ? most : Math.min(most, route.length)); hop++) {
        const address = route === 'silent' ? undefined : route[hop - 1];
        const times = probes.map(() =>
          address === undefined ? '  *' : `  ${roundTripMs(process, hop).toFixed(3)} ms`,
        );
        yield* process.sleep(address === undefined ? probes.length * waitMs : 1);
        const name = address === found.address && !options.has('n') ? host : address;
        const shown = address === undefined ? '' : options.has('n') ? `  ${address}` : `  ${name} (${address})`;
        yield* process.print(`${String(hop).padStart(2)}${shown}${times.join('')}\n`);
      }
      return 0;
    },
  }),
});
