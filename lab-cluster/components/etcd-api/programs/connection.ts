// etcdctl's connection to its endpoints: certificates, retries and the time limit of a command.
// Models client/v3. Simplified: it tries the endpoints in their order, where the real client takes any that it can
// reach.
import type { Task } from '../../../base/sim/sim.ts';
import { Signal } from '../../../base/sim/task.ts';
import { atExit } from '../../../unix/at-exit.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import type { Process } from '../../../unix/program.ts';
import { type CallEvent, CODES, CONFIRM_BYTES, type EtcdCall, type OpenCall, type RpcStatus } from '../call-types.ts';
import { certificatesIn, isSameBytes } from '../../../base/x509/certificate.ts';
import { keyPairProblem } from '../../../base/x509/key-pair.ts';
import { certificateProblem } from '../../../base/x509/verify.ts';
import { type Message, type Method, METHODS, type RequestOf, type ResponseOf } from '../messages.ts';
import { decode, encode } from '../wire.ts';
import { type CommandLine, EXIT, Failure } from './command-line.ts';
import { logLine } from './formats.ts';

/** The machine on which etcdctl runs. */
export interface EtcdHost {
  /** Of the installed etcdctl. */
  readonly version?: string;
  /** The member of a call may also be the name or address of its machine. */
  readonly open: OpenCall;
  /** The member that answers at 127.0.0.1. */
  readonly localMember: () => string;
  /**
   * The PEM of etcd's authority, if clients need certificates. Simplified: a member's own certificate is always valid.
   */
  readonly authority?: () => string;
  /** The PEM with which the member of this machine serves. */
  readonly localCertificate?: () => string;
  /** The node that runs a member. Without one, the member keeps the name of its process. */
  readonly nodeOf?: (member: string) => { readonly name: string; readonly address: string } | undefined;
}

const DEFAULT_ENDPOINT = '127.0.0.1:2379';
const COMMAND_TIMEOUT_MS = 5_000;
const RETRY_MS = 250;
const DEADLINE = 'context deadline exceeded';
/** These are sent again after any Unavailable. Others might have had an effect, unless no connection was made. */
const REPEATABLE: ReadonlySet<Method> = new Set([
  'Range',
  'Watch',
  'Status',
  'HashKV',
  'MemberList',
  'LeaseKeepAlive',
  'LeaseTimeToLive',
  'LeaseLeases',
]);

export class Connection {
  readonly process: Process;
  readonly endpoints: readonly string[];
  readonly #host: EtcdHost;
  readonly #line: CommandLine;

  constructor(process: Process, host: EtcdHost, line: CommandLine, endpoints?: readonly string[]) {
    this.process = process;
    this.endpoints = endpoints ?? (line.text('endpoints') ?? DEFAULT_ENDPOINT).split(',');
    this.#host = host;
    this.#line = line;
  }

