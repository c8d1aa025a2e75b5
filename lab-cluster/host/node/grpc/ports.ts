// Serves etcd's gRPC API on 127.0.0.1, with one port for each member. The cluster decodes and answers the requests.
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { createServer as createTlsServer } from 'node:tls';
import { Server as GrpcServer, type MethodDefinition, ServerCredentials } from '@grpc/grpc-js';
import { CODES } from '../../../components/etcd-api/call-types.ts';
import { type Bytes, type Method, METHODS } from '../../../components/etcd-api/messages.ts';
import { decode, encode } from '../../../components/etcd-api/wire.ts';
import type { Gateway } from '../../gateway.ts';
import type { Certificates } from '../disk/data-directory.ts';
import { errorCode } from '../disk/error-code.ts';
import { wouldTakeClients } from '../ports/wildcard-port.ts';
import { AuthorityRepair } from './authority.ts';
import { ClientCall, fail, type GrpcStream, type SharedState } from './client-call.ts';

const LOOPBACK = '127.0.0.1';
/** Smaller messages that are too large get etcd's own error. */
const MAX_READ_BYTES = 16 * 1024 * 1024;
const MAX_CONNECTIONS = 500;
const CHECK_MEMBER_MS = 100;
const TAKEN = 'another program uses it';
const AUTH_IS_OFF = { code: CODES.FailedPrecondition, message: 'etcdserver: authentication is not enabled' };

export class EtcdPorts {
  readonly #gateway: Gateway;
  readonly #certificates: Certificates | undefined;
  readonly #shared: SharedState;
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();
  readonly #urls = new Map<string, Promise<string>>();
  #first: Promise<string> | undefined;
  #firstMember: string | undefined;

  /** With `certificates`, the ports use TLS, and accept only clients that their authority has signed. */
  constructor(gateway: Gateway, certificates?: Certificates) {
    this.#certificates = certificates;
    this.#gateway = gateway;
    this.#shared = {
      open: (start, receive) => gateway.etcd(start, receive),
      rewrite: (method, response) => (method.startsWith('Member') ? this.#withLocalUrls(method, response) : response),
      calls: 0,
      heldBytes: 0,
    };
  }

