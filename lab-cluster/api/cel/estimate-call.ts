// The highest cost of one call, and the size of its result, from the sizes of its arguments.
// Models cel-go's checker/cost.go and ext/sets.go, and apiserver/pkg/cel/library/cost.go.
import { characters, LIST_COST, patternCost, selectorCost } from './cost.ts';
import type { Overload } from './overload.ts';
import type { Expr } from './syntax.ts';
import { type CelType, sameType } from './types.ts';

/** Bounds for a number of characters, bytes or elements. */
export interface Size {
  readonly min: number;
  readonly max: number;
}

export interface Operand {
  readonly expr: Expr;
  readonly type: CelType;
  readonly cost: number;
  readonly size: Size;
  /** For lists: the size of an element. */
  readonly itemSize: () => Size;
}

interface Estimate {
  readonly cost: number;
  readonly size?: Size;
}

/** Upstream counts with 64 bits, and stays at the largest value. */
export const UNKNOWN: Size = { min: 0, max: 2 ** 64 };

export function exactly(count: number): Size {
  return { min: count, max: count };
}

export function union(left: Size, right: Size): Size {
  return { min: Math.min(left.min, right.min), max: Math.max(left.max, right.max) };
}

export function times(left: number, right: number): number {
  return Math.min(left * right, UNKNOWN.max);
}

/** The cost without that of the arguments. The receiver is the first input. */
export function estimateCall(overload: Overload, inputs: readonly Operand[]): Estimate {
  return RULES.get(overload.name)?.(inputs as Inputs, overload) ?? { cost: 1 };
}

/** Each rule reads only the inputs that its function has. */
type Inputs = readonly [Operand, Operand, Operand];
type Rule = (inputs: Inputs, overload: Overload) => Estimate | undefined;

const AUTHORIZATION_COST = 350_000;
const MAX_ADDRESS = 16;
const MAX_FORMAT_NAME = 64;
const MAX_FORMAT_PATTERN = 128;
const FIXED_SIZE_TYPES = /^(?:net\.(?:IP|CIDR)|kubernetes\.(?:Quantity|Semver|authorization\.\w+))$/;

const reads: Rule = ([text]) => ({ cost: characters(text.size.max) });
const readsAndKeeps: Rule = ([{ size }]) => ({ cost: characters(size.max), size });
const compares: Rule = ([left, right]) => ({ cost: characters(Math.min(left.size.max, right.size.max)) });

function takesText({ args }: Overload, index: number): boolean {
  return args[index]?.kind === 'string' || args[index]?.kind === 'bytes';
}

const equals: Rule = (inputs, overload) => {
  const [left, right] = inputs;
  const name = sameType(left.type, right.type) ? left.type.name : '';
  if (FIXED_SIZE_TYPES.test(name)) return { cost: 1 };
  if (name === 'kubernetes.NamedFormat') return { cost: characters(MAX_FORMAT_NAME) };
  if (name === 'kubernetes.URL') return { cost: characters(right.size === UNKNOWN ? 1 : right.size.max) };
  return compares(inputs, overload);
};

const adds: Rule = ([left, right], overload) => {
  const size = { min: left.size.min + right.size.min, max: left.size.max + right.size.max };
  if (overload.result.kind === 'list') return { cost: 1, size };
  return takesText(overload, 0) ? { cost: characters(size.max), size } : undefined;
};

const visitsItems: Rule = ([{ type, size, itemSize }]) => {
  const item = type.params[0]?.kind;
  if (item === undefined) return { cost: characters(size.max) };
  return { cost: times(size.max, 1 + (item === 'string' || item === 'bytes' ? characters(itemSize().max) : 0)) };
};

const replaces: Rule = ([{ size }, old, fresh]) => {
  let max = size.max;
  if (old.size.min === 0) max += times(size.max + 1, fresh.size.max);
  else if (fresh.size.max > old.size.min) max = times(Math.ceil(size.max / old.size.min), fresh.size.max);
  return { cost: characters(size.max * 2), size: { min: 0, max } };
};

const splits: Rule = (inputs) => {
  const [{ size }] = inputs;
  const limit = inputs.at(2)?.expr;
  const count =
    limit?.kind === 'literal' && typeof limit.value === 'bigint' ? Number(BigInt.asUintN(64, limit.value)) : size.max;
  return { cost: characters(size.max * 2), size: { min: 0, max: count } };
};

