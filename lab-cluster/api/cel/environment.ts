// The functions of CEL, and the variables of policies. Models apiserver/pkg/cel/environment and
// pkg/admission/plugin/cel/compile.go.
import { type Checked, checkCel, type Declarations } from './checker.ts';
import { ADDRESSES } from './functions/addresses.ts';
import { AUTHORIZER_FUNCTIONS } from './functions/authorizer.ts';
import { COLLECTIONS } from './functions/lists.ts';
import { NAMED_FORMATS } from './functions/named-formats.ts';
import { OPERATORS } from './functions/operators.ts';
import { NUMBERS } from './functions/quantities.ts';
import { STANDARD } from './functions/standard.ts';
import { STRINGS } from './functions/strings.ts';
import { TIME } from './functions/time.ts';
import { literalIssues } from './literal-rules.ts';
import { functionTable, type Overload } from './overload.ts';
import { parseCel } from './parser.ts';
import { type Program, programOf } from './program.ts';
import { NAMESPACE_TYPE, REQUEST_TYPE } from './request-types.ts';
import { type Expr, issuesText } from './syntax.ts';
import { type CelType, DYN, recordType, sameType, structType, TYPE_NAMES, typeType } from './types.ts';
import { LIST_EXTENSIONS } from './functions/list-extensions.ts';
import { MUTATION_FUNCTIONS, mutationType } from './functions/mutations.ts';
import { LIST_MACROS, type Macros } from './macros.ts';
import type { Release } from '../shared/releases/release.ts';

/** The variables that an expression can use in addition to those of the request. */
export interface CelScope {
  readonly params: boolean;
  readonly authorizer: boolean;
  /** The types of the policy's variables, by name. Undefined if the expression cannot use `variables`. */
  readonly variables?: ReadonlyMap<string, CelType>;
  /** The type of `object` and `oldObject`, if it is known. */
  readonly object?: CelType;
  readonly paramsType?: CelType;
  /** False for the type check that runs after a policy was stored: upstream does not declare this name there. */
  readonly requestResource?: boolean;
  /** Allows `Object{…}`, `JSONPatch{…}` and `jsonpatch.escapeKey`. */
  readonly isMutation?: boolean;
  /** Limits a new expression to the libraries of this release. A stored one can use all. */
  readonly release?: Release | undefined;
}

export type Compiled = { readonly program: Program; readonly type: CelType } | { readonly problem: string };

/** The scope of match conditions. `params` says whether they can use params. */
export function conditionScope(params: boolean, release?: Release): CelScope {
  return { params, authorizer: true, release };
}

const FUNCTIONS: readonly Overload[] = [
  ...OPERATORS,
  ...STANDARD,
  ...TIME,
  ...STRINGS,
  ...COLLECTIONS,
  ...NUMBERS,
  ...ADDRESSES,
  ...NAMED_FORMATS,
  ...AUTHORIZER_FUNCTIONS,
];

interface Libraries extends Omit<Declarations, 'names'> {
  readonly key: string;
  readonly macros: Macros;
}

/** Without one of these words, an expression is the same in all releases, and the editor checks it only once. */
const LIST_WORDS = /\b(?:distinct|flatten|lists|reverse|slice|sort|sortBy)\b/;
const libraries = new Map<string, Libraries>();

function librariesOf(
  { release, isMutation = false }: Pick<CelScope, 'release' | 'isMutation'>,
  expression: string,
): Libraries {
  const hasLists = LIST_WORDS.test(expression) && (release?.has('CelListExtensions') ?? true);
  const key = `${hasLists} ${isMutation}`;
  const chosen = libraries.get(key) ?? {
    key,
    functions: functionTable([
      ...FUNCTIONS,
      ...(hasLists ? LIST_EXTENSIONS : []),
      ...(isMutation ? MUTATION_FUNCTIONS : []),
    ]),
    macros: hasLists ? LIST_MACROS : {},
    ...(isMutation && { structOf: mutationType }),
  };
  libraries.set(key, chosen);
  return chosen;
}

const TYPES = Object.entries(TYPE_NAMES).map(([name, type]) => [name, typeType(type)] as const);
const RESERVED = new Set(
  'as break const continue else false for function if import in let loop namespace null package return true var void while'.split(
    ' ',
  ),
);
const PROGRAM_LIMIT = 1000;
const programs = new Map<string, Compiled>();

