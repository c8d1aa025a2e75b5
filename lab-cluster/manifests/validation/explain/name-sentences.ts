// Explains an invalid name, label or key, and proposes a valid one.
import { valueAt } from '../../../clients/kubectl/values.ts';
import { quotedValue } from './consequences.ts';
import type { Mistake } from './mistake-types.ts';
import { code, faultAndRepair, lastKey } from './words.ts';

type NameRule = readonly [message: RegExp, noun: string, illegal: RegExp, allowed: string];

const LOWERCASE = 'lowercase letters, digits and `-`';
const MIXED = 'letters, digits, `-`, `_` and `.`';

const RULES: readonly NameRule[] = [
  [/prefix part a/, 'key', /[^a-z0-9./-]+/g, 'lowercase letters, digits, `-` and `.` before the `/`'],
  [/name part must consist/, 'key', /[^\w./-]+/g, MIXED],
  [/a qualified name|a valid label key/, 'key', /[^\w./-]+|(?<=\/.*)\//g, `${MIXED}, with at most one \`/\``],
  [/a valid label must/, 'label value', /[^\w.-]+/g, MIXED],
  [/a valid config key/, 'key', /[^\w.-]+/g, MIXED],
  [/a valid HTTP header/, 'header name', /[^A-Za-z0-9-]+/g, 'letters, digits and `-`'],
  [/RFC 1123 subdomain/, 'name', /[^a-z0-9.-]+|[.-]+\.|\.[.-]+/g, 'lowercase letters, digits, `-` and `.`'],
  [/DNS-1035/, 'name', /^[^a-z]+|[^a-z0-9-]+/g, `${LOWERCASE}, with a letter first`],
  [/RFC 1123 label|must not contain dots/, 'name', /[^a-z0-9-]+/g, LOWERCASE],
  [/only alpha-numeric|consecutive hyphens|end with a hyphen/, 'port name', /[^a-z0-9]+/g, LOWERCASE],
];

/** A longer name needs more than other characters. */
const MAX_LENGTH = 253;

/** A similar name that the rule in the message allows. */
export function validName(written: string, message: string): string | undefined {
  const [, , illegal, allowed = ''] = RULES.find(([pattern]) => pattern.test(message)) ?? [];
  if (illegal === undefined || written.length > MAX_LENGTH) return undefined;
  const host = /^(?:https?:\/\/([\w.-]+)|([\w-]+\.[\w.-]+|localhost))(?::\d+)?(?:\/.*)?$/.exec(written);
  const core = host !== null && /: a lowercase RFC 1123 subdomain/.test(message) ? (host[1] ?? host[2] ?? '') : written;
  const name = (allowed.startsWith('lowercase') ? core.toLowerCase() : core)
    .replace(illegal, '-')
    .replace(/^[\W_]+|[\W_]+$/g, '');
  return name === '' || name === written ? undefined : name;
}

export function nameSentence(mistake: Mistake): string | undefined {
  const messages = [mistake, ...mistake.others].map(({ finding }) => finding.message).join('\n');
  const [, noun, , allowed] = RULES.find(([pattern]) => pattern.test(messages)) ?? [];
  const value = valueAt(mistake.object, mistake.path);
  const written =
    quotedValue(mistake)?.replace(/\\(.)/g, (_, sign: string) => (sign === 'n' ? '\n' : sign)) ??
    (typeof value === 'string' ? value : '');
  const limit = /must be no more than (\d+) (?:characters|bytes)/.exec(messages)?.[1];
  if (limit !== undefined)
    return `Shorten ${code(written, 20)} to at most ${limit} characters${allowed ? `, using only ${allowed}` : `. It has ${written.length}`}.`;
  if (noun === undefined) return undefined;
  const fault = `${code(written, 32)} is not a valid ${/^hosts?$/.test(lastKey(mistake.path)) ? 'host name' : noun}.`;
  const name = messages.includes('may have mixed case') ? undefined : validName(written, messages);
  if (name === undefined || name.length > 60) return faultAndRepair(fault, `Use only ${allowed}.`);
  const isOnlyEnds = written.replace(/^[-_.]+|[-_.]+$/g, '') === name;
  return `${faultAndRepair(fault, `Write ${code(name)}.`)} ${isOnlyEnds ? 'Start and end with a letter or digit' : `Use only ${allowed}`}.`;
}