const joins: Rule = (inputs) => {
  const [{ type, size, itemSize }] = inputs;
  const items = type.params.length === 0 ? 0 : times(size.max, itemSize().max);
  const max = items + times(inputs.at(1)?.size.max ?? 0, Math.max(size.max - 1, 0));
  return { cost: characters(max), size: { min: 0, max } };
};

function containsAddress(more: number): Rule {
  return ([, other], overload) => ({
    cost: characters(2 * MAX_ADDRESS) + more + (takesText(overload, 1) ? characters(other.size.max) : 0),
  });
}

function comparesSets(passes: number): Rule {
  return ([left, right]) => ({ cost: 1 + times(left.size.max, right.size.max) * passes });
}

function newList(count: number, costOfItem = 1): Estimate {
  return { cost: Math.ceil(times(count, costOfItem)) + 1 + LIST_COST, size: { min: 0, max: count } };
}

function constantOr({ expr }: Operand, otherwise: number): number {
  return expr.kind === 'literal' && typeof expr.value === 'bigint' ? Math.max(Number(expr.value), 0) : otherwise;
}

/** Upstream also takes the number of pairs as the size of the result. */
const comparesPairs: Rule = (inputs, { args }) => {
  const { max } = inputs.at(-1)?.size ?? UNKNOWN;
  const item = args.at(-1)?.params[0]?.kind;
  return newList(times(max, max), item === 'string' || item === 'bytes' ? 2.1 : 2);
};

const BY_NAMES: Readonly<Record<string, Rule>> = {
  slice: ([list, start, end]) => newList(Math.max(constantOr(end, list.size.max) - constantOr(start, 0), 0)),
  flatten: ([list, depth], { args }) => newList(list.size.max, args.length === 1 ? 1 : constantOr(depth, UNKNOWN.max)),
  reverse: ([list]) => newList(list.size.max),
  'lists.range': ([count]) => newList(constantOr(count, UNKNOWN.max)),
  'distinct sort @sortByAssociatedKeys': comparesPairs,
  '_&&_ _||_': () => ({ cost: 0 }),
  '_==_': equals,
  '_!=_': compares,
  '_<_ _<=_ _>_ _>=_': (inputs, overload) => (takesText(overload, 0) ? compares(inputs, overload) : undefined),
  '_+_': adds,
  '@in': ([, list], { args }) => (args[1]?.kind === 'list' ? { cost: list.size.max } : undefined),
  bytes: ([{ size }], { args }) =>
    args[0]?.kind === 'string' ? { cost: characters(size.max), size: { min: size.min, max: size.max * 4 } } : undefined,
  string: ([{ size }], { args }) =>
    args[0]?.kind === 'bytes'
      ? { cost: characters(size.max), size: { min: Math.floor(size.min / 4), max: size.max } }
      : undefined,
  'strings.quote': ([{ size }]) => ({ cost: characters(size.max), size: { min: size.min + 2, max: size.max * 2 + 2 } }),
  'startsWith endsWith': ([, part]) => ({ cost: characters(part.size.max) }),
  contains: ([text, part]) => ({ cost: times(characters(text.size.max), characters(part.size.max)) }),
  matches: ([text, pattern], { isMember }) =>
    isMember ? { cost: patternCost(text.size.max, pattern.size.max) } : undefined,
  'find findAll': ([{ size }, pattern]) => ({
    cost: patternCost(size.max, pattern.size.max),
    size: { min: 0, max: size.max },
  }),
  'isSorted sum max min indexOf lastIndexOf': visitsItems,
  'url lowerAscii upperAscii substring trim': readsAndKeeps,
  'format cidr isIP isCIDR quantity isQuantity semver isSemver': reads,
  replace: replaces,
  split: splits,
  join: joins,
  ip: (inputs, overload) => (overload.isMember ? undefined : reads(inputs, overload)),
  'ip.isCanonical': ([text]) => ({ cost: characters(text.size.max * 2) }),
  containsIP: containsAddress(0),
  containsCIDR: containsAddress(characters(MAX_ADDRESS) + 1),
  validate: ([, text]) => ({ cost: characters(text.size.max) * (MAX_FORMAT_PATTERN / 4) }),
  'sets.contains sets.intersects': comparesSets(1),
  'sets.equivalent': comparesSets(2),
  check: () => ({ cost: AUTHORIZATION_COST }),
  'fieldSelector labelSelector': ([, selector]) => ({ cost: selectorCost(selector.size.max) }),
};

const RULES = new Map(
  Object.entries(BY_NAMES).flatMap(([names, rule]) => names.split(' ').map((name) => [name, rule] as const)),
);
