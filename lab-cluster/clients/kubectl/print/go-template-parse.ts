// Parses the Go templates of `-o go-template`.
// Models text/template/parse. Simplified: `define`, `template` and `block` are not implemented.
import { fail } from '../cli/errors.ts';
import { unescaped } from '../../../api/shared/go/go-values.ts';

export type Operand =
  | { readonly is: 'constant'; readonly value: unknown }
  | { readonly is: 'function'; readonly name: string }
  /** `from` is a variable's name, `.` for the current value, or a pipeline in parentheses. */
  | { readonly is: 'fields'; readonly from: string | Pipeline; readonly names: readonly string[] };

export interface Pipeline {
  readonly variables: readonly string[];
  /** The variables exist already: `=` instead of `:=`. */
  readonly isAssignment: boolean;
  readonly commands: readonly (readonly Operand[])[];
}

export type TemplateNode =
  | { readonly is: 'text'; readonly text: string }
  | { readonly is: 'break' | 'continue' }
  | { readonly is: 'print'; readonly pipeline: Pipeline }
  | { readonly is: 'if' | 'with' | 'range'; readonly pipeline: Pipeline; readonly body: Template; readonly otherwise: Template };

export type Template = readonly TemplateNode[];

/** A text, or the tokens of an action. */
type Piece = string | string[];

const ACTION = /^\{\{(-\s)?((?:"(?:\\.|[^"\\])*"|`[^`]*`|[^"`])*?)(\s-)?\}\}/s;
const TOKEN = /"(?:\\.|[^"\\])*"|`[^`]*`|'(?:\\.|[^'\\])*'|:=|\)(?:\.\w+)*|[-+]?\d[\d.]*|[$.\w]+|\S/g;

/** `functions` are the names that the template may call. Fails with the parser's message. */
export function parseTemplate(text: string, functions: readonly string[]): Template {
  const pieces = piecesOf(text);
  const [nodes, end] = parseNodes(pieces, functions);
  return end === undefined ? nodes : fail(`unexpected {{${end[0]}}}`);
}

function piecesOf(template: string): Piece[] {
  const pieces: Piece[] = [];
  let rest = template;
  for (let at = rest.indexOf('{{'); at >= 0; at = rest.indexOf('{{')) {
    const [whole = fail('unclosed action'), trimsBefore, inside = '', trimsAfter] = ACTION.exec(rest.slice(at)) ?? [];
    pieces.push(trimsBefore ? rest.slice(0, at).trimEnd() : rest.slice(0, at));
    if (!inside.startsWith('/*')) pieces.push(inside.match(TOKEN) ?? []);
    rest = trimsAfter ? rest.slice(at + whole.length).trimStart() : rest.slice(at + whole.length);
  }
  return [...pieces, rest];
}

/** Also returns the `end` or `else` at which it stopped. */
function parseNodes(pieces: Piece[], functions: readonly string[]): readonly [Template, string[] | undefined] {
  const nodes: TemplateNode[] = [];
  for (let piece = pieces.shift(); piece !== undefined; piece = pieces.shift()) {
    const [word] = piece;
    if (typeof piece === 'string') nodes.push({ is: 'text', text: piece });
    else if (word === 'end' || word === 'else') return [nodes, piece];
    else if (word === 'break' || word === 'continue') nodes.push({ is: word });
    else if (word === 'if' || word === 'with' || word === 'range') {
      const pipeline = parsePipeline(piece.slice(1), functions, word);
      const [body, end = fail('unexpected EOF')] = parseNodes(pieces, functions);
      const isChain = end[0] === 'else' && end.length > 1;
      if (isChain) pieces.unshift(end.slice(1));
      nodes.push({
        is: word,
        pipeline,
        body,
        otherwise: end[0] === 'end' ? [] : parseElse(pieces, functions, isChain ? 'chain' : 'plain'),
      });
    } else nodes.push({ is: 'print', pipeline: parsePipeline(piece, functions, 'command') });
  }
  return [nodes, undefined];
}

/** `else if` shares its `end` with the first `if`, so that `end` is doubled here. */
function parseElse(pieces: Piece[], functions: readonly string[], form: 'chain' | 'plain'): Template {
  if (form === 'chain') {
    let depth = 0;
    const at = pieces.findIndex((piece) => {
      if (typeof piece !== 'string' && ['if', 'with', 'range'].includes(piece[0] ?? '')) depth++;
      return typeof piece !== 'string' && piece[0] === 'end' && --depth === 0;
    });
    if (at >= 0) pieces.splice(at, 0, ['end']);
  }
  const [nodes, end = fail('unexpected EOF')] = parseNodes(pieces, functions);
  return end[0] === 'end' ? nodes : fail('expected end; found {{else}}');
}

/** Consumes the tokens up to a closing parenthesis. */
function parsePipeline(tokens: string[], functions: readonly string[], context: string): Pipeline {
  const declared = [1, 3].find((at) => tokens[0]?.startsWith('$') && (tokens[at] === ':=' || tokens[at] === '=')) ?? -1;
  const head = tokens.splice(0, declared + 1);
  const commands: Operand[][] = [[]];
  while (tokens.length > 0 && !tokens[0]?.startsWith(')')) {
    const token = tokens.shift() ?? '';
    if (token === '|') commands.push([]);
    else if (token === '(') {
      const from = parsePipeline(tokens, functions, 'parenthesized pipeline');
      commands.at(-1)?.push({ is: 'fields', from, names: (tokens.shift() ?? fail('unclosed left paren')).split('.').slice(1) });
    } else commands.at(-1)?.push(operandOf(token, functions));
  }
  if (tokens.length > 0 && context !== 'parenthesized pipeline') fail('unexpected right paren');
  if (commands.some((command) => command.length === 0)) fail(`missing value for ${context}`);
  return { variables: head.filter((token) => token.startsWith('$')), isAssignment: head.at(-1) === '=', commands };
}

function operandOf(token: string, functions: readonly string[]): Operand {
  const inside = token.slice(1, -1);
  if (token.startsWith('`')) return { is: 'constant', value: inside };
  if (token.startsWith('"')) return { is: 'constant', value: unescaped(inside) ?? fail('invalid syntax') };
  if (token.startsWith("'")) return { is: 'constant', value: unescaped(inside)?.codePointAt(0) };
  if (/^[-+]?\d/.test(token)) return { is: 'constant', value: Number(token) };
  if (/^(true|false|nil)$/.test(token)) return { is: 'constant', value: token === 'nil' ? null : token === 'true' };
  if (/^[$.]/.test(token)) {
    const [from = '', ...names] = token.split('.');
    return { is: 'fields', from: from || '.', names: names.filter((name) => name !== '') };
  }
  if (!/^\w/.test(token)) fail(`bad character U+${token.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')} '${token}'`);
  return functions.includes(token) ? { is: 'function', name: token } : fail(`function "${token}" not defined`);
}
