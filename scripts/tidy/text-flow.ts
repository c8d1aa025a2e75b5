// Follows the text in a field through variables, lists and functions, and finds the code that searches, cuts or
// compares it. It does not follow a text into a field of another object, or into a function that is passed as a
// parameter.
import path from 'node:path';
import {
  type ArrowFunctionExpression,
  type CallExpression,
  type Function as Declared,
  type Node,
  parseSync,
  visitorKeys,
} from 'oxc-parser';

export interface Search {
  /** Where the field is read: the offset of its name, or that of the pattern which unpacks it. */
  readonly read: {
    readonly file: string;
    readonly offset: number;
    readonly field: string;
    readonly isUnpacked: boolean;
  };
  /** `FILE:LINE: CODE` */
  readonly place: string;
}

/** `depth` is 0 for a text, and 1 for a list of texts. `calls` have passed it as an argument, the innermost first. */
interface Value {
  readonly depth: number;
  readonly calls: readonly Node[];
}

type Callable = Declared | ArrowFunctionExpression;

const SEARCHES = /^(includes|startsWith|endsWith|match|matchAll|search|indexOf|lastIndexOf|split|test|exec)$/;
const CUTS = /^(slice|substring|replace|replaceAll|at|charAt)$/;
const KEEPS = /^(trim\w*|to\w+Case|pad\w+|concat|filter|slice|toSorted|toReversed|values)$/;
const PICKS = /^(at|find|findLast|join|pop|shift|flat)$/;
const WRAPS = /^((Chain|Await|TSNonNull|TSAs|TSSatisfies)Expression|TemplateLiteral)$/;
const SCOPES = /^(Program|BlockStatement|ClassBody|For\w*Statement)$|Function/;

const isCallable = (node: Node | null | undefined): node is Callable => /^(Arrow)?Function/.test(node?.type ?? '');
const nameOf = (node: Node | null): string =>
  node?.type === 'Identifier' || node?.type === 'PrivateIdentifier' ? node.name : '';
const isNothing = (node: Node): boolean =>
  nameOf(node) === 'undefined' || (node.type === 'Literal' && node.value === '');
/** Adds or removes the full stop, as a clause becomes a sentence. */
const isAboutStop = (node: Node | undefined): boolean =>
  node?.type === 'Literal' && /^\/[\\[\].!?”]+\$\/$/.test(node.raw ?? '');
const around = (node: Node, type: RegExp): Node =>
  !node.parent ? node : type.test(node.parent.type) ? node.parent : around(node.parent, type);

export class TextFlow {
  readonly #texts: ReadonlyMap<string, string>;
  readonly #formatters: ReadonlySet<string>;
  readonly #names = new Map<string, Map<string, Node[]>>();
  readonly #files = new Map<Node, string>();
  readonly #seen = new Map<Node, Set<Node | undefined>>();
  readonly #found = new Set<Node>();

  /** `texts`: by file. `formatters`: the functions that may look into a text, as `FILE NAME`. */
  constructor(texts: ReadonlyMap<string, string>, formatters: readonly string[]) {
    this.#texts = texts;
    this.#formatters = new Set(formatters);
  }

  /** Returns the searches of what a file reads from any field of this name. */
  searchesOf(file: string, field: string, depth: number): readonly Search[] {
    return this.#named(file, field).flatMap((name) => {
      const { parent } = name;
      const pattern = parent?.parent?.type === 'ObjectPattern' ? parent.parent : undefined;
      if (this.#isFormatter(around(name, /^FunctionDeclaration/))) return [];
      this.#seen.clear();
      this.#found.clear();
      if (parent?.type === 'MemberExpression' && parent.property === name) this.#follow(parent, { depth, calls: [] });
      else if (parent?.type === 'Property' && parent.key === name && pattern)
        this.#bind(parent.value, { depth, calls: [] });
      const read = { file, field, offset: (pattern ?? name).start, isUnpacked: pattern !== undefined };
      return [...this.#found].map((node) => ({ read, place: this.#placeOf(node) }));
    });
  }

