// The recorder's backends and its HTTP client. All of them use only 127.0.0.1.
import { once } from 'node:events';
import { createServer, type IncomingMessage, request as plainRequest, type Server } from 'node:http';
import { request as tlsRequest } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { TLSSocket } from 'node:tls';
import type { Response } from './answer.ts';
import type { Request } from './situation.ts';

export const LOOPBACK = '127.0.0.1';

export async function listen(server: Server): Promise<number> {
  await once(server.listen(0, LOOPBACK), 'listening');
  return (server.address() as AddressInfo).port;
}

export async function close(server: Server): Promise<void> {
  server.close().closeAllConnections();
  await once(server, 'close');
}

export async function freePorts(count: number): Promise<readonly number[]> {
  const servers = Array.from({ length: count }, () => createServer());
  const ports = await Promise.all(servers.map(listen));
  await Promise.all(servers.map(close));
  return ports;
}

/** It answers in the format of `whoami --name NAME`. */
export function echoBackend(name: string): Server {
  return createServer(({ method, url, rawHeaders }, response) => {
    const headers = rawHeaders.map((each, at) => (at % 2 === 0 ? `${each}: ` : `${each}\n`));
    response.end(`Name: ${name}\n${method} ${url} HTTP/1.1\n${headers.join('')}`);
  });
}

export async function send({ method, isTls, host, target, header }: Request, port: number): Promise<Response> {
  const [name, value = ''] = header?.split(': ') ?? [];
  const headers = { Host: host, ...(name === undefined ? {} : { [name]: value }) };
  const options = {
    host: LOOPBACK,
    port,
    method,
    path: target,
    headers,
    agent: false,
    signal: AbortSignal.timeout(10_000),
  };
  const request = isTls
    ? tlsRequest({ ...options, servername: host.replace(/:\d+$/, ''), rejectUnauthorized: false })
    : plainRequest(options);
  const [response] = (await once(request.end(), 'response')) as [IncomingMessage];
  const { socket, statusCode = 0 } = response;
  const certificate = socket instanceof TLSSocket ? String(socket.getPeerCertificate().subject.CN) : undefined;
  return { status: statusCode, body: await text(response), location: response.headers.location, certificate };
}
