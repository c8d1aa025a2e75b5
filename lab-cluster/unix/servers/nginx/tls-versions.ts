// The versions of TLS that a server of nginx accepts: those of `ssl_protocols`, or the default of its release.
import type { Bytes, Process } from '../../program.ts';
import { TLS_VERSIONS } from '../../sockets/tls.ts';
import { ConfigurationError } from './configuration.ts';
import type { Scope } from './scope.ts';

/** Several directives in one block add up. */
export function readProtocols(process: Process, scope: Scope): readonly string[] {
  const known = ['SSLv2', 'SSLv3', ...TLS_VERSIONS];
  const named = scope.inherited('ssl_protocols').flatMap(({ values, at }) =>
    values.map((value) => {
      const version = known.find((each) => each.toLowerCase() === value.toLowerCase());
      if (version === undefined) throw new ConfigurationError(`invalid value "${value}" in ${at}`);
      return version;
    }),
  );
  if (named.length > 0) return named;
  return isBefore(process, 23, 4) ? ['TLSv1.2'] : TLS_VERSIONS;
}

/** Before 1.29.2, nginx chooses the version before it knows the name, so the default server of the port decides. */
export function nameForProtocols(process: Process, serverName: Bytes): Bytes {
  return isBefore(process, 29, 2) ? '' : serverName;
}

export function isBefore({ environment }: Process, minor: number, patch: number): boolean {
  const [, ownMinor, ownPatch] = /^1\.(\d+)(?:\.(\d+))?/.exec(environment.get('NGINX_VERSION') ?? '') ?? [];
  return Number(ownMinor) < minor || (Number(ownMinor) === minor && Number(ownPatch) < patch);
}
