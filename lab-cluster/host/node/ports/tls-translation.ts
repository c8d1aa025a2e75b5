// Lets programs on this computer speak TLS with servers in the cluster. Their real TLS ends here, because that of the
// cluster is only its beginning (unix/sockets/tls.ts). So the cluster gets plain data, which a rewind can run again.
import { Duplex } from 'node:stream';
import { createSecureContext, type SecureContext, TLSSocket } from 'node:tls';
import type { SessionLink, SessionReceiver } from '../../gateway.ts';
import { type Bytes, type ClientMessage, type ServerMessage, STREAM_WINDOW_BYTES, TLS_HELLO } from '../../../index.ts';
import { createAuthority, createSigned } from '../https/certificates.ts';

type Open = (receiver: SessionReceiver) => SessionLink;

/** The first bytes of a client that begins TLS: a handshake record of version 3. */
const HANDSHAKE = '\x16\x03';

/** Opens sessions whose connections may begin TLS. Other connections pass unchanged. */
export function withTls(open: Open): Open {
  return (receiver) => {
    const streams = new Map<number, TranslatedStream>();
    let hasEnded = false;
    const endIfDone = (): void => {
      if (hasEnded && [...streams.values()].every(({ isFinished }) => isFinished)) receiver.end();
    };
    const link = open({
      opened: (result) => receiver.opened(result),
      message: (message) =>
        message.type === 'exit' ? receiver.message(message) : streamOf(message.stream).fromCluster(message),
      end: () => {
        hasEnded = true;
        endIfDone();
      },
    });
    const streamOf = (number: number): TranslatedStream => {
      const known = streams.get(number);
      if (known !== undefined) return known;
      const created = new TranslatedStream(number, {
        toClient: (message) => receiver.message(message),
        toCluster: (message) => link.send([message]),
        finished: endIfDone,
      });
      streams.set(number, created);
      return created;
    };
    return {
      send(messages) {
        const rest = messages.filter(
          (message) => message.type === 'resize' || !streamOf(message.stream).fromClient(message),
        );
        if (rest.length > 0) link.send(rest);
      },
      close() {
        for (const stream of streams.values()) stream.destroy();
        link.close();
      },
    };
  };
}

interface Sides {
  readonly toClient: (message: ServerMessage) => void;
  readonly toCluster: (message: ClientMessage) => void;
  /** Called when the client has got everything. */
  readonly finished: () => void;
}

/** `asking`: the client has begun TLS, and the server in the cluster has not yet answered whether it speaks TLS. */
type State = 'new' | 'asking' | 'plain' | 'tls';

class TranslatedStream {
  readonly #number: number;
  readonly #sides: Sides;
  #state: State = 'new';
  /** What the client has sent while its server is asked. */
  #held: Bytes = '';
  /** The beginning of the server's answer. */
  #answer: Bytes = '';
  #wire: Duplex | undefined;
  #tls: TLSSocket | undefined;
  /** Encrypted bytes of the client that count as taken when the cluster has taken the plain ones. */
  #owedToClient = 0;
  /** Plain bytes that the cluster has not taken yet, and plain bytes that the client has not taken yet. */
  #untakenByCluster = 0;
  #untakenByClient = 0;
  isFinished = true;

  constructor(number: number, sides: Sides) {
    this.#number = number;
    this.#sides = sides;
  }

