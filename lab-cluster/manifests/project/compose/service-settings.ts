// Reads the settings of a Compose service that have a short and a long form: its build, ports, commands and health check.
import { cleanPath } from '../../../base/text/clean-path.ts';
import type { FilePlace } from '../project-types.ts';
import { type Entry, entryAt, fieldsOf, itemsAt, pathFrom, textAt, textsAt } from './entries.ts';
import type { Compose, ComposeService } from './read-compose.ts';

export interface ComposeBuild {
  /** Both are absolute. */
  readonly context: string;
  readonly dockerfile: string;
  readonly target: string | undefined;
  readonly args: Readonly<Record<string, string>>;
}

export interface ComposePort {
  readonly port: number;
  readonly protocol: string;
  /** The port on the user's computer, if the file names one. */
  readonly published?: string | undefined;
  readonly place: FilePlace;
}

/** A range such as that of a media server can have thousands of ports. */
export const MAX_RANGE = 20;

export function buildOf(service: Entry): ComposeBuild | undefined {
  const build = entryAt(service, 'build');
  if (build === undefined) return undefined;
  const context = pathFrom(entryAt(build, 'context') ?? build, textAt(build, 'context') ?? '.');
  const args = [...fieldsOf(entryAt(build, 'args'))].map(([name, each]) => [name, textAt(each) ?? `\${${name}}`]);
  const dockerfile = cleanPath(
    `${context}/${textAt(build, 'dockerfile') ?? textAt(service, 'dockerfile') ?? 'Dockerfile'}`,
  );
  return { context, dockerfile, target: textAt(build, 'target'), args: Object.fromEntries(args) };
}

/** Compose names an image that it builds after the project and the service. */
export function imageOf({ name }: Pick<Compose, 'name'>, service: Pick<ComposeService, 'name' | 'entry'>): string {
  return textAt(service.entry, 'image') || `${name}-${service.name.toLowerCase()}`;
}

/** Reads one item of `ports` or `expose`. The result is empty if the item isn't a valid port or range. */
export function portsIn(item: Entry): readonly ComposePort[] {
  const long = `${textAt(item, 'published') ?? ''}:${textAt(item, 'target')}/${textAt(item, 'protocol') ?? 'tcp'}`;
  const [, published, first, last = first, protocol = 'tcp'] =
    /(?:^|([^:]*):)(\d+)(?:-(\d+))?(?:\/(tcp|udp|sctp))?$/i.exec((textAt(item) ?? long).trim()) ?? [];
  const [from, to] = [Number(first), Number(last)];
  if (!(from >= 1 && from <= to && to <= 65_535)) return [];
  const outside = Number.parseInt(published ?? '', 10);
  return Array.from({ length: Math.min(to - from + 1, MAX_RANGE) }, (_, index) => ({
    port: from + index,
    protocol: protocol.toUpperCase(),
    published: outside > 0 ? String(outside + index) : undefined,
    place: item.place,
  }));
}

export function portsOf(service: Entry): readonly ComposePort[] {
  return [...itemsAt(service, 'ports'), ...itemsAt(service, 'expose')].flatMap(portsIn);
}

const PASSWORD_NAME = /PASS(?:WORD|WD|PHRASE)?(?![A-Z])|SECRET|TOKEN|CREDENTIAL|(?:^|_)(?:PWD?|SALT|(?:API)?KEY)$/i;
const SETTING_NAME = /_(?:FILE|PATH|DIR|URL|URI|NAME|LENGTH|TTL)$|EXPIR|ALLOW_|PUBLIC/i;
const WITH_PASSWORD = /:\/\/[^\s/:@]*:[^\s/@]+@|(?:password|pwd)=[^\s;&]/i;

/** Whether a variable is a password, or an address that contains one. */
export function isPassword(name: string, text: string): boolean {
  if (WITH_PASSWORD.test(text)) return true;
  return (
    PASSWORD_NAME.test(name) && !SETTING_NAME.test(name) && !/^(?:|true|false|yes|no|\/run\/secrets\/.*)$/i.test(text)
  );
}

const WORD = /\s*((?:\\[^]|"(?:\\[^]|[^"\\])*"|'[^']*'|[^\s"'\\;&|<>])+)/gy;

/** Splits a command as Compose does: with a shell's quotes, but only up to an operator such as `&&`. */
export function splitCommand(line: string): { readonly words: readonly string[]; readonly rest: string } {
  const found = [...line.matchAll(WORD)];
  const unquoted = (word: string): string =>
    word.replace(
      /\\([^])|"((?:\\[^]|[^"\\])*)"|'([^']*)'/g,
      (_, escaped?: string, double?: string, single?: string) =>
        escaped ?? single ?? (double ?? '').replace(/\\([^])/g, '$1'),
    );
  const end = found.reduce((sum, [whole]) => sum + whole.length, 0);
  return { words: found.map(([, word = '']) => unquoted(word)), rest: line.slice(end).trim() };
}

/** The command of the health check: a script for a shell, or a list of words. */
export function healthCommand(service: Entry): string | readonly string[] | undefined {
  const test = entryAt(service, 'healthcheck', 'test');
  if (textAt(service, 'healthcheck', 'disable') === 'true') return undefined;
  const [form, ...words] = typeof test?.value === 'string' ? ['CMD-SHELL', test.value] : textsAt(test);
  if (words.length === 0) return undefined;
  return form === 'CMD-SHELL' ? words.join(' ') : words;
}

export interface HealthRequest {
  readonly path: string;
  readonly port: number;
  /** The command does nothing else, and fails on an error status, so an httpGet probe can replace it. */
  readonly isPlain: boolean;
}

const PLAIN_OPTION =
  /^(?:-[fsSLqI]+|-nv|-q?O-?|-o|-|\/dev\/null|--(?:fail|silent|show-error|quiet|spider|no-verbose|tries=\d+))$/;

/** The request that a health check with curl or wget sends to its own container. */
export function healthRequest({ name, entry }: Pick<ComposeService, 'name' | 'entry'>): HealthRequest | undefined {
  const command = healthCommand(entry) ?? [];
  const { words, rest } = typeof command === 'string' ? splitCommand(command) : { words: command, rest: '' };
  const [program = '', ...others] = words;
  if (!/(?:^|\/)(?:curl|wget)$/.test(program)) return undefined;
  for (const word of others) {
    const [, host, port = '80', path = '/'] = /^(?:http:\/\/)?([\w.-]+)(?::(\d{1,5}))?(\/[!-#%-~]*)?$/.exec(word) ?? [];
    if (!['localhost', '127.0.0.1', '0.0.0.0', name].includes(host ?? '')) continue;
    const fails = program.endsWith('wget') || others.some((each) => /^(?:-\w*f\w*|--fail)$/.test(each));
    const isAlone =
      /^(?:\|\| *exit 1)?$/.test(rest) && others.every((each) => each === word || PLAIN_OPTION.test(each));
    return { path, port: Number(port), isPlain: fails && isAlone };
  }
  return undefined;
}
