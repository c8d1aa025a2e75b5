// Knows the commands with which users test the network, and words them for a record.
import { toText } from '../../../unix/bytes.ts';
import { withoutLogin } from '../../../unix/http/url.ts';
import type { Bytes } from '../../../unix/open-file.ts';

/** They ask for a name without opening a connection. */
const LOOKUP_TOOLS = new Set(['nslookup', 'dig', 'host', 'getent', 'ping', 'traceroute']);
const NETWORK_TOOLS = new Set([...LOOKUP_TOOLS, 'curl', 'wget', 'nc', 'ncat', 'netcat', 'telnet']);
/** The options of curl and wget whose value may be a password, a token or a form. */
const PRIVATE_OPTION =
  /^(-[sSkLvifG]*[uUHdbF]|--[\w-]*(?:user|pass|header|data|json|cookie|form|bearer)[\w-]*=?)(.*)$/s;
const MAX_LENGTH = 120;

export function isLookupTool(argv: readonly Bytes[]): boolean {
  return LOOKUP_TOOLS.has(programOf(argv));
}

export function isNetworkTool(argv: readonly Bytes[]): boolean {
  return NETWORK_TOOLS.has(programOf(argv));
}

/**
 * The shell has put in the values of variables. So other programs, whose options we do not know, show only their name.
 */
export function commandText(argv: readonly Bytes[]): string {
  const program = programOf(argv);
  if (!isNetworkTool(argv)) return program;
  const words = argv.slice(1).map(toText);
  const shown =
    program === 'curl' || program === 'wget'
      ? words.map((word, index) => publicPart(word, words[index - 1] ?? ''))
      : words;
  const text = [program, ...shown].join(' ').replaceAll(/\s+/g, ' ');
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}

function publicPart(word: string, before: string): string {
  const [, option = '', value = word] = PRIVATE_OPTION.exec(word) ?? [];
  const isPrivate = option === '' ? PRIVATE_OPTION.exec(before)?.[2] === '' : value !== '';
  if (isPrivate && !/^host:/i.test(value)) return `${option}…`;
  return withoutLogin(word).replace(/^[^/@]*:[^/@]*@/, '');
}

function programOf([path = '']: readonly Bytes[]): string {
  return toText(path.slice(path.lastIndexOf('/') + 1));
}
