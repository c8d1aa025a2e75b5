// Lists the newest versions of an object, each with its writer, its reasons and its diff. `object` is
// `plural/namespace/name`.
import { objectHistory as historyOf } from '../../cluster/time/object-history.ts';
import { optional, text, wholeFrom } from './checks.ts';
import { defineMethod } from './method.ts';

export const objectHistory = defineMethod({
  name: 'objectHistory',
  params: { object: text, limit: optional(wholeFrom(1, 1000, 'a whole number from 1 to 1000')) },
  run: ({ cluster }, { object, limit = 200 }) => historyOf(cluster.parts, object, limit),
});
