// Draws the names and numbers of an exam task from a seed, and puts them into its text where it says `<name>`.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Rng } from '../../../base/sim/sim.ts';

type Value = string | number;
/** By the name in the text: `namespace`, or `size.cpu` for a field of a drawn map. */
export type Values = ReadonlyMap<string, Value>;

/** No word is a part of another, so a search for one finds no other. */
const WORDS: Readonly<Record<string, string>> = {
  namespace:
    'amber basalt cedar delta ember fjord garnet harbor indigo juniper kestrel lagoon meadow nimbus onyx prairie quartz ridge sierra ' +
    'tundra umber valley willow zephyr',
  app:
    'archive billing catalog checkout courier gallery indexer invoices ledger mailer notifier orders payments planner pricing ' +
    'profiles ratings renderer reviews search shipping tickets tracker uploads',
  person: 'amara bruno chiara dmitri elena farid greta hiro ingrid jamal keiko lucas mirela noor oskar priya',
  colour: 'black blue brown gold green orange pink purple silver teal white yellow',
};
const TOKEN_LENGTH = 8;
const MAX_RANGE = 100_000;
const PLACEHOLDER = /<([a-z][a-zA-Z\d]*(?:\.[a-z][a-zA-Z\d]*)?)>/g;
/** kubectl prints these, and simple web pages have them. */
const LITERALS = new Set([
  'none',
  'pending',
  'unknown',
  'unset',
  'invalid',
  'nil',
  'html',
  'head',
  'title',
  'body',
  'h1',
  'p',
]);

/** `written`: the field `values` of a task. Two values with the same choices never get the same one. */
export function drawValues(written: unknown, rng: Rng, problems: string[]): Values {
  const values = new Map<string, Value>();
  if (!isPlainObject(written)) {
    problems.push('values: must be a map from names to choices, such as {namespace: namespace, replicas: 2..5}');
    return values;
  }
  const pools = new Map<string, unknown[]>();
  for (const [name, choices] of Object.entries(written)) {
    const key = JSON.stringify(choices);
    const pool = pools.get(key) ?? poolOf(choices);
    pools.set(key, pool);
    const [drawn] = choices === 'token' ? [`x${rng.suffix(TOKEN_LENGTH - 1)}`] : pool.splice(rng.below(pool.length), 1);
    const fields = isPlainObject(drawn)
      ? Object.entries(drawn).map(([field, value]) => [`${name}.${field}`, value] as const)
      : undefined;
    for (const [path, value] of fields ?? [[name, drawn] as const]) {
      if (typeof value === 'string' || typeof value === 'number') values.set(path, value);
      else
        problems.push(
          `values.${path}: must be ${Object.keys(WORDS).join(', ')}, token, a range such as 2..5, or a list with enough choices`,
        );
    }
  }
  return values;
}

export function withValues(text: string, values: Values, problems: string[]): string {
  return text.replace(PLACEHOLDER, (written, name: string) => {
    const problem = `values: ${written} is used, but has no entry`;
    if (!values.has(name) && !LITERALS.has(name) && !problems.includes(problem)) problems.push(problem);
    return String(values.get(name) ?? written);
  });
}

function poolOf(choices: unknown): unknown[] {
  if (Array.isArray(choices)) return [...(choices as unknown[])];
  if (typeof choices !== 'string') return [];
  if (Object.hasOwn(WORDS, choices)) return WORDS[choices]?.split(' ') ?? [];
  const [, first, last] = /^(\d{1,9})\.\.(\d{1,9})$/.exec(choices) ?? [];
  const length = Number(last) - Number(first) + 1;
  return length <= MAX_RANGE ? Array.from({ length }, (_, index) => Number(first) + index) : [];
}
