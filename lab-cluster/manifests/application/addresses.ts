// Finds the hosts and ports that the settings of a container name: in variables, commands, and mounted files.
import { type ContainerSettings, type Setting, settingsOf } from './container-settings.ts';
import { nginxOf } from './listening.ts';
import type { NginxSettings } from './nginx-settings.ts';
import { commandsOf } from './server-commands.ts';
import type { Surroundings } from './surroundings.ts';
import type { PlacedContainer, Workload } from './workload.ts';
import { settingsWithDockerfile } from './dockerfile-settings.ts';

export interface Address {
  readonly host: string;
  readonly port?: number | undefined;
  /** The port is only the usual one of the scheme. */
  readonly isUsualPort?: boolean;
  readonly scheme?: string | undefined;
  readonly setting: Setting;
  /** A mention is the value of an option or key that is named like a host. */
  readonly isNamedHost?: true;
  /** nginx has another server or location for the requests that this address doesn't take, or never uses it. */
  readonly isDispensable?: true;
  readonly variable?: string;
  /** `name` is that of the variable, of the container with the command, or of the file. */
  readonly place: { readonly in: 'variable' | 'command' | 'file' | 'nginx'; readonly name: string };
  /**
   * `start`: the pod does not start without the host. `call`: a command calls it. `setting`: the program is told to
   * call it. `mention`: a text has something that looks like an address.
   */
  readonly use: 'start' | 'call' | 'setting' | 'mention';
}

type Parts = Pick<Address, 'host' | 'port' | 'isUsualPort' | 'scheme' | 'isNamedHost'>;

const USUAL_PORTS = new Map(
  Object.entries({
    http: 80,
    https: 443,
    redis: 6379,
    postgres: 5432,
    postgresql: 5432,
    mysql: 3306,
    mongodb: 27_017,
    amqp: 5672,
    nats: 4222,
  }),
);
const HOST = String.raw`(127\.0\.0\.1|[a-zA-Z][\w.-]{0,252})`;
/** What follows must not continue the name, as `$(ID)` or `{{ .Name }}` would. */
const END = String.raw`(?![\w.$%{<*@:-])`;
const URL_PATTERN = new RegExp(
  String.raw`(?<![a-z\d+])([a-z][a-z\d+]{1,15})://(?:[^\s/@"']{0,200}@)?${HOST}(?::(\d{1,5}))?${END}`,
  'g',
);
const WITH_PORT = new RegExp(String.raw`(?<![^\s,="'\[(@;])${HOST}:(\d{2,5})${END}`, 'g');
const WHOLE = new RegExp(`^${HOST}(?::(\\d{1,5}))?(?:/.*)?$`);
const IN_CONNECTION = new RegExp(String.raw`(?:^|[;\s])(?:host|server|data source)=${HOST}${END}`, 'gi');
const CLUSTER_NAME = /(?<![\w.$%})*-])([a-z][a-z\d.-]{0,200}\.svc(?:\.cluster\.local)?)(?![\w.:$-])/g;
const HOST_VARIABLE =
  /(?:^|[_.-])(?:HOST|HOSTS|HOSTNAME|ADDR|ADDRESS|SERVER|SERVERS|ENDPOINT|URL|URI|BROKERS?)$|^PGHOST$/i;
/**
 * Such variables have the program's own address, one for browsers, or an image. `IMAGE_HOST` is a server of pictures.
 */
const NO_CALL =
  /LISTEN|BIND|ADVERTIS|PUBLIC|EXTERNAL|ALLOW|CORS|ORIGIN|REDIRECT|CALLBACK|NO_PROXY|VIRTUAL|ISSUER|IMAGE(?!S?(?:_[A-Z]+)?_(?:HOST|ADDR|SVC|SERVICE_URL)$)|^HOST(?:NAME)?$/i;
/** Such variables may also hold the name of a product or of the program itself. */
const SERVICE_VARIABLE =
  /(?:^|_)(?:SERVICE|SVC|BACKEND|UPSTREAM|TARGET|MASTER|NODES|SEEDS|HOST_?\d)$|(?:^|_)HOST_(?:NAME|[A-Z]+)$/;
