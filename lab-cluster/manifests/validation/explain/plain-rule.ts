// Turns any message of the API server's validation into a sentence, without the field's path, the quoted value and
// regular expressions.
import { upperFirst } from '../../../base/text/phrases.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import type { Mistake } from './mistake-types.ts';
import { code, subjectOf } from './words.ts';

/** The rule in a message such as `Invalid value: {"a":1}: must not be set`. */
export function detailOf({ finding: { message } }: Pick<Mistake, 'finding'>): string {
  const [line = ''] = message.split('\n');
  const rest = line.replace(
    /^(?:(?:Required|Invalid|Unsupported|Duplicate) value|Forbidden|Not found|Too long|Too many)(?:: |$)/,
    '',
  );
  if (
    /^(?:Required|Forbidden|Too long)/.test(line) ||
    !/^(?:["{[]|(?:-?\d[\d.e+-]*|null|true|false)(?::|$))/.test(rest)
  )
    return rest;
  // The value is compact JSON, so only its strings can contain a colon and a space.
  for (const match of rest.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|: /g))
    if (match[0] === ': ') return rest.slice(match.index + 2);
  return '';
}

const REWORDINGS: readonly (readonly [RegExp, string])[] = [
  [/^\S* ?in body should/, 'must'],
  [/^\S* ?in body /, ''],
  [/^"[^"]*" (?=must)/, ''],
  [/ ?\(regex used for validation is '.*?'\)/g, ''],
  [/,? *regex used for validation is '.*?'\)/g, ')'],
  [/ and match regex .*/, ', and be words with dots between them'],
  [/greater than or equal to/g, 'at least'],
  [/less than or equal to/g, 'at most'],
  [/, (?:both )?inclusive/, ''],
  [/,? \(e\.g\. ([^)]*)\)/g, ', such as $1'],
  [/\b(?:may|can) not\b/g, 'cannot'],
  [/^should\b/, 'must'],
  [/(?<=\b(?:be|is|are|if|not) )specified\b/g, 'set'],
  [/Invalid value: /g, ''],
  [/ with \.$/, ' with a dot'],
  [/^field (?=can)/, ''],
  [/\bnon-nil\b/, 'set'],
  [/(?<=be |or )(?:nil|undefined)\b/, 'left out'],
  [/\bchars\b/, 'characters'],
  [/\bbool\b/, 'boolean'],
  [/\b1 (item|character)s\b/, '1 $1'],
  [/\b1 properties\b/, '1 entry'],
  [/ERROR: <input>:\d+:\d+: /g, ''],
  [/strconv\.\w+: /g, ''],
  [/(?<![\w`])'([^'`\s]+)'(?!\w)/g, '`$1`'],
  [/ {2,}/g, ' '],
  [/[.\s]+$/, ''],
];

export function plainRule(mistake: Mistake): string {
  const { path, object, finding } = mistake;
  const rule = REWORDINGS.reduce((text, [pattern, words]) => text.replace(pattern, words), detailOf(mistake));
  const [subject, value] = [subjectOf(path), valueAt(object, path)];
  const inSentence = subject.replace(/^This/, 'this');
  if (rule === '') {
    if (finding.reason === 'FieldValueRequired')
      return value === 0 ? `${subject} cannot be 0.` : `${subject} is empty. Fill it in.`;
    if (finding.reason === 'FieldValueNotFound')
      return `Nothing here is named ${code(value)}. Correct the name, or define it.`;
    return `${subject} is not allowed like this. Change it, or remove it.`;
  }
  const isUnwanted =
    /^(?:(?:cannot|must not|may only|can only) be (?:set(?! to)|used)|must be (?:left out|empty))\b/.test(rule);
  if (isUnwanted && value !== undefined) return `Remove ${inSentence}. It ${rule}.`;
  if (/^(?:only |not )allowed/.test(rule)) return `Remove ${inSentence}. It is ${rule}.`;
  if (/^(?:must|may|can|cannot|is|does|doesn't|has|requires|exists)\b/.test(rule)) return `${subject} ${rule}.`;
  if (rule.startsWith('not ')) return `${subject} is ${rule}.`;
  const [word = ''] = rule.split(' ');
  const isField = word === path.at(-1) || word === 'name' || /^[a-z]+[A-Z.][\w.]*$/.test(word);
  return `${isField ? code(word) + rule.slice(word.length) : upperFirst(rule)}.${/\b(?:must|should|required|only|cannot)\b/.test(rule) ? '' : ` Change ${inSentence}.`}`;
}