  #follow(node: Node, value: Value): void {
    const { parent } = node;
    const seen = this.#seen.get(node) ?? new Set();
    if (!parent || seen.has(value.calls[0])) return;
    this.#seen.set(node, seen.add(value.calls[0]));
    const item = { ...value, depth: Math.max(0, value.depth - 1) };
    switch (parent.type) {
      case 'ConditionalExpression':
        return parent.test === node ? undefined : this.#follow(parent, value);
      case 'LogicalExpression':
        return parent.operator === '&&' && parent.left === node ? undefined : this.#follow(parent, value);
      case 'BinaryExpression':
        if (parent.operator === '+') this.#follow(parent, value);
        else if (value.depth === 0 && !isNothing(parent.left) && !isNothing(parent.right)) this.#found.add(parent);
        return;
      case 'SwitchStatement':
        return void this.#found.add(node);
      case 'ArrayExpression':
        return this.#follow(parent, { ...value, depth: value.depth + 1 });
      case 'SpreadElement':
        return this.#follow(parent, item);
      case 'NewExpression':
        return nameOf(parent.callee) === 'Set' ? this.#follow(parent, value) : undefined;
      case 'VariableDeclarator':
        return parent.init === node ? this.#bind(parent.id, value) : undefined;
      case 'AssignmentExpression':
      case 'AssignmentPattern':
        return parent.right === node ? this.#bind(parent.left, value) : undefined;
      case 'ForOfStatement':
        return this.#bind(
          parent.left.type === 'VariableDeclaration' ? parent.left.declarations[0]?.id : parent.left,
          item,
        );
      case 'MemberExpression':
        if (parent.object !== node) return;
        if (parent.computed) return this.#follow(parent, item);
        return parent.parent?.type === 'CallExpression'
          ? this.#method(parent.parent, nameOf(parent.property), value)
          : undefined;
      case 'CallExpression':
        return this.#argument(parent, node, value);
      case 'ArrowFunctionExpression':
        return parent.body === node ? this.#return(parent, value) : undefined;
      case 'ReturnStatement':
        return this.#return(around(parent, /Function/), value);
      default:
        if (WRAPS.test(parent.type)) this.#follow(parent, value);
    }
  }

  #method(call: CallExpression, method: string, value: Value): void {
    if (method === 'replace' && isAboutStop(call.arguments[0])) return this.#follow(call, value);
    if (SEARCHES.test(method) || (value.depth === 0 && CUTS.test(method))) return void this.#found.add(call);
    if (KEEPS.test(method)) this.#follow(call, value);
    if (value.depth === 0) return;
    const item = { ...value, depth: value.depth - 1 };
    if (PICKS.test(method)) this.#follow(call, item);
    const [callback] = call.arguments;
    if (callback) this.#enter(callback, 0, item);
  }

  #argument(call: CallExpression, argument: Node, value: Value): void {
    const { callee } = call;
    const index = (call.arguments as Node[]).indexOf(argument);
    const method = callee.type === 'MemberExpression' ? nameOf(callee.property) : '';
    if (index < 0 || (callee.type === 'MemberExpression' && isAboutStop(callee.object))) return;
    if (SEARCHES.test(method) || (index === 0 && CUTS.test(method))) this.#found.add(call);
    else if (method === 'push' && callee.type === 'MemberExpression')
      this.#bind(callee.object, { ...value, depth: value.depth + 1 });
    else if (nameOf(callee) === 'String') this.#follow(call, value);
    else this.#enter(callee, index, value);
  }

  #enter(callee: Node, index: number, value: Value): void {
    const target = this.#functionOf(callee);
    if (target === undefined) return;
    if (this.#isFormatter(target)) this.#result(callee, value);
    else
      this.#bind(target.params[index] ?? target.params.find(({ type }) => type === 'RestElement'), {
        ...value,
        calls: [callee, ...value.calls],
      });
  }

  #return(from: Node, value: Value): void {
    const [callee, ...calls] = value.calls;
    if (callee && this.#functionOf(callee) === from) return this.#result(callee, { ...value, calls });
    const name = nameOf(
      from.type === 'FunctionDeclaration'
        ? from.id
        : from.parent?.type === 'VariableDeclarator'
          ? from.parent.id
          : null,
    );
    if (name === '') return this.#result(from, value);
    const file = this.#fileOf(from);
    const isExported = around(from, /^Export|Function/).type === 'ExportNamedDeclaration';
    const users = isExported
      ? [...this.#texts].flatMap(([other, text]) => (text.includes(name) ? [other] : []))
      : [file];
    for (const use of users.flatMap((user) => this.#named(user, name)))
      if (this.#functionOf(use) === from) this.#result(use, value);
  }

  /** `callee` is called, or is the callback of a call. */
  #result(callee: Node, value: Value): void {
    const call = callee.parent;
    if (call?.type !== 'CallExpression') return;
    const method = call.callee.type === 'MemberExpression' ? nameOf(call.callee.property) : '';
    if (call.callee === callee) this.#follow(call, value);
    else if (method === 'map') this.#follow(call, { ...value, depth: value.depth + 1 });
    else if (method === 'flatMap') this.#follow(call, { ...value, depth: Math.max(1, value.depth) });
  }

  #bind(pattern: Node | null | undefined, value: Value): void {
    if (pattern?.type === 'AssignmentPattern') this.#bind(pattern.left, value);
    if (pattern?.type === 'RestElement') this.#bind(pattern.argument, { ...value, depth: value.depth + 1 });
    if (pattern?.type === 'ArrayPattern')
      for (const each of pattern.elements) this.#bind(each, { ...value, depth: Math.max(0, value.depth - 1) });
    if (pattern?.type !== 'Identifier') return;
    const declaration = this.#declarationOf(pattern);
    for (const use of this.#named(this.#fileOf(pattern), pattern.name))
      if (this.#declarationOf(use) === declaration) this.#follow(use, value);
  }

  #isFormatter(node: Node): boolean {
    return isCallable(node) && this.#formatters.has(`${this.#fileOf(node)} ${nameOf(node.id)}`);
  }

  #functionOf(node: Node): Callable | undefined {
    if (isCallable(node)) return node;
    const isOwnMethod = node.type === 'MemberExpression' && node.object.type === 'ThisExpression';
    const holder = this.#declarationOf(isOwnMethod ? node.property : node)?.parent;
    if (holder?.type === 'FunctionDeclaration') return nameOf(holder.id) === nameOf(node) ? holder : undefined;
    if (holder?.type === 'MethodDefinition') return holder.value;
    if (holder?.type === 'VariableDeclarator') return isCallable(holder.init) ? holder.init : undefined;
    if (holder?.type !== 'ImportSpecifier' || holder.parent?.type !== 'ImportDeclaration') return undefined;
    const file = path.posix.join(path.posix.dirname(this.#fileOf(node)), holder.parent.source.value);
    const exported = this.#named(file, nameOf(holder.imported)).find((name) => scopeOf(name)?.type === 'Program');
    return exported && this.#functionOf(exported);
  }

  #declarationOf(use: Node): Node | undefined {
    const visible = this.#named(this.#fileOf(use), nameOf(use)).flatMap((name) => {
      const scope = scopeOf(name);
      return scope && scope.start <= use.start && use.end <= scope.end ? [{ name, size: scope.end - scope.start }] : [];
    });
    return visible.sort((left, right) => left.size - right.size)[0]?.name;
  }

  #named(file: string, name: string): readonly Node[] {
    const names = this.#names.get(file) ?? new Map<string, Node[]>();
    const visit = (node: Node | Node[] | null | undefined, parent: Node | null): void => {
      if (!node) return;
      if (Array.isArray(node)) return node.forEach((each) => visit(each, parent));
      (node as { parent: Node | null }).parent = parent;
      const own = nameOf(node);
      if (own !== '') (names.get(own) ?? names.set(own, []).get(own))?.push(node);
      for (const key of visitorKeys[node.type] ?? []) visit((node as unknown as Record<string, Node>)[key], node);
    };
    if (!this.#names.has(file)) {
      const { program } = parseSync(file, this.#texts.get(file) ?? '', { preserveParens: false, astType: 'js' });
      this.#names.set(file, names);
      this.#files.set(program, file);
      visit(program, null);
    }
    return names.get(name) ?? [];
  }

  #fileOf(node: Node): string {
    return node.parent ? this.#fileOf(node.parent) : (this.#files.get(node) ?? '');
  }

  #placeOf(node: Node): string {
    const file = this.#fileOf(node);
    const text = this.#texts.get(file) ?? '';
    return `${file}:${text.slice(0, node.start).split('\n').length}: ${text.slice(node.start, node.end).replace(/\s+/g, ' ').slice(0, 90)}`;
  }
}

/** Where a name is visible. Undefined if this is not its declaration. */
function scopeOf(name: Node): Node | undefined {
  const { parent } = name;
  if (isCallable(parent))
    return parent.id === name ? around(parent, SCOPES) : parent.body === name ? undefined : parent;
  switch (parent?.type) {
    case 'VariableDeclarator':
      return parent.id === name ? around(parent, SCOPES) : undefined;
    case 'ImportSpecifier':
    case 'MethodDefinition':
      return around(parent, SCOPES);
    case 'Property':
      return parent.value === name ? scopeOf(parent) : undefined;
    case 'AssignmentPattern':
      return parent.left === name ? scopeOf(parent) : undefined;
    case 'ObjectPattern':
    case 'ArrayPattern':
    case 'RestElement':
      return scopeOf(parent);
    default:
      return undefined;
  }
}
