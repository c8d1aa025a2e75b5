// Parses a template, with Go's messages for what is wrong. Models text/template/parse/parse.go.
import { Lexer, type Token } from './lexer.ts';
import { numberOfLiteral, stringOfLiteral } from './literals.ts';
import { quoted } from './strings.ts';
import {
  type Body,
  type Branch,
  type Command,
  isEmpty,
  type Operand,
  type ParsedTemplate,
  type Pipeline,
  type Range,
  type Statement,
  textOfNode,
} from './syntax.ts';

/** Blocks and parentheses inside each other. The parser and the closures of a template use the stack. */
const MAX_NESTING = 500;

export class ParseError extends Error {
  /** The line that Go reports, from 1. */
  readonly line: number;
  /**
   * What the user has to repair. For a missing `end`, Go reports the last line, and this is the block that lacks it.
   */
  readonly range: Range;
  /** The line of the action's start, if the lexer failed on a later line. */
  readonly startLine: number | undefined;

  constructor(problem: string, line: number, range: Range, startLine?: number) {
    super(problem);
    this.line = line;
    this.range = range;
    this.startLine = startLine;
  }

  /** Go's message for the template of that name. */
  textFor(name: string): string {
    const start =
      this.startLine === undefined
        ? ''
        : `${this.message.endsWith(' action') ? '' : ' in action'} started at ${name}:${this.startLine}`;
    return `template: ${name}:${this.line}: ${this.message}${start}`;
  }
}

/** Throws a ParseError. */
export function parseTemplate(text: string, hasFunction: (name: string) => boolean): ParsedTemplate {
  return new Parser(text, hasFunction).parse();
}

/** The `end` or `else` at which a list of statements stops. */
interface Stop extends Range {
  readonly is: 'end' | 'else';
}

class Parser {
  readonly #text: string;
  readonly #lexer: Lexer;
  readonly #hasFunction: (name: string) => boolean;
  readonly #definitions = new Map<string, Body>();
  /** Tokens that were read and put back, the next one last. */
  readonly #ahead: Token[] = [];
  /** Blocks whose `end` is indented less than they are. One of them probably lacks its own. */
  readonly #suspects: Range[] = [];
  #newest: Token = { type: 'end', text: '', start: 0, end: 0, followsSpace: false };
  #actionStart = 0;
  #actionEnd = 0;
  #variables = ['$'];
  #loops = 0;
  #nesting = 0;

  constructor(text: string, hasFunction: (name: string) => boolean) {
    this.#text = text;
    this.#lexer = new Lexer(text);
    this.#hasFunction = hasFunction;
  }

