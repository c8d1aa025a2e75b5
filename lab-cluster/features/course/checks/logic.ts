// `not`, `any` and `all`. They test every inner check each time, because checks about time must see every state.
import { type CheckKind, defineCheck } from '../check.ts';

export const not = defineCheck({
  key: 'not',
  read: (reader, readInner) => reader.group('not', readInner),
  test(inner, world) {
    const verdict = inner && world.test(inner);
    return { holds: verdict?.holds === false, text: verdict?.text ?? '' };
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
    test(checks, world) {
      const verdicts = checks.map((check) => world.test(check));
      return verdicts.find(({ holds }) => holds === deciding) ?? { holds: !deciding, text: verdicts[0]?.text ?? '' };
    },
  });
}
