// Reads where a program without an image file listens, as far as its command line and its variables make that evident.
import { scanFlags } from '../../../base/text/flags.ts';

export interface EvidentPorts {
  readonly ports: readonly number[];
  /** Those of `ports` that only the pod itself reaches. */
  readonly loopbackPorts: readonly number[];
  /** The settings name an address, or start a server whose default address is known. */
  readonly namesAddress: boolean;
}

export interface Start {
  /** The container's whole command line, which names the program. */
  readonly line: string;
  /** The line lacks the image's own entry point, so its first word may be a subcommand. */
  readonly lacksProgram?: boolean;
  /** The arguments of the program. */
  readonly options: readonly string[];
  readonly env: readonly { readonly name: string; readonly value: string }[];
  /** Where it listens if nothing is evident, such as on the ports that the pod declares. */
  readonly assumed: readonly number[];
  /** No other container can have a port that the options name. */
  readonly ownsPorts: boolean;
}

interface Address {
  readonly host: string | undefined;
  readonly port: number | undefined;
}

/**
 * Servers whose options `--host` and `--port` surely name their own address. For other programs, they may name a
 * database.
 */
const SERVERS =
  /(?:^|[\s/])(?:gunicorn|uvicorn|hypercorn|daphne|waitress-serve|flask run|ng serve|vite|next (?:start|dev)|rails s(?:erver)?|artisan serve|runserver)(?:\s|$)/;
/** These npm packages serve a folder. Many other programs have `serve` as a subcommand. */
const FILE_SERVER = /^(?:\S*sh -c )?(?:exec )?(?:npx )?(?:\S*\/)?(?:serve|http-server)(?:\s|$)/;
const BIND_OPTION = /^(?:[\w.-]*[.-])?(?:bind|listen)(?:[._-]?(?:addr|address))?$|^urls$/;
const BIND_VARIABLE =
  /^(?:(?:HTTP_|SERVER_|APP_)?(?:BIND|LISTEN)(?:_ADDR|_ADDRESS)?|ASPNETCORE_URLS|FLASK_RUN_HOST|UVICORN_HOST)$/;
const LOOPBACK = /^(?:127\.[\d.]+|localhost|\[::1\])$/;

export function evidentPorts({ line, lacksProgram = false, options, env, assumed, ownsPorts }: Start): EvidentPorts {
  const isFileServer = !(lacksProgram && line.startsWith('serve')) && FILE_SERVER.test(line);
  const isServer = SERVERS.test(line) || isFileServer;
  const valuesOf = (name: RegExp): readonly string[] => {
    const find = (written: string): string | undefined => (name.test(written.replace(/^-+/, '')) ? written : undefined);
    // Go's programs also accept `-port=80`.
    const words = options.map((word) => word.replace(/^-(?=\w[\w.-]*=)/, '--'));
    const tokens = [...scanFlags(words, { style: 'words', find, valueKind: () => 'required' })];
    return tokens.flatMap((token) => (token.type === 'flag' ? [token.value ?? ''] : []));
  };
  const [port] = valuesOf(isServer ? /^(?:port|p)$/ : /^(?:(?:http|server|listen)[.-])?port$/).flatMap(
    (value) => addressOf(value).port ?? [],
  );
  const ofRunserver = options.includes('runserver')
    ? [options.slice(options.indexOf('runserver') + 1).find((word) => !word.startsWith('-'))]
    : [];
  const given = [
    ...valuesOf(BIND_OPTION).map(addressOf),
    ...(isServer ? valuesOf(/^(?:host|hostname|binding|b|H)$/).map(addressOf) : []),
    ...(isFileServer ? valuesOf(/^l$/).map(addressOf) : []),
    // Django's default host is the loopback address.
    ...ofRunserver.map((text = '8000') => addressOf(/^\d+$/.test(text) ? `127.0.0.1:${text}` : text)),
  ];
  const ofVariables = env.flatMap(({ name, value }) =>
    BIND_VARIABLE.test(name) ? value.split(';').map(addressOf) : [],
  );
  const addresses = (given.length > 0 ? given : ofVariables).map((address) => ({
    ...address,
    port: address.port ?? port,
  }));
  const named = [...addresses.map((address) => address.port), port].filter((each) => each !== undefined);
  // A server with an evident port may still open others, but not if the pod declares only one.
  const isReplaced = isServer && named.length > 0 && new Set(assumed).size === 1 && ownsPorts && !/[&;\n]/.test(line);
  const ports = [...new Set([...(isReplaced ? [] : assumed), ...(ownsPorts ? named : [])])];
  const isLocal = (each: number): boolean => {
    const own = addresses.filter((address) => address.port === each);
    // An option such as --metrics-bind-address without a port says nothing about the other ports.
    const applying =
      own.length > 0 || !(isServer || ports.length === 1)
        ? own
        : addresses.filter((address) => address.port === undefined);
    return applying.length > 0 && applying.every(({ host = '' }) => LOOPBACK.test(host));
  };
  const loopbackPorts = ports.filter(isLocal);
  return { ports, loopbackPorts, namesAddress: isServer || named.length > 0 || loopbackPorts.length > 0 };
}

/** `127.0.0.1:5000`, `http://localhost:80`, `:80`, `80` or `localhost`. */
function addressOf(text: string): Address {
  const [, host, digits] =
    /^(?:\w+:\/\/)?(?!\d+$)(\[[^\]]*\]|[^:/]*)(?::(\d+))?\/?$/.exec(text) ?? /^()(\d+)$/.exec(text) ?? [];
  const port = Number(digits);
  return { host, port: port > 0 && port < 65_536 ? port : undefined };
}
