// The machine on which the sites of the simulated internet run. A site's web server starts with its first visitor, so
// that clusters without visitors pay nothing.
import type { Sim, Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../../../unix/http/server.ts';
import { NOT_IN_SIMULATED_INTERNET } from '../../../unix/http/status.ts';
import { runHttpServer } from '../../../unix/servers/http-program.ts';
import { type Certificate, certificateDate } from '../../../unix/sockets/certificate.ts';
import { closeSockets, setStartServer } from '../../../unix/sockets/machine-sockets.ts';
import type { DnsQuery } from '../dns-records.ts';
import { loadDownloads } from '../downloads/load-downloads.ts';
import { launchServer } from '../machine-server.ts';
import { queryAddress } from '../name-servers.ts';
import { answerPublicName } from './public-names.ts';
import { nameServers, type Site, siteAt } from './sites.ts';
import { DOCKER_KEY, REPOSITORY_KEY, repositoryKeyText } from '../../client/repository-key.ts';

const HTTPS_PORT = 443;
const DAY_SECONDS = 86_400;
/** Only certificates of well-known addresses contain these. */
const RESERVED = '192.0.2.';
const WEB_PORTS = { http: 80, https: HTTPS_PORT } as const;

export function startInternet(sim: Sim): void {
  for (const { address } of nameServers) {
    sim.net.listen(queryAddress(address), (exchange) =>
      exchange.reply(answerPublicName(exchange.request as DnsQuery), exchange.ctx),
    );
  }
  const started = new Set<string>();
  setStartServer(sim.machine, function* start(address): Task<void> {
    const site = siteAt(address);
    if (site === undefined || started.has(address)) return;
    started.add(address);
    // Connections to an earlier process of this machine are broken.
    closeSockets(sim.machine, address);
    const ports = (['http', 'https'] as const)
      .filter((scheme) => site.services.includes(scheme))
      .map((scheme) => WEB_PORTS[scheme]);
    yield* launchServer(sim, {
      name: site.name,
      address,
      run: (process) =>
        runHttpServer(process, {
          ports,
          tlsPorts: [HTTPS_PORT],
          certificateOf: () => showCertificate(sim, site),
          headers: [['Server', 'kubelab']],
          // wget shows no body of an error.
          reasons: { 404: NOT_IN_SIMULATED_INTERNET },
          *handle(request) {
            return answer(site, request);
          },
        }),
    });
  });
}

export function lacksPage(address: string, port: number, path: string): boolean {
  const site = siteAt(address);
  return site !== undefined && answer(site, { path, port, target: path }).status === 404;
}

function* showCertificate({ clock }: Sim, { name, address }: Site): Task<Certificate> {
  const nowSeconds = clock.calendar.dateUs(clock.nowUs) / 1_000_000;
  return {
    subject: `CN=${name}`,
    issuer: 'O=kubelab; CN=Authority of the simulated internet',
    start: certificateDate(nowSeconds - 30 * DAY_SECONDS),
    expire: certificateDate(nowSeconds + 60 * DAY_SECONDS),
    names: address.startsWith(RESERVED) ? [name] : [name, address],
    isPublic: true,
  };
}

/**
 * A download of any other real file than those in `downloads/` gets 404, so that it fails instead of giving wrong
 * content.
 */
function answer(
  { name, movedTo, pages }: Site,
  { path, port, target }: Pick<HttpRequest, 'path' | 'port' | 'target'>,
): HttpResponse {
  const origin = port === HTTPS_PORT ? movedTo?.https : movedTo?.http;
  if (origin !== undefined) {
    return { ...textResponse('', 301), headers: [['Location', `${origin}${target}`]] };
  }
  const manifest = /\.ya?ml$/.test(path) ? loadDownloads().find(`${name}${path}`) : undefined;
  if (manifest !== undefined) return textResponse(toBytes(manifest));
  if (/\.ya?ml$/.test(path)) return textResponse(`404: kubelab has no stand-in for this manifest.\n`, 404);
  if (name === 'pkgs.k8s.io' && /^\/core:\/stable:\/v1\.\d+\/deb\/Release\.key$/.test(path))
    return textResponse(repositoryKeyText(REPOSITORY_KEY));
  if (name === 'download.docker.com' && /^\/linux\/(?:debian|ubuntu)\/gpg$/.test(path))
    return textResponse(repositoryKeyText(DOCKER_KEY));
  const archive = /\.(?:tar\.gz|deb)$/.test(path) ? loadDownloads().findArchive(`${name}${path}`) : undefined;
  if (archive !== undefined) return textResponse(archive, 200, 'application/octet-stream');
  if (!pages.includes(path)) return textResponse(`404: kubelab simulates only the home page of ${name}\n`, 404);
  return textResponse(homePage(name), 200, 'text/html; charset=utf-8');
}

function homePage(name: string): string {
  return `<!doctype html>
<html>
<head><title>${name} (simulated)</title></head>
<body>
<h1>${name}</h1>
<p>kubelab simulates this page. Your cluster has no connection to the real internet.</p>
</body>
</html>
`;
}
