// Knows where well-known commands listen: development servers, options with an address, and commands that open no port.
import type { ContainerSettings, Setting } from './container-settings.ts';
import { baseName, isShellName, shellCallOf } from './hazards/reading/command-lines.ts';
import { statementsOf } from './hazards/reading/script.ts';

/** A loopback address at which a program listens, so that only its own pod reaches it. */
export interface Loopback {
  readonly address: string;
  /** Absent: the settings do not name it. */
  readonly port?: number | undefined;
  /** The setting that has the address, or the command that has it as its default. */
  readonly setting: Setting;
  /** False if the address could also be that of a server which the program calls. */
  readonly isSure: boolean;
  /** If the address is a default: the option or subcommand that sets another one, such as `--host`. */
  readonly lacks?: string | undefined;
}

export interface CommandPorts {
  /** Empty: the command opens no port. */
  readonly ports: readonly number[];
  readonly program: Program;
}

/** With neither `name` nor `container`, it is a command that starts no server. */
export interface Program {
  readonly name?: string;
  /** For an unknown program. */
  readonly container?: string;
  readonly dockerfile?: string;
}

export function programName({ name, container, dockerfile }: Program): string {
  const own = name ?? (container === undefined ? 'its command' : `the container ${container}`);
  return dockerfile === undefined ? own : `${own} (from ${dockerfile})`;
}

interface Word {
  readonly text: string;
  readonly setting: Setting;
  /** Its command is in a `while` or `until` loop. */
  readonly isRepeated?: boolean;
}

const LOOPBACK = /^(?:\w+:\/\/)?(127\.0\.0\.1|localhost|\[?::1\]?)(?::(\d+))?\/?$/;
const ANY_ADDRESS = /0\.0\.0\.0|\[::\]/;
const BIND_OPTION =
  /^--?(?:[\w.-]*[.-])?(?:bind|listen)(?:[._-]?(?:addr|address|host|ip|ip_all|client-urls))?$|^--(?:server\.address|urls)$/;
const BIND_VARIABLE =
  /^(?:\w+_)?(?:BIND|LISTEN)(?:_(?:ADDR|ADDRESS|HOST|IP))?$|^(?:ASPNETCORE_URLS|FLASK_RUN_HOST|UVICORN_HOST|GF_SERVER_HTTP_ADDR)$/;