  /** Opens the port of the first member. It may be called before the cluster starts. */
  listen(port: number): Promise<string> {
    return (this.#first = this.#listen(port, () => this.#memberOfFirstPort));
  }

  /** The URLs of all members. Other members than the first get any free port. */
  urls(): Promise<readonly string[]> {
    return Promise.all(this.#gateway.etcdMembers.map((member) => this.#urlOf(member)));
  }

  close(): void {
    for (const server of this.#servers.splice(0)) server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #urlOf(member: string): Promise<string> {
    if (this.#first !== undefined && member === this.#memberOfFirstPort) return this.#first;
    const url = this.#urls.get(member) ?? this.#listen(0, () => member);
    this.#urls.set(member, url);
    return url;
  }

  /** When the machine of the first member is removed, the port passes to the next member. */
  get #memberOfFirstPort(): string {
    const members = this.#gateway.etcdMembers;
    if (members.length > 0 && !members.includes(this.#firstMember ?? '')) this.#firstMember = members[0];
    return this.#firstMember ?? '';
  }

  async #listen(port: number, member: () => string): Promise<string> {
    if (await wouldTakeClients(port)) throw cannotListen(port, TAKEN);
    const grpc = new GrpcServer({ 'grpc.max_receive_message_length': MAX_READ_BYTES, 'grpc.enable_channelz': 0 });
    const add = (path: string, serve: (stream: GrpcStream) => void): void =>
      grpc.addService({ call: definitionOf(path) }, { call: serve });
    const sockets = new Set<Socket>();
    let check: NodeJS.Timeout | undefined;
    let wasDown = false;
    // Clients with several endpoints avoid a member only if they cannot connect to it. Its last responses get one
    // interval to leave.
    const closeIfDown = (): void => {
      const isDown = !this.#gateway.acceptsEtcdClients(member());
      if (isDown && wasDown) for (const socket of sockets) socket.destroySoon();
      wasDown = isDown;
    };
    for (const method of Object.keys(METHODS) as Method[])
      add(`/etcdserverpb.${METHODS[method][0]}/${method}`, (stream) =>
        new ClientCall(this.#shared, method, stream).begin(member()),
      );
    // After this error, a client that was given a user goes on without one.
    add('/etcdserverpb.Auth/Authenticate', (stream) => fail(stream, AUTH_IS_OFF));
    const injector = grpc.createConnectionInjector(ServerCredentials.createInsecure());
    const server = this.#createServer((socket) => {
      if (!this.#gateway.acceptsEtcdClients(member())) return void socket.destroy();
      for (const set of [this.#sockets, sockets]) set.add(socket);
      wasDown = false;
      check ??= setInterval(closeIfDown, CHECK_MEMBER_MS).unref();
      // Node takes such a pair of streams, although its types list only those of the web.
      const ends = { readable: socket.pipe(new AuthorityRepair()), writable: socket };
      const connection = Duplex.from(ends as unknown as Duplex);
      for (const stream of [socket, connection]) stream.on('error', () => {});
      connection.on('close', () => socket.destroy());
      socket.on('close', () => {
        for (const set of [this.#sockets, sockets]) set.delete(socket);
        connection.destroy();
        if (sockets.size > 0) return;
        clearInterval(check);
        check = undefined;
      });
      injector.injectConnection(connection);
    });
    server.maxConnections = MAX_CONNECTIONS;
    this.#servers.push(server);
    return new Promise((resolve, reject) => {
      server.on('error', (error) =>
        reject(cannotListen(port, errorCode(error) === 'EADDRINUSE' ? TAKEN : error.message)),
      );
      const scheme = this.#certificates === undefined ? 'http' : 'https';
      server.listen(port, LOOPBACK, () => resolve(`${scheme}://${LOOPBACK}:${(server.address() as AddressInfo).port}`));
    });
  }

  #createServer(accept: (socket: Socket) => void): Server {
    if (this.#certificates === undefined) return createServer({ noDelay: true }, accept);
    const { authority, server } = this.#certificates;
    const options = {
      ca: authority.certificate,
      cert: server.certificate,
      key: server.key,
      requestCert: true,
      ALPNProtocols: ['h2'],
    };
    // A client that never completes its handshake must not keep the process alive.
    return createTlsServer({ ...options, rejectUnauthorized: true, noDelay: true }, accept).on(
      'connection',
      (socket: Socket) => {
        this.#sockets.add(socket);
        socket.on('close', () => this.#sockets.delete(socket));
      },
    );
  }

  /**
   * Clients connect to the client URLs of members, for example with `--cluster`. So these must be ports of this
   * computer.
   */
  async #withLocalUrls(method: Method, response: Bytes): Promise<Bytes> {
    const type = method === 'MemberAdd' ? 'MemberAddResponse' : 'MembersResponse';
    const message = decode(type, response);
    const members = (message.members ?? []).map(async (member) =>
      member.name === undefined ? member : { ...member, clientURLs: [await this.#urlOf(member.name)] },
    );
    return encode(type, { ...message, members: await Promise.all(members) });
  }
}

function cannotListen(port: number, problem: string): Error {
  return new Error(
    `cannot listen on port ${port} for etcd: ${problem}. Choose another --etcd-port, or 0 for any free one`,
  );
}

/** Every method is served as a stream in both directions, because gRPC sends a single message in the same way. */
function definitionOf(path: string): MethodDefinition<Bytes, Bytes> {
  const serialize = (bytes: Bytes): Buffer => Buffer.from(bytes, 'latin1');
  const deserialize = (buffer: Buffer): Bytes => buffer.toString('latin1');
  return {
    path,
    requestStream: true,
    responseStream: true,
    requestSerialize: serialize,
    requestDeserialize: deserialize,
    responseSerialize: serialize,
    responseDeserialize: deserialize,
  };
}