  /** False: the message goes to the cluster as it is. */
  fromClient(message: Exclude<ClientMessage, { type: 'resize' }>): boolean {
    if (message.type === 'data' && this.#state === 'new') {
      this.#state = message.bytes.startsWith(HANDSHAKE) ? 'asking' : 'plain';
      if (this.#state === 'asking') this.#toCluster(TLS_HELLO.client);
    }
    if (message.type === 'abort') this.destroy();
    if (message.type === 'abort' || message.type === 'connect' || this.#state === 'new' || this.#state === 'plain')
      return false;
    if (message.type === 'data') this.#receive(message.bytes);
    else if (message.type === 'end') this.#wire?.push(null);
    else this.#takenByClient(message.count);
    return this.#state === 'tls' || message.type !== 'end';
  }

  fromCluster(message: Exclude<ServerMessage, { type: 'exit' }>): void {
    if (this.#state === 'new' && message.type === 'data') this.#state = 'plain';
    if (this.#state === 'asking' && message.type === 'data') return this.#decide(message.bytes);
    if (message.type === 'taken' && this.#state !== 'new' && this.#untakenByCluster > 0)
      return this.#takenByCluster(message.count);
    if (this.#state !== 'tls' || message.type === 'failed') return this.#sides.toClient(message);
    if (message.type === 'data') this.#encrypt(message.bytes);
    else if (message.type === 'end') this.#tls?.end();
  }

  destroy(): void {
    this.isFinished = true;
    this.#tls?.destroy();
  }

  #receive(bytes: Bytes): void {
    this.#owedToClient += bytes.length;
    if (this.#wire === undefined) this.#held += bytes;
    else this.#wire.push(Buffer.from(bytes, 'latin1'));
  }

  #toCluster(bytes: Bytes): void {
    this.#untakenByCluster += bytes.length;
    this.#sides.toCluster({ type: 'data', stream: this.#number, bytes });
    if (this.#untakenByCluster <= STREAM_WINDOW_BYTES) this.#payClient();
  }

  #takenByCluster(count: number): void {
    this.#untakenByCluster = Math.max(0, this.#untakenByCluster - count);
    if (this.#untakenByCluster <= STREAM_WINDOW_BYTES / 2) this.#payClient();
  }

  #payClient(): void {
    const count = this.#owedToClient;
    this.#owedToClient = 0;
    if (count > 0) this.#sides.toClient({ type: 'taken', stream: this.#number, count });
  }

  /** Encrypted data is a little longer than plain data. */
  #takenByClient(encrypted: number): void {
    const count = Math.min(encrypted, this.#untakenByClient);
    this.#untakenByClient -= count;
    if (count > 0) this.#sides.toCluster({ type: 'taken', stream: this.#number, count });
  }

  /** A server without TLS answers something else, which the client gets as it is. */
  #decide(bytes: Bytes): void {
    this.#answer += bytes;
    const { server } = TLS_HELLO;
    if (this.#answer.length < server.length && server.startsWith(this.#answer)) return;
    if (this.#answer.startsWith(server)) {
      this.#begin();
      if (this.#answer.length > server.length) this.#encrypt(this.#answer.slice(server.length));
      return;
    }
    this.#state = 'plain';
    this.#payClient();
    this.#sides.toClient({ type: 'data', stream: this.#number, bytes: this.#answer });
  }

  #encrypt(bytes: Bytes): void {
    this.#untakenByClient += bytes.length;
    this.#tls?.write(Buffer.from(bytes, 'latin1'));
  }

  #begin(): void {
    this.#state = 'tls';
    this.isFinished = false;
    const stream = this.#number;
    const finish = (): void => {
      if (this.isFinished) return;
      this.isFinished = true;
      this.#sides.toClient({ type: 'end', stream });
      this.#sides.finished();
    };
    const wire = new Duplex({
      read: () => undefined,
      write: (bytes: Buffer, _, done) => {
        this.#sides.toClient({ type: 'data', stream, bytes: bytes.toString('latin1') });
        done();
      },
      final: (done) => {
        done();
        finish();
      },
    });
    const tls = new TLSSocket(wire, { isServer: true, secureContext: secureContext() });
    tls.on('data', (bytes: Buffer) => this.#toCluster(bytes.toString('latin1')));
    tls.on('end', () => this.#sides.toCluster({ type: 'end', stream }));
    // Browsers end the first connection, because they do not know the certificate.
    tls.on('error', () => tls.destroy());
    tls.on('close', finish);
    this.#wire = wire;
    this.#tls = tls;
    wire.push(Buffer.from(this.#held, 'latin1'));
    this.#held = '';
  }
}

let context: SecureContext | undefined;

/** Simplified: every server has this certificate, which no browser knows, and not the one that its pod has. */
function secureContext(): SecureContext {
  if (context === undefined) {
    const nowMs = Date.now();
    const subject = { commonName: 'localhost' };
    const signed = createSigned(
      createAuthority(nowMs),
      { subject, use: 'server', altNames: ['localhost', '127.0.0.1'] },
      nowMs,
    );
    context = createSecureContext({ cert: signed.certificate, key: signed.key });
  }
  return context;
}
