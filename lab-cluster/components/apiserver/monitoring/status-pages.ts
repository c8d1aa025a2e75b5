// Answers /statusz and /flagz, as text or as an object. Models apiserver/pkg/server/{statusz,flagz}.
// Simplified: /flagz omits flags that have their default, and the separators never vary.
import { scanFlags } from '../../../base/text/flags.ts';
import type { ApiRequest, ApiResponse } from '../../../api/shared/requests/request.ts';
import { statusPaths } from '../discovery/root-paths.ts';
import type { Server } from '../server-state.ts';

const NAME = 'apiserver';
const WARNING =
  'Warning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and is for debugging purposes only.';

interface Page {
  readonly kind: string;
  readonly fields: object;
  readonly lines: readonly string[];
}

/** Undefined for other paths. */
export function statusPage(server: Server, path: string, { headers }: ApiRequest): ApiResponse | undefined {
  if (!statusPaths(server.release).includes(`/${path}`)) return undefined;
  const { kind, fields, lines } = path === 'flagz' ? flagsOf(server) : statusOf(server);
  const accepted: unknown = headers?.['accept'];
  const [, version] =
    (typeof accepted === 'string' && accepted.includes(`as=${kind}`) && /\bv=(v1(?:alpha|beta)1)/.exec(accepted)) || [];
  const raw =
    version === undefined
      ? { contentType: 'text/plain; charset=utf-8', text: ['', `${NAME} ${path}`, WARNING, ...lines, ''].join('\n') }
      : {
          contentType: 'application/json',
          text: JSON.stringify({ kind, apiVersion: `config.k8s.io/${version}`, metadata: { name: NAME }, ...fields }),
        };
  return { code: 200, body: undefined, raw };
}

function statusOf({ sim: { clock }, startedUs, release }: Server): Page {
  const startTime = clock.calendar.timestamp(startedUs);
  const uptimeSeconds = Math.floor((clock.nowUs - startedUs) / 1e6);
  const paths = [...statusPaths(release), '/healthz', '/livez', '/metrics', '/readyz', '/version'].sort();
  const fields = {
    startTime,
    uptimeSeconds,
    goVersion: 'none',
    binaryVersion: release.version.slice(1),
    emulationVersion: release.minor,
    paths,
  };
  const [weekday, day = '', month, year, time] = new Date(startTime).toUTCString().split(/,? /);
  const [minutes, seconds] = [uptimeSeconds / 60, uptimeSeconds].map((count) =>
    String(Math.floor(count) % 60).padStart(2, '0'),
  );
  const lines = [
    '',
    `Started: ${weekday} ${month} ${day.replace(/^0/, ' ')} ${time} UTC ${year}`,
    `Up: ${Math.floor(uptimeSeconds / 3600)} hr ${minutes} min ${seconds} sec`,
    `Go version: ${fields.goVersion}`,
    `Binary version: ${fields.binaryVersion}`,
    `Emulation version: ${fields.emulationVersion}`,
    `Paths: ${paths.join(' ')}`,
  ];
  return { kind: 'Statusz', fields, lines };
}

function flagsOf({ settings, release }: Server): Page {
  const { argv = [], authorizationModes, issuer, serviceRange, nodePorts } = settings;
  const tokens = [
    ...scanFlags(argv, { style: 'pflag', find: (written) => written.replace(/^-+/, ''), valueKind: () => 'optional' }),
  ];
  const given = tokens.flatMap((token, index) => {
    const next = tokens[index + 1];
    return token.type === 'flag'
      ? [[token.flag, token.value ?? (next?.type === 'operand' ? next.word : 'true')] as const]
      : [];
  });
  const flags = {
    'authorization-mode': authorizationModes.join(),
    'feature-gates': Object.entries(release.switches)
      .map((gate) => gate.join('='))
      .join(),
    'service-account-issuer': issuer,
    'service-cluster-ip-range': serviceRange,
    'service-node-port-range': `${nodePorts.first}-${nodePorts.last}`,
    ...Object.fromEntries(given),
  };
  return {
    kind: 'Flagz',
    fields: { flags },
    lines: Object.entries(flags)
      .map((flag) => flag.join('='))
      .sort(),
  };
}
