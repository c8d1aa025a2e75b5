// Serves one site of the cluster on a port of 127.0.0.1. It replaces the host name in both directions, so a browser
// needs no hosts file.
// Simplified: it passes whole requests and answers, so no stream and no WebSocket.
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { isOwnHost } from '../../lab-cluster/host/node/https/host-header.ts';
import type { PacketOrder } from '../../lab-cluster/index.ts';
import type { PageAnswer } from '../../webview/app-page/protocol.ts';
import { textOf } from '../lab/errors.ts';

const MAX_ANSWER_MB = 16;
/** The cluster's history keeps each request. */
const MAX_REQUEST_MB = 1;
const MAX_CONNECTIONS = 100;
const OWN_HEADERS =
  /^(?:host|connection|keep-alive|content-length|transfer-encoding|accept-encoding|upgrade|expect|strict-transport-security)$/i;
const TEXT_TYPE = /^(?:text\/|application\/(?:json|javascript))/i;

export interface Site {
  /** `https://shop.example` */
  readonly origin: string;
  /** What each request needs in order to take its entrance. */
  readonly order: Pick<PacketOrder, 'entrance' | 'port' | 'headers'>;
}

export class SiteProxy {
  readonly #site: Site;
  readonly #send: (order: PacketOrder) => Promise<PageAnswer>;
  readonly #hosts = new Set<string>();
  readonly #server = createServer((request, response) => {
    this.#answer(request, response).catch((error: unknown) => refuse(response, 502, textOf(error)));
  });
  /** `http://127.0.0.1:41234` */
  readonly address: Promise<string>;

  constructor(site: Site, send: (order: PacketOrder) => Promise<PageAnswer>) {
    this.#site = site;
    this.#send = send;
    this.#server.maxConnections = MAX_CONNECTIONS;
    this.address = new Promise((resolve, reject) => {
      this.#server.on('error', reject);
      this.#server.listen(0, '127.0.0.1', () =>
        resolve(`http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`),
      );
    });
  }

  /** The name of the editor's own proxy. */
  allowHost(host: string): void {
    this.#hosts.add(host);
  }

  dispose(): void {
    this.#server.close().closeAllConnections();
  }

  async #answer(request: IncomingMessage, reply: ServerResponse): Promise<void> {
    const { method = 'GET', url = '', headers } = request;
    const { host = '', accept = '' } = headers;
    if (!isOwnHost(host.replace(/:\d+$/, '').toLowerCase(), this.#hosts) || !url.startsWith('/'))
      return refuse(reply, 421, 'Open this page as http://127.0.0.1 or http://localhost, not by another name.');
    const body = await bodyOf(request);
    if (body === undefined) return refuse(reply, 413, `A request can have at most ${MAX_REQUEST_MB} MB here.`);
    const { origin, order } = this.#site;
    const local = `http://${host}`;
    const passed = Object.entries(headers)
      .filter(([name]) => !OWN_HEADERS.test(name))
      .map(([name, value]) => [name, String(value).replace(local, origin)] as const);
    const { response } = await this.#send({
      ...order,
      url: origin + url,
      method,
      headers: [...(order.headers ?? []), ...passed],
      ...(body !== '' && { body }),
      browser: accept.includes('text/html') || method !== 'GET' ? 'page' : 'resource',
      maxBytes: MAX_ANSWER_MB * 1e6,
    });
    if (response === undefined)
      return refuse(reply, 502, `${origin} did not answer. “Kubelab: Open My App” shows why.`);
    if (response.isTooLarge) return refuse(reply, 502, `An answer can have at most ${MAX_ANSWER_MB} MB here.`);
    // A longer name, or another port, is another site.
    const site = new RegExp(`${origin.replace(/\W/g, '\\$&')}(?![\\w.:-])`, 'g');
    for (const [name, value] of response.headers.filter(([each]) => !OWN_HEADERS.test(each)))
      reply.appendHeader(
        name,
        /^set-cookie$/i.test(name) ? value.replace(/;\s*domain=[^;]*/gi, '') : value.replace(site, local),
      );
    const isText = TEXT_TYPE.test(String(reply.getHeader('content-type')));
    reply.writeHead(response.status).end(isText ? response.body.replace(site, local) : response.body, 'latin1');
  }
}

/** Undefined if it is too large. */
async function bodyOf(request: IncomingMessage): Promise<string | undefined> {
  let body = '';
  for await (const part of request.setEncoding('latin1'))
    if (body.length <= MAX_REQUEST_MB * 1e6) body += part as string;
  return body.length > MAX_REQUEST_MB * 1e6 ? undefined : body;
}

function refuse(reply: ServerResponse, status: number, text: string): void {
  reply.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`${text}\n`);
}
