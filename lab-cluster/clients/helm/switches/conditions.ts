// Finds the values that make a condition of a template true or false. The result is a proposal, which only a rendering confirms.
import { isMap, valueAt } from '../../kubectl/values.ts';

/** By their keys, as for `--set`. */
export type Switches = Readonly<Record<string, string | boolean | number>>;

export type Term =
  /** `path` begins at the chart's context, so that of a value begins with `Values`. */
  | { readonly is: 'field'; readonly path: readonly string[] }
  | { readonly is: 'constant'; readonly value: unknown }
  | { readonly is: 'call'; readonly name: string; readonly args: readonly Term[] };

export interface Values {
  readonly all: unknown;
  /** The user's own, which stay. */
  readonly fixed: unknown;
  /** The keys that lead to the values of a subchart. */
  readonly prefix: readonly string[];
}

export const UNKNOWN: Term = { is: 'call', name: '', args: [] };

/** Adds as little as possible to `chosen`. Undefined if that is impossible. A condition that it cannot read counts as met. */
export function satisfy(term: Term, wanted: boolean, values: Values, chosen: Switches): Switches | undefined {
  if (term.is === 'constant') return isTrue(term.value) === wanted ? chosen : undefined;
  if (term.is === 'field')
    return assign(
      term,
      values,
      chosen,
      (value) => isTrue(value) === wanted,
      (key, value) => proposal(key, value, wanted),
    );
  const { name, args } = term;
  const [first = UNKNOWN] = args;
  if (name === 'not' || name === 'empty') return satisfy(first, !wanted, values, chosen);
  if (name === 'eq' || name === 'ne' || name === 'gt') return compare(term, wanted !== (name === 'ne'), values, chosen);
  if (!['and', 'or', 'default', 'coalesce'].includes(name)) return chosen;
  if ((name === 'and') === wanted)
    return args.reduce<Switches | undefined>((sum, each) => sum && satisfy(each, wanted, values, sum), chosen);
  return fewest(args.map((each) => satisfy(each, wanted, values, chosen)));
}

export function fewest(options: readonly (Switches | undefined)[]): Switches | undefined {
  return options.filter((each) => each !== undefined).sort((a, b) => Object.keys(a).length - Object.keys(b).length)[0];
}

function compare({ name, args }: Term & { is: 'call' }, wanted: boolean, values: Values, chosen: Switches): Switches | undefined {
  const [constant] = args.flatMap((each) =>
    each.is === 'constant' ? [typeof each.value === 'bigint' ? Number(each.value) : each.value] : [],
  );
  const given = args.find((each) => each.is !== 'constant') ?? UNKNOWN;
  const other = given.is === 'call' && given.name === 'default' ? (given.args[1] ?? UNKNOWN) : given;
  if (constant === '' || /^(?:true|false)$/.test(String(constant)))
    return satisfy(other, wanted === (String(constant) === 'true'), values, chosen);
  if (other.is !== 'field' || (typeof constant !== 'string' && typeof constant !== 'number')) return chosen;
  const holds = (value: unknown): boolean =>
    name === 'gt' ? Number(value) > Number(constant) : String(value).toLowerCase() === String(constant).toLowerCase();
  const opposite = constant === 'Deployment' ? 'StatefulSet' : undefined;
  const next = name === 'gt' ? Number(constant) + Number(wanted) : wanted ? constant : opposite;
  return assign(
    other,
    values,
    chosen,
    (value) => holds(value) === wanted,
    (key) => (next !== undefined && /^[\w./-]+$/.test(String(next)) ? { [key]: next } : undefined),
  );
}

function assign(
  { path: [root, ...steps] }: Term & { is: 'field' },
  { all, fixed, prefix }: Values,
  chosen: Switches,
  fits: (value: unknown) => boolean,
  propose: (key: string, value: unknown) => Switches | undefined,
): Switches | undefined {
  if (root !== 'Values') return chosen;
  const path = [...prefix, ...steps];
  const key = path.join('.');
  const isChosen = Object.hasOwn(chosen, key);
  const value = isChosen ? chosen[key] : valueAt(all, path);
  if (fits(value)) return chosen;
  const more =
    isChosen || valueAt(fixed, path) !== undefined || !path.every((step) => /^[\w-]+$/.test(step)) ? undefined : propose(key, value);
  return more && { ...chosen, ...more };
}

/** Only for the values whose form is certain: switches, names, labels and annotations. */
function proposal(key: string, value: unknown, wanted: boolean): Switches | undefined {
  if (typeof value === 'boolean' || /(?:enabled?|create)$/i.test(key)) return { [key]: wanted };
  if (!wanted || Array.isArray(value)) return undefined;
  if (/(?:labels|annotations)$/i.test(key)) return { [`${key}.example`]: 'example' };
  if (isMap(value)) return undefined;
  if (/size$/i.test(key)) return { [key]: '1Gi' };
  return /(?:existing\w+|(?:claim|secret)name|nameoverride)$/i.test(key) ? { [key]: 'example' } : undefined;
}

function isTrue(value: unknown): boolean {
  return typeof value === 'object' && value !== null ? Object.keys(value).length > 0 : Boolean(value);
}
