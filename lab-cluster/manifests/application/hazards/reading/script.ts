// Reads a shell script from the parser's tree: its simple commands, and where each one stands. It expands nothing.
import type { Command, CommandArgument, ParsedScript, Redirection, SyntaxNode } from 'unbash';
import { loadShellParser } from '../../../../unix/load-shell-parser.ts';

export interface Script {
  readonly tree: ParsedScript;
  readonly statements: readonly Statement[];
  /** The parameters that the script expands: `HOME`, `1`, `@`. */
  readonly parameters: ReadonlySet<string>;
  /** The variables that it assigns, or of which it uses only a part. */
  readonly changed: ReadonlySet<string>;
  /** The targets of all its redirections, such as `/data/$NAME.log`. */
  readonly targets: readonly string[];
}

export interface Statement extends Position {
  /** Without quotes, assignments, redirections, `exec` and `nohup`. */
  readonly words: readonly string[];
  /** The files behind `>` and `>>`. */
  readonly outputs: readonly string[];
  /** The values of its assignments. */
  readonly values: readonly string[];
  /** The texts of its here-documents. */
  readonly inputs: readonly string[];
}

interface Position {
  readonly isBackground: boolean;
  /**
   * The script expects that it can fail or be skipped: it is a condition, stands beside `||`, or is in a function or a
   * `case`.
   */
  readonly isGuarded: boolean;
  /** It is in a branch or in the body of a loop. */
  readonly isConditional: boolean;
  /** The last program of its pipeline, whose exit code replaces its own. */
  readonly pipedInto?: string | undefined;
  /** The innermost loop around it. `until` is also `while !`, and has the statement as its condition. */
  readonly loop?: 'until' | 'while' | 'for';
}

const TOP: Position = { isBackground: false, isGuarded: false, isConditional: false };

/** Longer scripts are programs, which a reader without expansion would misjudge. */
const MAX_SCRIPT_LENGTH = 20_000;
const MAX_CACHED = 256;

/** Several rules read each script, and most keystrokes change none. */
const cache = new Map<string, Script | 'invalid'>();

/** Undefined for a script that is too long, or has a syntax error. */
export function readScript(text: string): Script | undefined {
  const script = parsed(text);
  return script === 'invalid' ? undefined : script;
}

export function statementsOf(text: string): readonly Statement[] | undefined {
  return readScript(text)?.statements;
}

/**
 * The number of the first line with a syntax error. The parser's message is left out, because it can quote a password.
 */
export function invalidLineOf(text: string): number | undefined {
  if (parsed(text) !== 'invalid') return undefined;
  return text.trimEnd().slice(0, loadShellParser().parse(text).errors?.[0]?.pos).split('\n').length;
}

/** A command that runs without a shell. */
export function plainStatement(words: readonly string[]): Statement {
  return { ...TOP, words, outputs: [], values: [], inputs: [] };
}

export function wordsOfCommand({ name, args }: Command): readonly string[] {
  const words = name === undefined ? [] : [name, ...args].map(textOf);
  return /^(?:exec|nohup)$/.test(words[0] ?? '') ? words.slice(1) : words;
}

function parsed(text: string): Script | 'invalid' | undefined {
  if (text.length > MAX_SCRIPT_LENGTH) return undefined;
  const script = cache.get(text) ?? fromTree(loadShellParser().parse(text));
  if (cache.size === MAX_CACHED) cache.clear();
  cache.set(text, script);
  return script;
}

function fromTree(tree: ParsedScript): Script | 'invalid' {
  if (tree.errors?.length) return 'invalid';
  const statements: Statement[] = [];
  const targets: string[] = [];
  const [parameters, changed] = [new Set<string>(), new Set<string>()];
  const visit = (node: SyntaxNode, position: Position): void => {
    if (node.type === 'SimpleExpansion') parameters.add(node.text.slice(1));
    if (node.type === 'ParameterExpansion') parameters.add(node.parameter);
    if (node.type === 'ParameterExpansion' && node.operation?.type === 'Remove') changed.add(node.parameter);
    if (node.type === 'Assignment') changed.add(node.name);
    if (node.type === 'Redirect' && node.target !== undefined) targets.push(node.target.value);
    loadShellParser().forEachChild(node, (child) => visit(child, { ...position, ...positionIn(node, child) }));
    if (node.type === 'Redirected')
      statements.push({ ...plainStatement([]), ...position, ...streamsOf(node.redirects) });
    if (node.type === 'Command') statements.push(...statementsIn(node, position));
  };
  visit(tree, TOP);
  return { tree, statements, parameters, changed, targets };
}

/** The command, and those of a script that it gives to another shell: `timeout 60 sh -c SCRIPT`. */
function statementsIn(command: Command, position: Position): readonly Statement[] {
  const words = wordsOfCommand(command);
  const values = command.prefix.flatMap((item) => (item.type === 'Assignment' ? [textOf(item)] : []));
  const [, script] = /^(?:timeout \S+ )?(?:\S*\/)?(?:ba)?sh -c (.*)/s.exec(words.join(' ')) ?? [];
  const inner = (statementsOf(script ?? '') ?? []).map((statement) => ({ ...statement, isGuarded: true }));
  return [{ ...position, words, values, ...streamsOf(command.redirects) }, ...inner];
}

function positionIn(parent: SyntaxNode, child: SyntaxNode): Partial<Position> {
  switch (parent.type) {
    case 'Statement':
      return parent.background === true ? { isBackground: true } : {};
    case 'AndOr':
      if (parent.operators.includes('||')) return { isGuarded: true };
      return isTest(parent.commands[0]) ? { isConditional: true } : {};
    case 'Pipeline': {
      const last = parent.commands.at(-1);
      const isPiped = child !== last && last?.type === 'Command';
      return { ...(isNegated(parent) && { isGuarded: true }), ...(isPiped && { pipedInto: last.name?.value }) };
    }
    case 'If':
    case 'Elif':
      return child === parent.clause ? { isGuarded: true } : { isConditional: true };
    case 'While': {
      if (child === parent.body) return { isConditional: true, loop: 'while' };
      const waits = (parent.kind === 'until') !== isNegated(parent.clause.commands.at(-1)?.command);
      return { isGuarded: true, loop: waits ? 'until' : 'while' };
    }
    case 'For':
    case 'ArithmeticFor':
      return { isConditional: true, loop: 'for' };
    case 'Case':
    case 'Function':
      return { isGuarded: true };
    default:
      return {};
  }
}

export function isTest(node: SyntaxNode | undefined): boolean {
  return node?.type === 'Command' ? /^(?:test|\[)$/.test(node.name?.value ?? '') : node?.type === 'TestCommand';
}

function isNegated(node: SyntaxNode | undefined): boolean {
  return node?.type === 'Pipeline' && node.prefixes.some(({ type }) => type === 'Negation');
}

function streamsOf(redirects: readonly Redirection[]): Pick<Statement, 'outputs' | 'inputs'> {
  return {
    outputs: redirects.flatMap((each) =>
      each.type === 'Redirect' && /^&?>[>|]?$/.test(each.operator) ? (each.target?.value ?? []) : [],
    ),
    inputs: redirects.flatMap((each) => (each.type === 'HereDoc' ? each.body.text : [])),
  };
}

function textOf(word: CommandArgument): string {
  if (word.type === 'Word') return word.value;
  return word.value.type === 'Word' ? `${word.name}=${word.value.value}` : word.text;
}
