// Makes the program of a server from a function that answers HTTP requests.
import type { Task } from '../../base/sim/sim.ts';
import { type HealthCheck, serveHealth } from '../http/grpc-health.ts';
import type { Headers } from '../http/message.ts';
import { type HttpHandler, serveHttp } from '../http/server.ts';
import type { Bytes, Process } from '../program.ts';
import { isLoopback } from '../sockets/loopback.ts';
import type { TlsServer } from '../sockets/tls.ts';
import { type ServerLoop, serveConnections } from '../sockets/serve-connections.ts';

export interface HttpProgram extends TlsServer {
  readonly ports: readonly number[];
  /** The address at which it listens, with or without a port. All addresses without it. */
  readonly address?: Bytes | undefined;
  /** Without `address`: the ports that are open only at 127.0.0.1. */
  readonly loopbackPorts?: readonly number[];
  readonly handle: HttpHandler;
  /** A further port, on which the program is a gRPC server that tells its health. */
  readonly health?: { readonly port: number; readonly check: HealthCheck };
  readonly grpcHealth?: HealthCheck;
  readonly tlsPorts?: readonly number[];
  readonly acceptsTls?: boolean;
  readonly plainPorts?: readonly number[];
  readonly headers?: Headers;
  readonly headerOrder?: readonly string[];
  readonly reasons?: Readonly<Record<number, string>>;
  readonly version?: '1.0' | '1.1';
  readonly inUse?: (port: number) => Bytes;
  /** The exit code after SIGTERM. 0 without it. */
  readonly exitCode?: number;
  readonly onTerm?: ServerLoop['onTerm'];
}

export function* runHttpServer(process: Process, program: HttpProgram): Task<number> {
  const { ports, health, inUse, exitCode, onTerm } = program;
  return yield* serveConnections(process, {
    ports: health === undefined ? ports : [...ports, health.port],
    loopbackPorts: isLoopback(program.address) ? ports : (program.loopbackPorts ?? []),
    serve: (worker, connection) =>
      health !== undefined && connection.local.endsWith(`:${health.port}`)
        ? serveHealth(connection, health.check)
        : serveHttp(worker, connection, program),
    onTerm,
    ...(inUse === undefined ? {} : { inUse }),
    ...(exitCode === undefined ? {} : { exitCode }),
  });
}
