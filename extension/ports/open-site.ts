// Opens an address of the cluster in the real browser. Each site gets a port of this computer, until the cluster stops.
import { vscode } from '../vscode.ts';
import type { Entrance } from '../../lab-cluster/pictures/request/entrance-types.ts';
import type { App } from '../app.ts';
import { openAddress } from '../pods/open-in-browser.ts';
import { type Site, SiteProxy } from './site-proxy.ts';

export interface SitePage {
  /** Default: the address of the entrance. */
  readonly url?: string;
  readonly entrance?: Entrance | undefined;
}

const proxies = new Map<string, SiteProxy>();

export async function openSite(app: App, { url, entrance }: SitePage): Promise<void> {
  if (!mayOpenPorts(app)) throw new Error('This cluster may not open ports of your computer. Use “Open My App”.');
  const { origin, pathname, search } = new URL(url ?? (await addressOf(app, entrance)));
  const { port, headers = [] } = entrance?.request ?? {};
  // The Service's own port also passes streams and WebSockets.
  const own = app.addresses.ports.find((each) => `services/${each.service}` === entrance?.object && each.port === port);
  if (own !== undefined) return openAddress(await app.addresses.open(own), app.addresses, pathname + search);
  const proxy = proxyFor(app, {
    origin,
    order: { ...(entrance && { entrance: entrance.object }), ...(port && { port }), headers },
  });
  openAddress(await proxy.address, proxy, pathname + search);
}

function mayOpenPorts({ lab }: App): boolean {
  return vscode.workspace.isTrusted && lab.isRunning && lab.state?.isIsolated !== true;
}

/** Only the cluster knows the scheme and host that a route gets from its Gateway. */
async function addressOf({ lab }: App, entrance: Entrance | undefined): Promise<string> {
  const order = entrance && { entrance: entrance.object, ...entrance.request };
  const { url, response } = await lab.call('loadPage', { ...order, method: 'HEAD', browser: 'resource' });
  if (response === undefined) throw new Error('This rule gets no answer. “Open My App” shows why.');
  return url;
}

function proxyFor(app: App, site: Site): SiteProxy {
  const key = JSON.stringify(site);
  const known = proxies.get(key);
  if (known !== undefined) return known;
  const proxy = new SiteProxy(site, (order) => app.lab.call('loadPage', order));
  const watch = app.lab.onState(() => mayOpenPorts(app) || all.dispose());
  const all: vscode.Disposable = vscode.Disposable.from(proxy, watch, { dispose: () => proxies.delete(key) });
  app.extension.subscriptions.push(all);
  proxies.set(key, proxy);
  return proxy;
}
