// Accepts requests for exec, attach, port-forward, logs and proxied upgrades. The cluster decides first, then the
// protocol changes.
import type { TLSSocket } from 'node:tls';
import type { Gateway, SessionLink, SessionReceiver } from '../../../gateway.ts';
import { identityOf } from '../client-identity.ts';
import type { Connections } from '../connections.ts';
import { apiRequestOf } from '../http-request.ts';
import { LIMITS } from '../limits.ts';
import { withTls } from '../../ports/tls-translation.ts';
import { TOO_MANY } from '../too-many-requests.ts';
import { asksForLogSocket, logReceiver } from './log-socket.ts';
import { isPortForward, negotiate, plainRefusal, type UpgradeRequest } from './negotiate.ts';
import { asksForProxiedUpgrade, proxiedUpgrade } from './proxied-upgrade.ts';
import type { SessionServer } from './session-server.ts';

export class Upgrades {
  readonly #gateway: Gateway;
  readonly #connections: Connections;
  #sessions = 0;

  constructor(gateway: Gateway, connections: Connections) {
    this.#gateway = gateway;
    this.#connections = connections;
  }

  accept({ request, socket, head, refuse }: UpgradeRequest): void {
    const { method = '', url = '', rawHeaders } = request;
    const asked = apiRequestOf({ method, url, rawHeaders }, identityOf(socket, this.#gateway));
    const isProxied = asksForProxiedUpgrade(request);
    const apiRequest = isProxied
      ? { ...asked, headers: { ...asked.headers, upgrade: request.headers.upgrade ?? '' } }
      : asked;
    if (this.#sessions >= LIMITS.sessions) return refuse(this.#gateway.reject(apiRequest, TOO_MANY));
    this.#count(socket);
    if (asksForLogSocket(request))
      return void socket.on('close', this.#gateway.open(apiRequest, logReceiver({ request, socket, head, refuse })));
    let server: SessionServer | undefined;
    const open = (receiver: SessionReceiver): SessionLink => this.#gateway.connect(apiRequest, receiver);
    const link: SessionLink = (isPortForward(request) ? withTls(open) : open)({
      opened: (result) => {
        if (typeof result === 'string' || result.code !== 101) return refuse(result);
        const agreed = isProxied ? proxiedUpgrade(result) : negotiate(request);
        if ('code' in agreed) {
          link.close();
          return refuse(plainRefusal(agreed));
        }
        socket.write(agreed.response);
        server = agreed.serve(socket, head, link);
      },
      message: (message) => server?.take(message),
      end: () => server?.end(),
    });
    socket.on('close', () => link.close());
  }

  #count(socket: TLSSocket): void {
    this.#sessions++;
    const endRequest = this.#connections.begin(socket);
    socket.setTimeout(LIMITS.sessionIdleMs, () => socket.destroy());
    socket.on('error', () => socket.destroy());
    socket.once('close', () => {
      this.#sessions--;
      endRequest();
    });
  }
}