/** `REDIS=cache`. A plain `DB` is more often the name of a database. */
const PRODUCT_VARIABLE = /^(?:REDIS|MONGO(?:DB)?|MYSQL|POSTGRES|MEMCACHED|RABBITMQ|KAFKA|NATS|ELASTICSEARCH)$/;
const BARE_NAME = /^[a-z][a-z\d.-]{0,252}$/;
/** `host: db`, `"db_host": "db"`, `db.host=db` or `--redis-host=redis`. */
const HOST_KEY = new RegExp(
  String.raw`(?<![\w.-])([\w.-]{0,60}host(?:name)?)["']? ?[:=] ?["']?([a-z][a-z\d.-]{0,252})(?![\w$%{<*@:/-])`,
  'gi',
);
/** Kubernetes sets this variable for each Service of the namespace. */
const SERVICE_LINK = /\$[({]?([A-Z][A-Z\d_]{0,62})_SERVICE_HOST\b/g;
const HOST_FIRST = /^(?:nc|ncat|netcat|telnet|nslookup|dig|host|ping|curl|wget|wait-for(?:-it)?(?:\.sh)?)$/;
const HOST_OPTION =
  /^(?:pg_isready|psql|pg_dump|mysql|mysqladmin|mysqldump|mariadb|redis-cli|mongo|mongosh|mongodump)$/;
/** `DB_ADDR=db`, `--server=db` or `"server": "db",`. */
const ASSIGNMENT = /^\s*(?:export |--)?["']?([\w.-]+)["']?(?: ?= ?|: )["']?([^\s"']+?)["']?,?\s*$/;
const NGINX_SERVER = new RegExp(String.raw`(?:^|[{;])\s*(?:server|[a-z]+_pass)\s+${HOST}(?:\s+\w+=\w+)*;`);
/** Simplified: only the beginning of a long text is read, and only the first addresses count. */
const MAX_CHARACTERS = 20_000;
const MAX_ADDRESSES = 100;

export function addressesOf(workload: Workload, placed: PlacedContainer, around: Surroundings): readonly Address[] {
  const settings = settingsOf(workload, placed, around);
  const withImage = settingsWithDockerfile(workload, placed, around);
  const nginx = withImage.files.size === 0 ? undefined : nginxOf(placed.container, withImage, around);
  const read = new Set(nginx?.directives.map(({ file }) => file.source));
  const inFiles = [...settings.files].flatMap(([path, setting]) =>
    read.has(setting.source)
      ? []
      : inFile(setting, around).map(
          (parts): Address => ({ ...parts, setting, place: { in: 'file', name: path }, use: 'mention' }),
        ),
  );
  const all = [
    ...(nginx === undefined ? [] : inNginx(nginx)),
    ...inCommands(settings, placed),
    // A variable of a Dockerfile is often a default for the developer's computer.
    ...inVariables(withImage).map(
      (address): Address => (address.setting.dockerfile === undefined ? address : { ...address, use: 'mention' }),
    ),
    ...inFiles,
    ...bareNames(settings, placed),
  ];
  return all.slice(0, MAX_ADDRESSES);
}

/**
 * The hosts that one line names, for texts that no container may read yet. `key` is the variable or key that holds the
 * line. It leaves out the weak signs of `bareNames`, because a rename changes what it finds.
 */
export function hostsInLine(line: string, key = ''): readonly string[] {
  const [, name = key, value = line] = ASSIGNMENT.exec(line) ?? [];
  const isHostList =
    HOST_VARIABLE.test(name.replace(/(?<=[a-z])(?=[A-Z])/g, '_')) && !NO_CALL.test(name.replace(/^host(?:name)?$/, ''));
  const inList = isHostList ? value.split(',').map((item) => WHOLE.exec(item.trim())?.[1]) : [];
  const operands = line.split(/[;&|()`]/).map((command) => {
    const words = command.replace(/["']| \d?>.*/g, '').split(/\s+/);
    const at = words.findIndex((word) => HOST_FIRST.test(word) || HOST_OPTION.test(word));
    return at < 0 ? undefined : operandOf(words[at] ?? '', words.slice(at + 1))?.host;
  });
  // The image `postgres:16` looks like a host with a port.
  const isImage = /image/i.test(`${key} ${line}`) && !isHostList;
  const inWords = inLines(line.replace(/(--[\w.-]+host) /g, '$1=')).filter(
    ({ port, scheme }) => !isImage || scheme || port === undefined,
  );
  const inConnection = [...line.matchAll(IN_CONNECTION)].map(([, host]) => host);
  const hosts = [
    ...inWords.map(({ host }) => host),
    ...inList,
    ...operands,
    ...inConnection,
    NGINX_SERVER.exec(line)?.[1],
  ];
  return hosts.filter((host) => host !== undefined);
}

function partsOf(host: string, port: string | undefined, scheme?: string): Parts {
  const usual = port === undefined ? USUAL_PORTS.get(scheme ?? '') : undefined;
  return {
    host: host.toLowerCase().replace(/\.$/, ''),
    port: port === undefined ? usual : Number(port),
    isUsualPort: usual !== undefined,
    scheme,
  };
}

function inText(whole: string): readonly Parts[] {
  const text = whole.slice(0, MAX_CHARACTERS);
  if (!text.includes(':') && !text.includes('.svc')) return [];
  const urls = [...text.matchAll(URL_PATTERN)].filter(
    ([, scheme = '']) => !/^(?:file|s3a?|gs|unix|sqlite3?|oci|env|vault)$/.test(scheme),
  );
  const found = [
    ...urls.map(([, scheme, host = '', port]) => partsOf(host, port, scheme)),
    ...[...text.matchAll(WITH_PORT)].map(([, host = '', port]) => partsOf(host, port)),
    ...[...text.matchAll(CLUSTER_NAME)].map(([, host = '']) => partsOf(host, undefined)),
  ];
  return found.slice(0, MAX_ADDRESSES);
}

/** Many workloads may mount one file. */
function inFile({ text }: Setting, around: Surroundings): readonly Parts[] {
  const known = around.index(knownFiles);
  const parts = known.get(text) ?? inLines(text.slice(0, MAX_CHARACTERS).replace(/^[ \t]*(?:#|\/\/).*/gm, ''));
  known.set(text, parts);
  return parts;
}

function inLines(text: string): readonly Parts[] {
  return [...inText(text), ...namedHosts(text)];
}

function namedHosts(text: string): readonly Parts[] {
  const found = /host/i.test(text) ? [...text.matchAll(HOST_KEY)].slice(0, MAX_ADDRESSES) : [];
  return found.flatMap(([, key = '', host = '']) =>
    NO_CALL.test(key) && key !== 'host' ? [] : [{ ...partsOf(host, undefined), isNamedHost: true }],
  );
}

/** Names without a port or scheme. They are only mentions, so they count only if a Service has the name. */
function bareNames({ variables, words, files }: ContainerSettings, { container }: PlacedContainer): readonly Address[] {
  const ofLinks = (text: string): readonly Parts[] =>
    [...text.slice(0, MAX_CHARACTERS).matchAll(SERVICE_LINK)].map(([, name = '']) => ({
      ...partsOf(name.replaceAll('_', '-'), undefined),
      isNamedHost: true,
    }));
  const inWords = words.flatMap((setting, index) => {
    const option = /^--[\w.-]+host$/.test(words[index - 1]?.text ?? '') ? `${words[index - 1]?.text}=` : '';
    // A plain --host is the program's own address, or a name for its certificate.
    const text = `${option}${setting.text.slice(0, MAX_CHARACTERS)}`.replace(/(?<![\w.-])--?host(?:name)?=/g, '');
    const place = { in: 'command', name: container.name } as const;
    return [...namedHosts(text), ...ofLinks(text)].map(
      (parts): Address => ({ ...parts, setting, place, use: 'mention' }),
    );
  });
  const inValues = [...variables].flatMap(([variable, setting]) => {
    const isName =
      (SERVICE_VARIABLE.test(variable) || PRODUCT_VARIABLE.test(variable)) &&
      !NO_CALL.test(variable) &&
      BARE_NAME.test(setting.text);
    const found: readonly Parts[] = isName
      ? [{ ...partsOf(setting.text, undefined), isNamedHost: true }]
      : ofLinks(setting.text);
    return found.map(
      (parts): Address => ({ ...parts, setting, variable, place: { in: 'variable', name: variable }, use: 'mention' }),
    );
  });
  // A mounted Secret or ConfigMap has one file for each key.
  const inFiles = [...files].flatMap(([name, setting]): readonly Address[] =>
    /[/._-]host$/i.test(name) && BARE_NAME.test(setting.text.trim())
      ? [
          {
            ...partsOf(setting.text.trim(), undefined),
            isNamedHost: true,
            setting,
            place: { in: 'file', name },
            use: 'mention',
          },
        ]
      : [],
  );
  return [...inWords, ...inValues, ...inFiles];
}

function knownFiles(): Map<string, readonly Parts[]> {
  return new Map();
}

function inVariables({ variables }: ContainerSettings): readonly Address[] {
  return [...variables].flatMap(([name, setting]) => {
    const { text } = setting;
    if (NO_CALL.test(name)) return [];
    const isHostName = HOST_VARIABLE.test(name);
    const pair = variables.get(name.replace(/(?:HOST|HOSTNAME|ADDR|ADDRESS|SERVER|URL)$/, 'PORT'));
    const paired = pair !== setting && /^\d{1,5}$/.test(pair?.text ?? '') ? pair : undefined;
    const address = (parts: Parts, isSetting: boolean): Address => {
      const isPaired = paired !== undefined && (parts.port === undefined || parts.isUsualPort === true);
      return {
        ...parts,
        ...(isPaired && { port: Number(paired.text), isUsualPort: false }),
        setting: isPaired && paired.isSecret ? { ...setting, isSecret: true } : setting,
        variable: name,
        place: { in: 'variable', name },
        use: isSetting ? 'setting' : 'mention',
      };
    };
    const found = inText(text).map((parts) =>
      address(parts, !text.trim().includes('\n') && (isHostName || parts.scheme !== undefined)),
    );
    if (found.length > 0) return found;
    const inConnection = [...text.slice(0, MAX_CHARACTERS).matchAll(IN_CONNECTION)].map(([, host = '']) =>
      address(partsOf(host, undefined), true),
    );
    const host = isHostName && !/^(?:true|false|none|null|yes|no)$/i.test(text) ? WHOLE.exec(text)?.[1] : undefined;
    return host === undefined ? inConnection : [address(partsOf(host, undefined), true)];
  });
}

function inCommands({ words, variables }: ContainerSettings, { role, container }: PlacedContainer): readonly Address[] {
  const place = { in: 'command', name: container.name } as const;
  return commandsOf(words).flatMap((command) => {
    const setting = command.at(-1)?.setting;
    let isSecret = command.some((word) => word.setting.isSecret);
    const texts = command.map(({ text }) =>
      text.replace(/\$(?:\{(\w+)\}|(\w+))/g, (written, braced?: string, bare?: string) => {
        const variable = variables.get(braced ?? bare ?? '');
        isSecret ||= variable?.isSecret === true;
        return variable?.text.slice(0, 300) ?? written;
      }),
    );
    const [program = '', ...rest] = texts;
    if (setting === undefined || /^(?:echo|printf)$/.test(program)) return [];
    const isClient = HOST_FIRST.test(program) || HOST_OPTION.test(program);
    const waits = role === 'init' && command[0]?.isRepeated === true;
    const inWords = command.flatMap((word, index) =>
      NO_CALL.test(`${texts[index - 1] ?? ''} ${texts[index]?.split('=')[0]}`)
        ? []
        : inText(texts[index] ?? '').map((parts) => ({ parts, word })),
    );
    const operand =
      isClient && !inWords.some(({ parts }) => parts.port !== undefined) ? operandOf(program, rest) : undefined;
    const found = operand === undefined ? inWords : [{ parts: operand, word: { setting } }];
    return found.map(({ parts, word }): Address => {
      const use = isClient ? (waits ? 'start' : 'call') : parts.scheme === undefined ? 'mention' : 'setting';
      return { ...parts, setting: { ...word.setting, isSecret }, place, use };
    });
  });
}

/** The host of `nc -z db 5432`, `curl shop/health` or `psql -h db`. */
function operandOf(program: string, words: readonly string[]): Parts | undefined {
  const line = ` ${words.join(' ')}`;
  if (HOST_OPTION.test(program)) {
    const host = WHOLE.exec(/ (?:-h ?|--host[ =])(\S+)/.exec(line)?.[1] ?? '')?.[1];
    return host === undefined ? undefined : partsOf(host, / (?:-[pP] |--port[ =])(\d+)(?: |$)/.exec(line)?.[1]);
  }
  if (program.startsWith('n') && / -\w*l/.test(line)) return undefined;
  const isWeb = program === 'curl' || program === 'wget';
  const operands = line
    .replace(isWeb ? / (?:-\w*[oOHdXuAwmT]|--(?:header|output|data|request|user)) \S+/g : / -\w*[wWcit] \S+/g, '')
    .split(' ');
  const [first = '', second = '', ...others] = operands.filter((word) => word !== '' && !word.startsWith('-'));
  const [, host, port] = WHOLE.exec(first) ?? [];
  if (host === undefined || (isWeb && second !== '') || others.length > 0) return undefined;
  return partsOf(host, port ?? /^\d+$/.exec(second)?.[0], isWeb ? 'http' : undefined);
}

/**
 * nginx resolves these hosts at its start, and ends if one is unknown. With a variable, it resolves them for each
 * request.
 */
function inNginx({ directives }: NginxSettings): readonly Address[] {
  const upstreams = new Set(directives.flatMap(({ name, values }) => (name === 'upstream' ? values : [])));
  const hasFallback = directives.some(
    ({ name, values }) => name === 'error_page' && values.includes('502') && values.some((each) => /^[=@]/.test(each)),
  );
  return directives.flatMap(({ name, values, parent, file }, index): readonly Address[] => {
    const isUpstream = name === 'server' && parent === 'upstream';
    if (!isUpstream && !/^(?:proxy|fastcgi|uwsgi|grpc)_pass$/.test(name)) return [];
    const [, scheme, rest = ''] = /^(?:(\w+):\/\/)?(.*)$/s.exec(values[0] ?? '') ?? [];
    const [, host, port] = WHOLE.exec(rest) ?? [];
    if (host === undefined || (!isUpstream && upstreams.has(host))) return [];
    const use = rest.includes('$') || values.includes('resolve') ? 'setting' : 'start';
    const isDispensable = hasFallback || (isUpstream && !isOnlyServer(directives, index));
    const parts = { ...partsOf(host, port, scheme ?? 'http'), ...(isDispensable && { isDispensable }) };
    return [{ ...parts, setting: file, place: { in: 'nginx', name: '' }, use }];
  });
}

/** Whether the `server` at this index is alone in its `upstream` block, and requests are passed to that block. */
function isOnlyServer(directives: NginxSettings['directives'], index: number): boolean {
  const start = directives.findLastIndex(({ name }, at) => at < index && name === 'upstream');
  const end = directives.findIndex(({ parent }, at) => at > index && parent !== 'upstream');
  const servers = directives.slice(start, end < 0 ? undefined : end).filter(({ name }) => name === 'server');
  const isUsed = directives.some(
    ({ name, values: [target = ''] }) =>
      name.endsWith('_pass') && target.replace(/^\w+:\/\//, '').split(/[/$]/)[0] === directives[start]?.values[0],
  );
  return servers.length === 1 && isUsed;
}
