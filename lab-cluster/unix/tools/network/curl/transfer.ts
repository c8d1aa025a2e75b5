// One request of curl: resolves, connects, sends, and reports failures with curl's exit codes.
import { isIpv4 } from '../../../../base/text/ip.ts';
import { errorText } from '../../../files/error-text.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import { exchange, requestHead } from '../../../http/client.ts';
import { headerOf } from '../../../http/message.ts';
import type { Url } from '../../../http/url.ts';
import type { Bytes, Process } from '../../../program.ts';
import { withDeadline } from '../../../sockets/deadline.ts';
import { openConnection, type OpenConnection } from '../../../sockets/descriptors.ts';
import { isLoopback } from '../../../sockets/loopback.ts';
import { resolveHostWithin } from '../../../sockets/resolver.ts';
import { cipherOf, CLIENT_PAIR_HEADER, HANDSHAKE_ERRORS, shakeHands, TLS_VERSIONS } from '../../../sockets/tls.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import { explainOnNode, realDownload, type RealResponse } from '../real-download.ts';
import { relay } from '../relay.ts';
import { readAuthorities } from './authorities.ts';
import { readClientPair, verifiedProblem } from './mutual-tls.ts';
import { describeCertificate, problemOf } from './certificate-lines.ts';
import type { CurlOptions } from './options.ts';

/** The simulated registry and chart repository. Their clients reach them without a network. */
const WITHOUT_HTTP = /^(?:registry|charts)\.lab\.example$/;

/** When a transfer reached its steps, in seconds since the start of curl. */
export interface TransferTimes {
  readonly namelookup: number;
  readonly connect: number;
  readonly appconnect: number;
  readonly pretransfer: number;
  readonly starttransfer: number;
}

export interface Transferred {
  readonly response: RealResponse;
  readonly address: Bytes;
  readonly local: Bytes;
  readonly times: TransferTimes;
  readonly sentHeadBytes: number;
  readonly sentBodyBytes: number;
}

const ONE_LINE = /\r?\n/;

/** A connection that the next request to the same server uses again. */
interface KeptConnection extends Connected {
  readonly server: Bytes;
}

interface Connected {
  readonly address: Bytes;
  readonly opened: OpenConnection;
  /** The client's certificate and key, if the server asked for them. */
  readonly pair: Bytes | undefined;
  readonly times: Pick<TransferTimes, 'namelookup' | 'connect' | 'appconnect'>;
}

export class Transfer {
  readonly #process: Process;
  readonly #options: CurlOptions;
  readonly #startUs: number;
  #kept: KeptConnection | undefined;

  constructor(process: Process, options: CurlOptions) {
    this.#process = process;
    this.#options = options;
    this.#startUs = process.system.clock.nowUs;
  }