/** Commands and words of the shell that open no port. */
const QUIET =
  /^(?:sleep|tail|echo|printf|date|cat|touch|true|false|:|test|\[|break|continue|wait|trap|exit|env|printenv|ls|mkdir|cp|rm|hostname|set|cd|export|curl|wget|nslookup|ping|pause)$/;

/** Servers that listen only on the loopback address unless an option or a variable says otherwise. */
const LOCAL_SERVERS = [
  { command: /(?:^| )flask (?:.* )?run(?: |$)/, options: ['--host', '-h'], variable: /^FLASK_RUN_HOST$/, port: 5000 },
  { command: /(?:^| )uvicorn /, options: ['--host'], variable: /^UVICORN_HOST$/, port: 8000 },
  { command: /(?:^| )ng serve(?: |$)/, options: ['--host'], port: 4200 },
  { command: /(?:^| )vite(?: dev| serve)?(?: -|$)/, options: ['--host'], port: 5173 },
  { command: /(?:^| )kubectl proxy(?: |$)/, options: ['--address'], port: 8001 },
  { command: /(?:^| )hugo server(?: |$)/, options: ['--bind'], port: 1313 },
  { command: /(?:^| )jupyter[ -](?:lab|notebook)(?: |$)/, options: ['--ip'], port: 8888, hasFile: true },
  { command: /(?:^| )gunicorn /, options: ['--bind', '-b'], port: 8000, hasFile: true },
  { command: /(?:^| )(?:rails s(?:erver)?|puma)(?: |$)/, options: ['--binding', '-b'], port: 3000, hasFile: true },
  { command: /(?:^| )http\.server(?: |$)/, options: ['--bind', '-b'], port: 8000, hasFile: true },
  { command: /^php /, options: ['-S'], port: 8000, hasFile: true },
];

/** The simple commands of a command line. A here-document is the last word of its command. */
export function commandsOf(words: readonly Setting[]): readonly (readonly Word[])[] {
  const { isInline, operands } = shellCallOf(words);
  const script = isInline && isShellName(words[0]?.text ?? '') ? operands[0] : undefined;
  const statements = script && statementsOf(script.text);
  if (script === undefined || statements === undefined)
    return [words.map((setting, index) => ({ text: index === 0 ? programIn(setting.text) : setting.text, setting }))];
  return statements.flatMap(({ words: [program, ...rest], inputs, loop = 'for' }) =>
    program === undefined
      ? []
      : [
          [baseName(program), ...rest, ...inputs].map((text) => ({
            text,
            setting: script,
            isRepeated: loop !== 'for',
          })),
        ],
  );
}

/** Without the image's entry point, the first word may be an option, whose value can have slashes too. */
function programIn(first: string): string {
  return first.startsWith('-') ? first : baseName(first);
}

/** All ports of a command line. Undefined if it starts a program that is not known here. */
export function portsOfCommand(words: readonly Setting[]): CommandPorts | undefined {
  const commands = commandsOf(words).map((command) => command.map(({ text }) => text));
  const servers = commands.filter(
    ([name = '', operand]) => !QUIET.test(name) || (name === 'env' && operand !== undefined),
  );
  if (servers.length === 0) return { ports: [], program: {} };
  const [server = []] = servers;
  const [, rest] = /^python[\d.]* (?:-u )?-m (?:http\.server|SimpleHTTPServer)(.*)$/s.exec(server.join(' ')) ?? [];
  if (servers.length > 1 || rest === undefined || rest.includes('$')) return undefined;
  return { ports: [Number(/ (\d+)(?: |$)/.exec(rest)?.[1] ?? 8000)], program: { name: 'http.server' } };
}

export function loopbacksOf({ words, variables, hasAllVariables }: ContainerSettings): readonly Loopback[] {
  const inCommands = commandsOf(words).flatMap((command): readonly Loopback[] => {
    const line = command.map(({ text }) => text).join(' ');
    const [first] = command;
    if (first === undefined || QUIET.test(first.text) || /^(?:pip[\d.]*|apk|apt|apt-get|npm)$/.test(first.text))
      return [];
    const server = LOCAL_SERVERS.find((each) => each.command.test(line));
    const port =
      Number(/ (?:--port|-p)[ =](\d+)/.exec(line)?.[1] ?? /http\.server.* (\d+)(?: |$)/.exec(line)?.[1]) ||
      server?.port;
    const given = optionValues(command, (name) => server?.options.includes(name) ?? BIND_OPTION.test(name));
    if (given.length > 0)
      return ANY_ADDRESS.test(line) && port === undefined ? [] : given.flatMap((word) => loopbackIn(word, port, true));
    const django = /manage\.py runserver(?: --\S+)*(?: (\d+)| (?:127\.0\.0\.1|localhost):(\d+))?(?: --\S+)*$/.exec(
      line,
    );
    const local = { address: '127.0.0.1', setting: first.setting, isSure: true };
    if (django !== null) {
      const number = Number(django[1] ?? django[2] ?? 8000);
      return [{ ...local, port: number, lacks: 'runserver' }];
    }
    if (server === undefined || server.options.some((option) => line.includes(` ${option}`))) return [];
    if (server.hasFile === true || line.includes('$')) return [];
    if (
      server.variable !== undefined &&
      (!hasAllVariables || [...variables.keys()].some((name) => server.variable.test(name)))
    )
      return [];
    // The image may set the variable.
    return [{ ...local, port, isSure: server.variable === undefined, lacks: server.options[0] }];
  });
  const inVariables = [...variables].flatMap(([name, setting]) =>
    BIND_VARIABLE.test(name) && !setting.isSecret ? loopbackIn({ text: setting.text, setting }, undefined, false) : [],
  );
  return [...inCommands, ...inVariables];
}

function optionValues(command: readonly Word[], isWanted: (name: string) => boolean): readonly Word[] {
  return command.flatMap(({ text, setting }, index) => {
    const [name = '', value] = text.split('=', 2);
    if (!isWanted(name)) return [];
    return value === undefined ? command.slice(index + 1, index + 2) : [{ text: value, setting }];
  });
}

function loopbackIn({ text, setting }: Word, usualPort: number | undefined, isSure: boolean): readonly Loopback[] {
  const [, address, port] = LOOPBACK.exec(text) ?? [];
  return address === undefined
    ? []
    : [{ address, port: port === undefined ? usualPort : Number(port), setting, isSure }];
}
