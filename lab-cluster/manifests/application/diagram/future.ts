// Words the effect of a mistake for objects that are not applied yet.
import type { Outcome } from '../model-types.ts';

const IRREGULAR: Readonly<Record<string, string>> = {
  is: 'be',
  has: 'have',
  does: '',
  cannot: 'not',
  can: '',
  may: '',
};

/** `will have no endpoints` for `has no endpoints`. An effect begins with its verb, or with `never` or `probably`. */
export function inFuture(state: string, outcome: Outcome): string {
  const [first = '', ...rest] = state.split(' ');
  const adverb = first === 'never' || first === 'probably' ? first : '';
  const verb = adverb === '' ? first : (rest.shift() ?? '');
  const isSure = outcome === 'fails' && verb !== 'can' && verb !== 'may';
  const plain = IRREGULAR[verb] ?? verb.replace(/ies$/, 'y').replace(/(?<=ss|ch|sh)es$|s$/, '');
  const words = verb === 'is' && rest[0] === 'not' ? ['not', 'be', ...rest.slice(1)] : [plain, ...rest];
  return [isSure || adverb === 'probably' ? 'will' : 'may', adverb, ...words]
    .filter(Boolean)
    .join(' ')
    .replace(/( or [a-z]+)s\b/, '$1');
}