  *run(url: Url, method: Bytes, body: Bytes | undefined): Task<Transferred> {
    const options = this.#options;
    const choices = {
      followsRedirects: options.has('L'),
      decodesBody: options.has('β'),
      ignored: options.ignoredInDownloads,
    };
    const wanted = { url, method, hasBody: body !== undefined, ...choices };
    const response = options.addressOf(url) === undefined ? yield* realDownload(this.#process, wanted) : undefined;
    if (response === undefined) return yield* this.#request(url, method, body);
    if (response === 'failed') throw new ToolFailure('Failure when receiving data from the peer', 56);
    yield* this.#tell(
      `* Downloaded from the real ${url.host}, without the details of the connection\n${lines('< ', response.head)}`,
    );
    const times = { namelookup: 0, connect: 0, appconnect: 0, pretransfer: 0, starttransfer: this.#seconds };
    return { response, address: '', local: '', times, sentHeadBytes: 0, sentBodyBytes: 0 };
  }

  *#request(url: Url, method: Bytes, body: Bytes | undefined): Task<Transferred> {
    const connected = yield* this.#connect(url);
    const { address, opened, times } = connected;
    const { connection, close } = opened;
    const headers = this.#options.headers(url, body);
    const request = { method, target: url.target, headers, ...(body === undefined ? {} : { body }) };
    const head = requestHead(request);
    const shown =
      connected.pair === undefined
        ? request
        : { ...request, headers: [...headers, [CLIENT_PAIR_HEADER, connected.pair] as const] };
    yield* this.#tell(lines('> ', head));
    if (body !== undefined) yield* this.#tellData('}', body.length);
    yield* this.#tell(
      body === undefined ? '* Request completely sent off\n' : `* upload completely sent off: ${body.length} bytes\n`,
    );
    const pretransfer = this.#seconds;
    const limitMs = this.#options.milliseconds('m');
    const reply = yield* withDeadline(
      this.#process.system,
      limitMs === undefined ? undefined : limitMs - this.#ms,
      exchange(connection, shown),
    );
    const { local } = connection;
    if (reply?.ok !== true) close();
    if (reply === undefined)
      throw new ToolFailure(`Operation timed out after ${this.#ms} milliseconds with 0 bytes received`, 28);
    if (!reply.ok)
      throw new ToolFailure(
        reply.why === 'empty' ? 'Empty reply from server' : 'Received HTTP/0.9 when not allowed',
        reply.why === 'empty' ? 52 : 1,
      );
    const { response } = reply;
    yield* explainOnNode(this.#process, url, response);
    yield* this.#tell(lines('< ', response.head));
    if (response.body !== '') yield* this.#tellData('{', response.body.length);
    const isKept =
      response.version === '1.1' &&
      headerOf(response.headers, 'connection')?.toLowerCase() !== 'close' &&
      response.isComplete;
    yield* this.#tell(isKept ? `* Connection #0 to host ${url.host} left intact\n` : '* shutting down connection #0\n');
    if (isKept) this.#kept = { server: serverOf(url), ...connected };
    else close();
    const reached = { ...times, pretransfer, starttransfer: this.#seconds };
    return { response, address, local, times: reached, sentHeadBytes: head.length, sentBodyBytes: body?.length ?? 0 };
  }

  /** `telnet://`: connects standard input and output with the server. People use it to see whether a port is open. */
  *talk(url: Url): Task<void> {
    const { opened } = yield* this.#connect(url);
    const limitMs = this.#options.milliseconds('m');
    const task = relay(this.#process, opened.connection);
    const isOver = yield* withDeadline(
      this.#process.system,
      limitMs === undefined ? undefined : limitMs - this.#ms,
      finished(task),
    );
    opened.close();
    if (isOver === undefined)
      throw new ToolFailure(`Operation timed out after ${this.#ms} milliseconds with 0 bytes received`, 28);
  }

  /** Ends the connection that was kept for a further request. */
  end(): void {
    this.#kept?.opened.close();
    this.#kept = undefined;
  }

  get #seconds(): number {
    return (this.#process.system.clock.nowUs - this.#startUs) / 1_000_000;
  }

  get #ms(): number {
    return Math.max(0, Math.round((this.#process.system.clock.nowUs - this.#startUs) / 1000));
  }

  /** What is left of --connect-timeout and --max-time. */
  get #msToConnect(): number | undefined {
    const limits = [this.#options.milliseconds('γ'), this.#options.milliseconds('m')].filter((ms) => ms !== undefined);
    return limits.length === 0 ? undefined : Math.max(1, Math.min(...limits) - this.#ms);
  }

  *#connect(url: Url): Task<Connected> {
    const { host, port } = url;
    const kept = this.#kept;
    if (kept?.server === serverOf(url)) {
      yield* this.#tell(`* Re-using existing ${url.scheme}: connection with host ${host}\n`);
      return kept;
    }
    this.end();
    const given = this.#options.addressOf(url);
    if (given !== undefined)
      yield* this.#tell(`* Added ${host}:${port}:${given} to DNS cache\n* Hostname ${host} was found in DNS cache\n`);
    const address = given ?? (yield* this.#resolve(url));
    const namelookup = this.#seconds;
    yield* this.#tell(`*   Trying ${address}:${port}...\n`);
    this.#checkInterface(address);
    const opened = yield* withDeadline(
      this.#process.system,
      this.#msToConnect,
      openConnection(this.#process, address, port),
    );
    if (opened === undefined) throw new ToolFailure(`Connection timed out after ${this.#ms} milliseconds`, 28);
    if (!opened.ok) {
      const failure = `Failed to connect to ${host} port ${port} after ${this.#ms} ms: Could not connect to server`;
      const reason = errorText(opened.error);
      yield* this.#tell(
        `* connect to ${address} port ${port} failed: ${reason}\n* ${failure}\n* closing connection #0\n`,
      );
      throw new ToolFailure(failure, opened.error === 'ETIMEDOUT' ? 28 : 7);
    }
    const connect = this.#seconds;
    const pair = url.scheme === 'https' ? yield* this.#startTls(opened.value, url) : undefined;
    yield* this.#tell(
      `* Connected to ${host} (${address}) port ${port}\n${url.scheme === 'telnet' ? '' : '* using HTTP/1.x\n'}`,
    );
    return {
      address,
      opened: opened.value,
      pair,
      times: { namelookup, connect, appconnect: url.scheme === 'https' ? this.#seconds : 0 },
    };
  }

  /**
   * Simplified: `--interface` must name an interface that reaches the address, but the route still decides the source
   * address.
   */
  #checkInterface(address: Bytes): void {
    const name = this.#options.value('ξ');
    if (name === undefined || name === 'eth0' || this.#process.system.network.addresses.includes(name)) return;
    if (name !== 'lo' && !isLoopback(name)) throw new ToolFailure(`Could not bind to '${name}'`, 45);
    if (!isLoopback(address))
      throw new ToolFailure(`Failed to connect to ${address} from ${name}: Could not connect to server`, 7);
  }

  *#resolve(url: Url): Task<Bytes> {
    const { host, port } = url;
    const found = yield* resolveHostWithin(this.#process, host, this.#msToConnect);
    if (found === undefined) throw new ToolFailure(`Resolving timed out after ${this.#ms} milliseconds`, 28);
    if (!found.ok && WITHOUT_HTTP.test(host))
      yield* this.#process.notSimulated(`HTTP requests to ${host}. Use docker, podman or helm`, 'Warning: ');
    if (!found.ok) yield* explainOnNode(this.#process, url);
    if (!found.ok) throw new ToolFailure(`Could not resolve host: ${host}`, 6);
    if (!isIpv4(host))
      yield* this.#tell(`* Host ${host}:${port} was resolved.\n* IPv6: (none)\n* IPv4: ${found.address}\n`);
    return found.address;
  }

  /**
   * Simplified: curl knows only the authorities of public sites. It says so if a server shows no certificate that
   * --cacert could verify.
   */
  *#startTls({ connection, close }: OpenConnection, { host }: Url): Task<Bytes | undefined> {
    const file = this.#options.has('k') ? undefined : this.#options.value('α');
    const authorities = file === undefined ? undefined : readAuthorities(this.#process, file);
    const pair = readClientPair(this.#process, this.#options.value('E'), this.#options.value('λ'));
    const versions = this.#options.tlsVersions;
    if (versions?.length === 0) throw new ToolFailure('CURL_SSLVERSION_MAX incompatible with CURL_SSLVERSION', 35);
    const begun = yield* shakeHands(connection, isIpv4(host) ? '' : host, versions);
    if (!begun.ok) {
      close();
      const newest = (versions ?? TLS_VERSIONS).at(-1);
      if (begun.why === 'version')
        yield* this.#tell(
          `* ${newest} (OUT), TLS handshake, Client hello (1):\n* ${newest} (IN), TLS alert, protocol version (582):\n`,
        );
      throw new ToolFailure(`TLS connect error: ${HANDSHAKE_ERRORS[begun.why]}`, 35);
    }
    yield* this.#tell(
      `* SSL connection using ${begun.version} / ${cipherOf(begun.version)} / X25519 / id-ecPublicKey\n* ALPN: server accepted http/1.1\n`,
    );
    const { certificate } = begun;
    if (authorities !== undefined && certificate === undefined)
      yield* this.#process.notSimulated(`the certificate of ${host}, so --cacert verified nothing`, 'Warning: ');
    const problem =
      certificate?.mutual && file !== undefined
        ? verifiedProblem(this.#process, certificate.mutual, file, host)
        : problemOf(certificate, host, authorities);
    yield* this.#tell(certificate === undefined ? '' : describeCertificate(certificate, problem));
    if (this.#options.has('k') || problem === undefined) return certificate?.mutual && pair;
    close();
    yield* this.#tell(`* ${problem.text}\n* closing connection #0\n`);
    throw new ToolFailure(
      `${problem.text}\n\ncurl did not trust the certificate of ${host}. Use -k to connect anyway.`,
      60,
    );
  }

  /** Without a terminal, curl also shows how many bytes of data it sent and got. */
  *#tellData(mark: Bytes, length: number): Task<void> {
    if (this.#process.descriptors.get(1)?.isTerminal !== true) yield* this.#tell(`${mark} [${length} bytes data]\n`);
  }

  *#tell(text: Bytes): Task<void> {
    if (this.#options.has('v')) yield* this.#process.complain(text);
  }
}

function* finished(task: Task<void>): Task<true> {
  yield* task;
  return true;
}

function serverOf({ scheme, host, port }: Url): Bytes {
  return `${scheme}://${host}:${port}`;
}

function lines(mark: Bytes, text: Bytes): Bytes {
  return text
    .split(ONE_LINE)
    .slice(0, -1)
    .map((line) => `${mark}${line}\n`)
    .join('');
}
