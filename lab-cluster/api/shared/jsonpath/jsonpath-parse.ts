// Parses JSONPath templates, such as `{range .items[*]}{.metadata.name}{"\n"}{end}`.
// Models client-go/util/jsonpath/parser.go.
import { fail } from './jsonpath-error.ts';
import { unescaped } from '../go/go-values.ts';

export type Step =
  | { readonly is: 'constant'; readonly value: string | number | boolean }
  | { readonly is: 'field' | 'word'; readonly name: string }
  | { readonly is: 'wildcard' | 'descend' }
  | { readonly is: 'slice'; readonly start: number; readonly end: number | 'single' | 'all'; readonly step: number }
  | { readonly is: 'union'; readonly paths: readonly Path[] }
  | { readonly is: 'filter'; readonly left: Path; readonly operator: string; readonly right: Path };

export type Path = readonly Step[];

/** One path for each pair of braces, and for each text between them. */
export type JsonPath = readonly Path[];

/** Fails with the parser's message. */
export function parseJsonPath(template: string): JsonPath {
  const paths: Path[] = [];
  for (let rest = template; rest !== '';) {
    const text = /^[^{]*/.exec(rest)?.[0] ?? '';
    const [path, after] =
      text === '' ? parseAction(rest.slice(1)) : [[{ is: 'constant', value: text } as const], rest.slice(text.length)];
    paths.push(path);
    rest = after;
  }
  return paths;
}

/** Adds the braces and the first dot, which the user may omit in `--sort-by` and custom columns. */
export function relaxedJsonPath(text: string): string {
  if (text === '') return text;
  const [, braced, bare] = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(text) ?? [];
  return `{.${braced ?? bare ?? fail("unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'")}}`;
}

/** Returns the steps up to the closing brace, and the text after it. */
function parseAction(text: string): readonly [Path, string] {
  const steps: Step[] = [];
  let rest = text;
  const take = (pattern: RegExp): string | undefined => {
    const found = pattern.exec(rest);
    rest = rest.slice(found?.[0].length ?? 0);
    return found?.[1] ?? found?.[0];
  };
  const takeField = (): Step => {
    const name = take(/^(?:\\.|[^\s.,[\]$@{}])*/s) ?? '';
    return name === '*' ? { is: 'wildcard' } : { is: 'field', name: name.replaceAll('\\', '') };
  };
  while (take(/^\}/) === undefined) {
    if (/^(\r|\n|$)/.test(rest)) fail('unclosed action');
    if (take(/^[ @$]/) !== undefined) continue;
    if (take(/^\[\?\(/) !== undefined) {
      steps.push(
        parseFilter(take(/^((?:"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|[^)"'\n])*)\)/) ?? fail('unterminated filter')),
      );
      if (take(/^\]/) === undefined) fail('unclosed array expect ]');
    } else if (take(/^\.\./) !== undefined) {
      if (steps.at(-1)?.is === 'descend') fail('invalid multiple recursive descent');
      steps.push({ is: 'descend' }, ...(/^\w/.test(rest) ? [takeField()] : []));
    } else if (take(/^\./) !== undefined) steps.push(takeField());
    else if (rest.startsWith('[')) steps.push(...parseBrackets(take(/^\[([^\]\n]*)\]/) ?? fail('unterminated array')));
    else if (/^["']/.test(rest)) {
      const quoted = take(/^(?:"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*')/) ?? fail('unterminated quoted string');
      steps.push({
        is: 'constant',
        value: unescaped(quoted.slice(1, -1)) ?? fail(`unquote string ${quoted} error invalid syntax`),
      });
    } else if (/^[-+\d]/.test(rest)) {
      const number = take(/^[-+]?[\d.]*/) ?? '';
      steps.push({
        is: 'constant',
        value: Number.isNaN(Number(number)) ? fail(`cannot parse number ${number}`) : Number(number),
      });
    } else {
      const code = `U+${rest.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
      const name =
        take(/^[\p{L}_][^\s.,[\]$@{}]*/u) ?? fail(`unrecognized character in action: ${code} '${rest.charAt(0)}'`);
      steps.push(
        name === 'true' || name === 'false' ? { is: 'constant', value: name === 'true' } : { is: 'word', name },
      );
    }
  }
  return [steps, rest];
}

function parsePath(text: string): Path {
  return parseAction(`${text}}`)[0];
}

function parseBrackets(text: string): Path {
  if (text.includes(',')) return [{ is: 'union', paths: text.split(',').map((part) => parsePath(`[${part.trim()}]`)) }];
  if (/^'[^']*'$/.test(text)) return parsePath(`.${text.slice(1, -1)}`);
  const [whole, start, end, step] =
    /^((?:-?\d+)?)(?::((?:-?\d+)?))?(?::((?:-?\d+)?))?$/.exec(text === '*' ? ':' : text) ?? [];
  if (whole === undefined) fail(`invalid array index ${text}`);
  return [
    {
      is: 'slice',
      start: Number(start),
      end: end === undefined ? 'single' : end === '' ? 'all' : Number(end),
      step: Number(step || 1),
    },
  ];
}

function parseFilter(text: string): Step {
  const [, left = text, operator = 'exists', right = ''] = /^([^!<>=]+)([!<>=]+)(.+?)$/.exec(text) ?? [];
  return { is: 'filter', left: parsePath(left), operator, right: parsePath(right) };
}