  parse(): ParsedTemplate {
    const body: Statement[] = [];
    while (this.#peek().type !== 'end') {
      const statement = this.#statement();
      if (statement?.is === 'end' || statement?.is === 'else') this.#fail(`unexpected {{${statement.is}}}`, statement);
      if (statement !== undefined) body.push(statement as Statement);
    }
    return { body, definitions: this.#definitions };
  }

  /** Undefined for a `define`. */
  #statement(): Statement | Stop | undefined {
    const { type, text, start, end } = this.#next();
    if (type === 'text') return { is: 'text', text, start, end };
    this.#actionStart = start;
    if (type !== 'open') this.#fail(text);
    const word = this.#peek().type === 'keyword' ? this.#peek().text : '';
    if (word === '' || word === '.' || word === 'nil' || (word === 'define' && this.#nesting > 0))
      return { is: 'action', pipeline: this.#pipeline('command'), start, end: this.#actionEnd };
    this.#next();
    if (word === 'if' || word === 'with' || word === 'range') return this.#branch(word, start);
    if (word === 'template' || word === 'block' || word === 'define') return this.#named(word, start);
    if (word === 'else' && this.#peek().type === 'keyword' && /^(if|with)$/.test(this.#peek().text))
      return { is: word, start, end: this.#peek().end };
    this.#close(word === 'end' || word === 'else' ? word : `{{${word}}}`);
    if ((word === 'break' || word === 'continue') && this.#loops === 0) this.#fail(`{{${word}}} outside {{range}}`);
    return { is: word as 'break' | 'continue' | 'end' | 'else', start, end: this.#actionEnd } as Statement | Stop;
  }

  #list(opening: Range): readonly [Body, Stop] {
    const body: Statement[] = [];
    this.#descend();
    while (this.#peek().type !== 'end') {
      const statement = this.#statement();
      if (statement?.is === 'end' || statement?.is === 'else') {
        if (this.#indentOf(statement.start) < this.#indentOf(opening.start)) this.#suspects.push(opening);
        this.#nesting--;
        return [body, statement];
      }
      body.push(statement as Statement);
    }
    return this.#fail('unexpected EOF', this.#suspects.find(({ start }) => start > opening.start) ?? opening);
  }

  #branch(is: Branch['is'], start: number): Branch {
    const known = this.#variables.length;
    const pipeline = this.#pipeline(is);
    const opening = { start, end: this.#actionEnd };
    if (is === 'range') this.#loops++;
    const [body, stop] = this.#list(opening);
    if (is === 'range') this.#loops--;
    let otherwise: Body = [];
    if (stop.is === 'else' && is !== 'range' && this.#peek().type === 'keyword' && this.#peek().text === is) {
      this.#next();
      this.#descend();
      otherwise = [this.#branch(is, stop.start)];
      this.#nesting--;
    } else if (stop.is === 'else') {
      if (this.#ahead.at(-1)?.type === 'keyword') this.#unexpected(this.#next(), 'input');
      const [statements, last] = this.#list(opening);
      if (last.is !== 'end') this.#fail('expected end; found {{else}}', last);
      otherwise = statements;
    }
    this.#variables.length = known;
    return { is, pipeline, body, otherwise, start, end: opening.end };
  }

  #named(word: 'template' | 'block' | 'define', start: number): Statement | undefined {
    const context = `${word} clause`;
    const token = this.#next();
    if (token.type !== 'string') this.#unexpected(token, context);
    const name = stringOfLiteral(token.text) ?? this.#fail('invalid syntax');
    const hasPipeline = word === 'block' || (word === 'template' && this.#peek().type !== 'close');
    const pipeline = hasPipeline ? this.#pipeline(context) : undefined;
    if (!hasPipeline) this.#close(context);
    const opening = { start, end: this.#actionEnd };
    if (word !== 'template') this.#definition(name, context, opening);
    return word === 'define' ? undefined : { is: 'template', at: token.start, name, pipeline, ...opening };
  }

  #definition(name: string, context: string, opening: Range): void {
    const [variables, loops] = [this.#variables, this.#loops];
    [this.#variables, this.#loops] = [['$'], 0];
    const [body, stop] = this.#list(opening);
    if (stop.is !== 'end') this.#fail(`unexpected {{else}} in ${context}`, stop);
    [this.#variables, this.#loops] = [variables, loops];
    if (isEmpty(this.#definitions.get(name) ?? [])) this.#definitions.set(name, body);
    else if (!isEmpty(body)) this.#fail(`template: multiple definition of template ${quoted(name)}`, opening);
  }

  #pipeline(context: string): Pipeline {
    const at = this.#peek().start;
    const variables: string[] = [];
    const isAssignment = this.#peek().type === 'variable' && this.#declarations(context, variables);
    const commands: Command[] = [];
    for (;;) {
      const token = this.#peek();
      if (context === 'parenthesized pipeline' ? isSign(token, ')') : token.type === 'close') break;
      if (!beginsOperand(token)) this.#unexpected(token, context);
      commands.push(this.#command());
    }
    this.#actionEnd = this.#next().end;
    if (commands.length === 0) this.#fail(`missing value for ${context}`);
    const stage = commands.findIndex(({ first }, index) => index > 0 && (first.is === 'constant' || isDot(first)));
    if (stage > 0) this.#fail(`non executable command in pipeline stage ${stage + 1}`);
    return { is: 'pipeline', at, variables, isAssignment, commands };
  }

  /** Adds the variables before `:=` or `=`. Returns true for `=`. */
  #declarations(context: string, variables: string[]): boolean {
    while (this.#peek().type === 'variable') {
      const variable = this.#next();
      const sign = this.#peek().type === 'sign' ? this.#peek().text : '';
      if (sign !== ':=' && sign !== '=' && sign !== ',') {
        this.#ahead.push(variable);
        break;
      }
      this.#next();
      variables.push(variable.text);
      this.#variables.push(variable.text);
      if (sign !== ',') return sign === '=';
      if (context !== 'range' || variables.length > 1) this.#fail(`too many declarations in ${context}`);
      if (this.#peek().type !== 'variable' && this.#peek().type !== 'close')
        this.#fail('range can only initialize variables');
    }
    return false;
  }

  #command(): Command {
    const at = this.#peek().start;
    const first = this.#operand();
    const args: Operand[] = [];
    for (let token = this.#peek(); token.type !== 'close' && !isSign(token, ')'); token = this.#peek()) {
      if (isSign(token, '|')) {
        this.#next();
        break;
      }
      if (!token.followsSpace || !beginsOperand(token)) this.#unexpected(token, 'operand');
      args.push(this.#operand());
    }
    return { is: 'command', at, first, args };
  }

  #operand(): Operand {
    const term = this.#term();
    const { start: at } = this.#peek();
    const names: string[] = [];
    while (this.#peek().type === 'field' && !this.#peek().followsSpace) names.push(this.#next().text.slice(1));
    if (names.length === 0) return term;
    if (term.is === 'constant' || isDot(term)) this.#fail(`unexpected . after term ${quoted(textOfNode(term))}`);
    return term.is === 'fields'
      ? { is: 'fields', at, from: term.from, names: [...term.names, ...names] }
      : { is: 'fields', at, from: term, names };
  }

  #term(): Operand {
    const { type, text, start: at } = this.#next();
    if (type === 'field') return { is: 'fields', at, from: '.', names: [text.slice(1)] };
    if (type === 'keyword')
      return text === '.' ? { is: 'fields', at, from: '.', names: [] } : { is: 'constant', at, value: null, text };
    if (type === 'variable')
      return this.#variables.includes(text)
        ? { is: 'fields', at, from: text, names: [] }
        : this.#fail(`undefined variable ${quoted(text)}`);
    if (type === 'word' && text !== 'true' && text !== 'false')
      return this.#hasFunction(text)
        ? { is: 'function', at, name: text }
        : this.#fail(`function ${quoted(text)} not defined`);
    if (type !== 'sign') return { is: 'constant', at, value: this.#constant(type, text), text };
    this.#descend();
    const pipeline = this.#pipeline('parenthesized pipeline');
    this.#nesting--;
    return pipeline;
  }

  #constant(type: Token['type'], text: string): string | boolean | number | bigint {
    if (type === 'word') return text === 'true';
    if (type === 'number') {
      const number =
        numberOfLiteral(text) ??
        this.#fail(`${/^\d+$/.test(text) ? 'integer overflow' : 'illegal number syntax'}: ${quoted(text)}`);
      return typeof number === 'bigint' && BigInt.asIntN(64, number) !== number
        ? this.#fail(`integer overflow: ${quoted(text)}`)
        : number;
    }
    const value = stringOfLiteral(text) ?? this.#fail('invalid syntax');
    if (type === 'string') return value;
    if (Array.from(value).length !== 1)
      this.#fail(value === '' ? 'invalid syntax' : `malformed character constant: ${text}`);
    return BigInt(value.codePointAt(0) ?? 0);
  }

  #close(context: string): void {
    const token = this.#next();
    if (token.type !== 'close') this.#unexpected(token, context);
    this.#actionEnd = token.end;
  }

  #descend(): void {
    if (++this.#nesting > MAX_NESTING)
      this.#fail(`the simulation limits blocks and parentheses to a depth of ${MAX_NESTING}`);
  }

  #peek(): Token {
    if (this.#ahead.length === 0) this.#ahead.push(this.#next());
    return this.#ahead[this.#ahead.length - 1] as Token;
  }

  #next(): Token {
    return this.#ahead.pop() ?? (this.#newest = this.#lexer.next());
  }

  #unexpected({ type, text, start }: Token, context: string): never {
    if (type !== 'error') {
      const shown =
        type === 'keyword'
          ? `<${text}>`
          : text.length > 10
            ? `${quoted(text.slice(0, 10))}...`
            : quoted(text.replace(/^\s-(?=\}\})/, ''));
      this.#fail(`unexpected ${shown} in ${context}`);
    }
    const [line, startLine] = [this.#lineAt(start), this.#lineAt(this.#actionStart)];
    throw new ParseError(text, line, this.#currentAction(), line === startLine ? undefined : startLine);
  }

  #fail(problem: string, { start, end } = this.#currentAction()): never {
    throw new ParseError(problem, this.#lineAt(this.#newest.start), { start, end });
  }

  /** It ends at its braces or at the end of its line. */
  #currentAction(): Range {
    const start = this.#actionStart;
    return { start, end: start + (/^.*?\}\}|^.*/.exec(this.#text.slice(start, start + 1000))?.[0].length ?? 0) };
  }

  #lineAt(offset: number): number {
    return this.#text.slice(0, offset).split('\n').length;
  }

  /** NaN for an action that follows other text on its line. */
  #indentOf(offset: number): number {
    let at = offset;
    while (this.#text[at - 1] === ' ') at--;
    return at === 0 || this.#text[at - 1] === '\n' ? offset - at : Number.NaN;
  }
}

function isSign(token: Token, sign: string): boolean {
  return token.type === 'sign' && token.text === sign;
}

function isDot(operand: Operand): boolean {
  return operand.is === 'fields' && operand.from === '.' && operand.names.length === 0;
}

function beginsOperand({ type, text }: Token): boolean {
  if (type === 'keyword') return text === '.' || text === 'nil';
  return type === 'sign' ? text === '(' : type !== 'close' && type !== 'error' && type !== 'end';
}
