// The values of a JSON schema's keyword `format` that Helm checks. Simplified: for a rare mistake, the reason can
// differ from Helm's.
import { goRegex } from '../../../../base/text/user-pattern.ts';
import { parseGoUrl } from '../../../../api/shared/go/parse-url.ts';
import { parseIp } from '../../../../base/text/ip.ts';
import { parseVersion } from '../../functions/semver/version.ts';
import { parseTime } from '../../functions/time/parse-time.ts';
import { singleQuoted } from './schema-errors.ts';

type Problem = string | undefined;

const FORMATS: ReadonlyMap<string, (text: string) => Problem> = new Map(
  Object.entries({
    email: emailProblem,
    hostname: hostProblem,
    ipv4: ipv4Problem,
    ipv6: (text: string) =>
      text.includes(':') ? (parseIp(text) === undefined ? 'invalid address' : undefined) : 'missing colon',
    uri: uriProblem,
    iri: uriProblem,
    'uri-reference': referenceProblem,
    'iri-reference': referenceProblem,
    'uri-template': (text: string) =>
      urlProblem(text) ?? (/[{}]/.test(text.replace(/\{[^{}/]*\}/g, '')) ? 'no matching closing brace' : undefined),
    uuid: (text: string) =>
      /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i.test(text) ? undefined : 'must have 5 elements',
    duration: durationProblem,
    date: dateProblem,
    time: timeProblem,
    'date-time': dateTimeProblem,
    period: periodProblem,
    semver: versionProblem,
    'json-pointer': pointerProblem,
    'relative-json-pointer': (text: string) =>
      /^(?:0(?!\d)|[1-9])/.test(text)
        ? pointerProblem(text.replace(/^\d+(?:#$)?/, ''))
        : 'must start with non-negative integer',
    regex: (text: string) => problemOf(goRegex(text)),
  }),
);

/** Undefined if the text fits, or if Helm does not know the format. */
export function formatProblem(format: string, text: string): Problem {
  return FORMATS.get(format)?.(text);
}

function problemOf(result: object | string): Problem {
  return typeof result === 'string' ? result : undefined;
}

function prefixed(prefix: string, problem: Problem): Problem {
  return problem && `${prefix}: ${problem}`;
}

function emailProblem(text: string): Problem {
  const at = text.lastIndexOf('@');
  if (at < 0) return 'missing @';
  const [user, host] = [text.slice(0, at), text.slice(at + 1)];
  const wrong = /^".*"$/.test(user) ? undefined : /[^\w.!#$%&'*+/=?^`{|}~-]/.exec(user)?.[0];
  return wrong === undefined
    ? prefixed('invalid domain', hostProblem(host))
    : `invalid character ${singleQuoted(wrong)}`;
}

function hostProblem(host: string): Problem {
  for (const label of host.replace(/\.$/, '').split('.')) {
    if (label.length < 1 || label.length > 63) return 'label must be 1 to 63 characters long';
    if (label.startsWith('-') || label.endsWith('-'))
      return `label ${label.startsWith('-') ? 'starts' : 'ends'} with hyphen`;
    const wrong = /[^a-z\d-]/i.exec(label)?.[0];
    if (wrong !== undefined) return `invalid character ${singleQuoted(wrong)}`;
  }
  return undefined;
}

function ipv4Problem(text: string): Problem {
  if (text.split('.').length !== 4 || text.includes(':')) return 'expected four decimals';
  return parseIp(text) === undefined ? 'decimal must be between 0 and 255' : undefined;
}

function urlProblem(text: string): Problem {
  return problemOf(parseGoUrl(text));
}

function uriProblem(text: string): Problem {
  return urlProblem(text) ?? (/^[a-z][\w+.-]*:/i.test(text) ? undefined : 'relative url');
}

function referenceProblem(text: string): Problem {
  return text.includes('\\') ? 'contains \\' : urlProblem(text);
}

function durationProblem(text: string): Problem {
  if (!text.startsWith('P')) return 'must start with P';
  if (text === 'P') return 'nothing after P';
  const [valid = ''] =
    /^P(?:\d+W$|(?:\d+Y)?(?:\d+M)?(?:\d+D)?(?:T(?=\d)(?:\d+H)?(?:\d+M)?(?:\d+S)?)?)/.exec(text) ?? [];
  if (valid === text) return undefined;
  const [, digits, unit = ''] = /^(\d*)(.?)/s.exec(text.slice(valid.length)) ?? [];
  return digits === '' ? 'missing number' : unit === '' ? 'missing unit' : `invalid unit ${singleQuoted(unit)}`;
}

function dateProblem(text: string): Problem {
  return problemOf(parseTime('2006-01-02', text));
}

function timeProblem(text: string): Problem {
  if (text.length < 9) return 'less than 9 characters long';
  if (!/^..:..:/.test(text)) return 'missing colon in correct place';
  const offset = /^(?:[01]\d|2[0-3]):[0-5]\d:(?:[0-5]\d|60)(?:\.\d+)?(.*)/s.exec(text)?.[1];
  if (offset === undefined) return 'hour/min/sec out of range';
  if (/^(?:Z|[-+](?:[01]\d|2[0-3]):[0-5]\d)$/i.test(offset)) return undefined;
  return offset.length === 6 ? 'hour/min in offset out of range' : 'offset must be 6 characters long';
}

function dateTimeProblem(text: string): Problem {
  if (text.length < 20) return 'less than 20 characters long';
  if (text.charAt(10).toUpperCase() !== 'T') return '11th character must be t or T';
  return (
    prefixed('invalid date element', dateProblem(text.slice(0, 10))) ??
    prefixed('invalid time element', timeProblem(text.slice(11)))
  );
}

function periodProblem(text: string): Problem {
  const slash = text.indexOf('/');
  if (slash < 0) return 'missing slash';
  const [start, end] = [text.slice(0, slash), text.slice(slash + 1)];
  if (start.startsWith('P'))
    return prefixed('invalid start', durationProblem(start)) ?? prefixed('invalid end', dateTimeProblem(end));
  return (
    prefixed('invalid start', dateTimeProblem(start)) ??
    prefixed('invalid end', (end.startsWith('P') ? durationProblem : dateTimeProblem)(end))
  );
}

function versionProblem(text: string): Problem {
  const numbers = text.replace(/[-+].*/s, '').split('.');
  if (numbers.length !== 3) return 'versionCore must have 3 numbers separated by dot';
  for (const [at, name] of ['major', 'minor', 'patch'].entries()) {
    if (/^0./.test(numbers[at] ?? '')) return `${name} starts with zero`;
    if (/\D/.test(numbers[at] ?? '')) return `${name} contains non-digit`;
  }
  return problemOf(parseVersion(text));
}

function pointerProblem(text: string): Problem {
  if (text !== '' && !text.startsWith('/')) return 'not starting with /';
  return /~(?![01])/.test(text) ? '~ must be followed by 0 or 1' : undefined;
}
