// Reads where the settings tell a program to listen, also an unknown one: its port, and a loopback address in its files
// or script.
import type { ContainerSettings, Setting } from './container-settings.ts';
import { commandsOf, type Loopback } from './server-commands.ts';

const PORT_VARIABLE = /^(?:PORT|(?:SERVER|HTTP|APP|LISTEN|GF_SERVER_HTTP|FLASK_RUN|UVICORN)_PORT|PGPORT)$/;
const PORT_OPTION =
  / (?:--?(?:server[.-]|http[.-]|listen[.-])?port[ =]|(?:--?(?:listen|bind|addr)|-b|-S|runserver)[ =][\w.]*:)(\d{2,5})(?= |$)/g;
const SMALL_SERVER = /^(?:busybox )?(?:httpd|nc -\w*l\w*|redis-server|postgres|memcached)(?: .*)? -p (\d{2,5})(?= |$)/g;
const CLIENT = /^(?:psql|pg_\w+|mysql|mysqladmin|mariadb|redis-cli|mongo|mongosh|curl|wget|echo|wait-for.*)$/;
const LOCAL = String.raw`(127\.0\.0\.1|localhost)`;
/** The forms of Redis, MySQL, PostgreSQL and MongoDB. */
const BIND_LINE = new RegExp(
  String.raw`^[ \t]*(?:bind|bind[-_]address|listen_addresses|bindIp)[ \t:=]+["']?${LOCAL}(?:[ ,]+-?::1)?["']?[ \t]*$`,
  'm',
);
/** Node's `listen`, Python's servers, and Flask's or uvicorn's `run`. */
const IN_SCRIPT = [
  new RegExp(String.raw`\.listen\( ?\w{1,20}, ?["']${LOCAL}["']`),
  new RegExp(String.raw`(?:Server|\.bind)\( ?\( ?["']${LOCAL}["']`),
  new RegExp(String.raw`\.run\([^()\n]{0,80}host ?= ?["']${LOCAL}["']`),
];

/** The port that a variable or an option names as the program's own. Undefined if none does, or if they disagree. */
export function toldPortOf({ variables, words }: ContainerSettings): number | undefined {
  // Beside PGHOST, PGPORT is the port of the server that the program calls.
  const isOwn = (name: string): boolean => PORT_VARIABLE.test(name) && !(name === 'PGPORT' && variables.has('PGHOST'));
  const inVariables = [...variables].flatMap(([name, { text, isSecret }]) =>
    isOwn(name) && /^\d{2,5}$/.test(text) && !isSecret ? [text] : [],
  );
  const inOptions = commandsOf(words).flatMap((command) => {
    if (CLIENT.test(command[0]?.text ?? '') || command.some(({ setting }) => setting.isSecret)) return [];
    const line = command.map(({ text }) => text).join(' ');
    return [...` ${line}`.matchAll(PORT_OPTION), ...line.matchAll(SMALL_SERVER)].map(([, port]) => port);
  });
  const [port, ...others] = new Set([...inVariables, ...inOptions]);
  return port === undefined || others.length > 0 ? undefined : Number(port);
}

/** None of them is sure, because the program may not read the file, or an option may override it. */
export function writtenLoopbacksOf({ variables, words, files }: ContainerSettings): readonly Loopback[] {
  if (words.some(({ text }) => /0\.0\.0\.0|bind_ip_all/.test(text))) return [];
  const found = (setting: Setting, patterns: readonly RegExp[]): readonly Loopback[] => {
    const address = patterns.map((pattern) => pattern.exec(setting.text)?.[1]).find(Boolean);
    return address === undefined || setting.isSecret ? [] : [{ address, setting, isSure: false }];
  };
  // Beside the name of a database or a user, HOST is the server that the program calls.
  const host = [...variables.keys()].some((name) => /^(?:USER|PASSWORD|DATABASE|DB)/.test(name))
    ? undefined
    : variables.get('HOST');
  return [
    ...[...files.values()].flatMap((file) => found(file, [BIND_LINE, ...IN_SCRIPT])),
    ...words.flatMap((word) => found(word, IN_SCRIPT)),
    ...(host === undefined ? [] : found(host, [new RegExp(`^${LOCAL}$`)])),
  ];
}