export function isReservedWord(name: string): boolean {
  return RESERVED.has(name);
}

export function isCelIdentifier(name: string): boolean {
  return /^[_a-zA-Z][_a-zA-Z0-9]*$/.test(name) && !RESERVED.has(name);
}

function namesOf(scope: CelScope): ReadonlyMap<string, CelType> {
  const names = new Map<string, CelType>();
  names.set('object', scope.object ?? DYN);
  names.set('oldObject', scope.object ?? DYN);
  names.set('request', REQUEST_TYPE);
  names.set('namespaceObject', NAMESPACE_TYPE);
  if (scope.params) names.set('params', scope.paramsType ?? DYN);
  if (scope.authorizer) {
    names.set('authorizer', structType('kubernetes.authorization.Authorizer'));
    if (scope.requestResource !== false)
      names.set('authorizer.requestResource', structType('kubernetes.authorization.ResourceCheck'));
  }
  if (scope.variables !== undefined)
    names.set('variables', recordType('kubernetes.variables', Object.fromEntries(scope.variables)));
  return names;
}

/** Compiles an expression, or returns the problem. Results are cached, except if the types of objects are known. */
export function compileExpression(expression: string, scope: CelScope): Compiled {
  if (scope.object !== undefined || scope.paramsType !== undefined) return compile(expression, scope);
  const variables = [...(scope.variables ?? [])].map(([name, type]) => `${name}:${plainTypeText(type)}`).join();
  const key = `${librariesOf(scope, expression).key} ${scope.params} ${scope.authorizer} ${scope.requestResource} ${scope.variables === undefined ? '' : `{${variables}}`} ${expression}`;
  let compiled = programs.get(key);
  if (compiled === undefined) {
    compiled = compile(expression, scope);
    if (programs.size >= PROGRAM_LIMIT) programs.clear();
    programs.set(key, compiled);
  }
  return compiled;
}

function compile(expression: string, scope: CelScope): Compiled {
  const read = readWith(librariesOf(scope, expression), expression, namesOf(scope));
  return 'problem' in read ? read : { program: programOf(read.expr, read.checked).program, type: read.checked.type };
}

type Read = { readonly expr: Expr; readonly checked: Checked } | { readonly problem: string };

/** Parses and type-checks an expression that can use these variables. Pass the release for a new expression. */
export function readExpression(
  expression: string,
  variables: ReadonlyMap<string, CelType>,
  release?: Release,
  more: Macros = {},
): Read {
  const chosen = librariesOf({ release }, expression);
  return readWith({ ...chosen, macros: { ...chosen.macros, ...more } }, expression, variables);
}

function readWith(chosen: Libraries, expression: string, variables: ReadonlyMap<string, CelType>): Read {
  const parsed = parseCel(expression, chosen.macros);
  if ('issues' in parsed) return { problem: issuesText(expression, parsed.issues) };
  const checked = checkCel(parsed.expr, { names: new Map([...TYPES, ...variables]), ...chosen });
  const issues = checked.issues.length > 0 ? checked.issues : literalIssues(parsed.expr, checked);
  if (issues.length > 0) return { problem: issuesText(expression, issues) };
  return { expr: parsed.expr, checked };
}

/** Prints a type as in messages outside the checker, for example `list(string)` or `null_type`. */
export function plainTypeText({ name, params }: CelType): string {
  return params.length === 0 ? name : `${name}(${params.map(plainTypeText).join(', ')})`;
}

/**
 * Returns the problem of an expression, or undefined. Its type must be one of `wanted`; an empty list allows all types.
 */
export function checkExpression(expression: string, wanted: readonly CelType[], scope: CelScope): string | undefined {
  const compiled = compileExpression(expression, scope);
  if ('problem' in compiled) return `compilation failed: ${compiled.problem}`;
  if (wanted.length === 0 || wanted.some((type) => sameType(type, compiled.type))) return undefined;
  const [only] = wanted;
  const list =
    wanted.length === 1 && only !== undefined ? plainTypeText(only) : `one of [${wanted.map(plainTypeText).join(' ')}]`;
  return `must evaluate to ${list} but got ${plainTypeText(compiled.type)}`;
}
