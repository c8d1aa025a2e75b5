// `once`, `always` and `holds`: checks about the history of the task. Each remembers one instant.
import { type Check, defineCheck, type Mark, readsObjects, type Verdict, withWords, type World } from '../check.ts';
import { verdictOf } from '../misses/shown.ts';

export const LOST_TEXT = 'It did not hold the whole time.';

export const once = defineCheck({
  key: 'once',
  read: (reader, readInner) => ({ inner: reader.group('once', readInner) }),
  test(fields, world, words) {
    const verdict =
      fields.inner && !world.marks.has(fields) ? believed(withWords(fields.inner, words), world) : undefined;
    if (verdict?.holds === false) return { holds: false, text: verdict.text, miss: verdict.miss };
    return { holds: true, text: markOf(fields, world, verdict?.text).text };
  },
});

export const always = defineCheck({
  key: 'always',
  read: (reader, readInner) => ({ inner: reader.group('always', readInner) }),
  test(fields, world, words) {
    const verdict = fields.inner && !world.marks.has(fields) ? world.test(withWords(fields.inner, words)) : undefined;
    if (verdict?.holds === true) return verdict;
    const { text } = markOf(fields, world, verdict?.text);
    return { ...verdictOf(false, text, 'no interruption'), isLost: true, text: `${LOST_TEXT} ${text}` };
  },
});

export const holds = defineCheck({
  key: 'holds',
  read(reader, readInner) {
    if (!reader.has('for')) reader.addProblem('holds', 'needs `for` beside it, such as `for: 30s`');
    return { inner: reader.group('holds', readInner), forMs: reader.duration('for') ?? 0 };
  },
  test(fields, world, words) {
    const verdict = fields.inner && believed(withWords(fields.inner, words), world);
    if (verdict?.holds !== true) {
      world.marks.delete(fields);
      return { holds: false, text: verdict?.text ?? '', miss: verdict?.miss };
    }
    const heldMs = (world.cluster.nowUs - markOf(fields, world).timeUs) / 1000;
    if (heldMs >= fields.forMs) return verdict;
    const [held, needed] = [Math.floor(heldMs / 1000), Math.ceil(fields.forMs / 1000)];
    return verdictOf(false, `It has held for ${held} of ${needed} seconds.`, `${needed} s without interruption`, {
      actual: `${held} s`,
    });
  },
});

/** A moment in which the learner's own status was stored must not be remembered. */
function believed(inner: Check, world: World): Verdict {
  const verdict = world.test(inner);
  return world.doubt !== undefined && readsObjects(inner) ? { holds: false, text: world.doubt } : verdict;
}

/** The instant that the check remembers. The first call sets it. */
function markOf(fields: object, { marks, cluster }: World, text = ''): Mark {
  const mark = marks.get(fields) ?? { eventCount: cluster.eventCount, timeUs: cluster.nowUs, text };
  marks.set(fields, mark);
  return mark;
}
