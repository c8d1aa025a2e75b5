// `not`, `any` and `all`. They test every inner check each time, because checks about time must see every state.
import { type CheckKind, defineCheck, withWords } from '../check.ts';
import { contrast, verdictOf } from '../misses/shown.ts';

export const not = defineCheck({
  key: 'not',
  read: (reader, readInner) => reader.group('not', readInner),
  test(inner, world, words) {
    const verdict = inner && world.test(inner);
    const { holds = true, text = '', miss } = verdict ?? {};
    if (!holds) return { holds: true, text, miss };
    if (words.wanted !== undefined)
      return verdictOf(false, contrast(text, { wanted: words.wanted }), words.wanted, {
        ...miss,
        wanted: words.wanted,
      });
    return verdictOf(false, `${text.replace(/\.$/, '')}, which the goal does not allow.`, 'the opposite', miss);
  },
});

export const any = ofSeveral('any', true);
export const all = ofSeveral('all', false);

/** `deciding`: one inner check with this result decides the whole. */
function ofSeveral(key: string, deciding: boolean): CheckKind {
  return defineCheck({
    key,
    read(reader, readInner) {
      const checks = reader.items(key, readInner);
      if (checks.length === 0) reader.addProblem(key, 'must have at least one check');
      return checks;
    },
    test(checks, world, words) {
      const verdicts = checks.map((check) => world.test(withWords(check, words)));
      const decided = verdicts.find(({ holds }) => holds === deciding);
      if (decided !== undefined) return decided;
      // Of several ways, the learner has probably tried the one whose object exists.
      const { text = '', miss } = verdicts.find((each) => each.miss?.about !== undefined) ?? verdicts[0] ?? {};
      return {
        holds: !deciding,
        text,
        miss: miss && deciding ? { ...miss, wanted: words.wanted ?? miss.wanted } : miss,
      };
    },
  });
}