  to(endpoint: string): Connection {
    return new Connection(this.process, this.#host, this.#line, [endpoint]);
  }

  /** The same connection for a thread of the process. */
  of(thread: Process): Connection {
    return new Connection(thread, this.#host, this.#line, this.endpoints);
  }

  *call<M extends Method>(method: M, request: RequestOf<M>): Task<ResponseOf<M>> {
    const { first, rest } = yield* this.stream(method, request);
    rest.close();
    const { members } = first as Message<'MembersResponse'>;
    return members === undefined ? first : { ...first, members: members.map((member) => this.#asOnNode(member)) };
  }

  /** kubeadm gives a member the name and the address of its node. */
  #asOnNode(member: Message<'Member'>): Message<'Member'> {
    const node = this.#host.nodeOf?.(member.name ?? '');
    if (node === undefined) return member;
    const onNode = (urls: readonly string[] = []): string[] =>
      urls.map((url) => url.replace(`//${member.name}:`, `//${node.address}:`));
    return { ...member, name: node.name, peerURLs: onNode(member.peerURLs), clientURLs: onNode(member.clientURLs) };
  }

  /** The time limit is for the first response. */
  *stream<M extends Method>(
    method: M,
    request: RequestOf<M>,
  ): Task<{ readonly first: ResponseOf<M>; readonly rest: Responses<M> }> {
    const { clock } = this.process.system;
    const endUs = clock.nowUs + this.#line.durationMs('command-timeout', COMMAND_TIMEOUT_MS) * 1000;
    let problem = DEADLINE;
    for (let attempt = 0; clock.nowUs < endUs; attempt++) {
      const place = this.#placeOf(this.endpoints[attempt % this.endpoints.length] ?? '');
      if ('member' in place) {
        const rest = new Responses(this.process, this.#host.open, { member: place.member, method, request });
        const first = yield* rest.next((endUs - clock.nowUs) / 1000);
        if (first !== undefined) return { first, rest };
        rest.close();
        if (rest.status === undefined) break;
        const { code, message } = rest.status;
        if (code !== CODES.Unavailable || !(REPEATABLE.has(method) || message.startsWith('connection error')))
          throw failureOf(rest.status);
        problem = message;
      } else problem = place.problem;
      if ((attempt + 1) % this.endpoints.length === 0) yield* this.process.sleep(RETRY_MS);
    }
    const fields = {
      logger: 'etcd-client',
      target: this.endpoints.join(),
      method,
      error: `rpc error: code = DeadlineExceeded desc = ${problem}`,
    };
    yield* this.process.complain(logLine(this.process, 'warn', 'retrying of unary invoker failed', fields));
    throw new Failure(DEADLINE);
  }

  #placeOf(endpoint: string): { readonly member: string } | { readonly problem: string } {
    const [, scheme, host = '', port] = /^(?:(https?):\/\/)?\[?([^/:\]]*)\]?:(\d+)\/?$/.exec(endpoint) ?? [];
    const member = ['127.0.0.1', 'localhost', ''].includes(host) ? this.#host.localMember() : host;
    const tlsProblem = this.#host.authority && this.#tlsProblem(scheme, this.#host.authority(), member);
    if (port !== '2379')
      return {
        problem: `connection error: desc = "transport: Error while dialing: dial tcp ${endpoint}: connect: connection refused"`,
      };
    if (tlsProblem !== undefined) return { problem: `connection error: desc = "${tlsProblem}"` };
    return { member };
  }

  /** Throws for a mistake that the client notices before it connects. */
  #tlsProblem(scheme: string | undefined, authorities: string, member: string): string | undefined {
    const [authority, certificate, key] = ['cacert', 'cert', 'key'].map((flag) => this.#read(this.#line.text(flag)));
    if ((certificate === undefined) !== (key === undefined))
      throw new Failure('KeyFile and CertFile must both be present', EXIT.badConnection);
    const pairProblem = certificate === undefined ? undefined : keyPairProblem(certificate, key ?? '');
    if (pairProblem !== undefined) throw new Failure(pairProblem, EXIT.badConnection);
    if (scheme === 'http' || (scheme === undefined && (authority ?? certificate) === undefined))
      return 'error reading server preface: EOF';
    // Go also trusts a server whose own certificate is given as the authority.
    const served = member === this.#host.localMember() ? this.#host.localCertificate?.() : undefined;
    const accepted = [authorities, served ?? ''].flatMap((text) => certificatesIn(text).slice(0, 1));
    const isTrusted = certificatesIn(authority ?? '').some(({ publicKey }) =>
      accepted.some((own) => isSameBytes(publicKey, own.publicKey)),
    );
    if (!isTrusted && !this.#line.has('insecure-skip-tls-verify'))
      return 'transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority';
    const refusal = 'error reading server preface: remote error: tls:';
    if (certificate === undefined) return `${refusal} certificate required`;
    const { calendar, nowUs } = this.process.system.clock;
    const problem = certificateProblem(certificate, {
      authorities,
      dateMs: calendar.dateUs(nowUs) / 1000,
      use: 'client',
    });
    if (problem === undefined) return undefined;
    if (problem.includes('has expired')) return `${refusal} expired certificate`;
    return `${refusal} ${problem.includes('unknown authority') ? 'unknown certificate authority' : 'bad certificate'}`;
  }

  #read(path = ''): string | undefined {
    if (path === '') return undefined;
    const content = this.process.files.readFile(path);
    if (!content.ok) throw new Failure(`open ${path}: ${errorText(content.error).toLowerCase()}`, EXIT.badConnection);
    return content.value;
  }
}

export function failureOf({ code, message }: RpcStatus): Failure {
  const name = Object.entries(CODES).find(([, number]) => number === code)?.[0];
  return new Failure(message.startsWith('etcdserver: ') ? message : `rpc error: code = ${name} desc = ${message}`);
}

/** The responses of one call. */
class Responses<M extends Method> {
  /** Undefined while the call goes on. */
  status: RpcStatus | undefined;
  /** Ends the call. The end of the process does that, too. */
  readonly close: () => void;
  readonly #process: Process;
  readonly #method: M;
  readonly #call: EtcdCall;
  readonly #events: CallEvent[] = [];
  readonly #arrived = new Signal();
  #takenBytes = 0;

  constructor(
    process: Process,
    open: OpenCall,
    { member, method, request }: { readonly member: string; readonly method: M; readonly request: RequestOf<M> },
  ) {
    this.#process = process;
    this.#method = method;
    let hasEnded = false;
    this.#call = open(
      { member, method, request: encode<(typeof METHODS)[M][1]>(METHODS[method][1], request) },
      (event) => {
        hasEnded = 'status' in event;
        this.#events.push(event);
        this.#arrived.wake();
      },
    );
    this.close = atExit(process, () => (hasEnded ? undefined : this.#call.close()));
  }

  /** Undefined after the end of the call, and when the time is over. */
  *next(limitMs?: number): Task<ResponseOf<M> | undefined> {
    let isLate = false;
    const timeUp = (): void => {
      isLate = true;
      this.#arrived.wake();
    };
    const timer = limitMs === undefined ? undefined : this.#process.system.after(limitMs, timeUp);
    while (this.#events.length === 0 && this.status === undefined && !isLate) yield* this.#arrived.wait();
    timer?.cancel();
    const event = this.#events.shift();
    if (event !== undefined && 'status' in event) this.status = event.status;
    if (event === undefined || 'status' in event) return undefined;
    this.#takenBytes += event.response.length;
    if (this.#takenBytes >= CONFIRM_BYTES) {
      this.#call.send({ takenBytes: this.#takenBytes });
      this.#takenBytes = 0;
    }
    return decode<(typeof METHODS)[M][2]>(METHODS[this.#method][2], event.response);
  }
}
