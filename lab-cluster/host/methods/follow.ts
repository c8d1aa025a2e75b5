// Starts or stops `picture` events, at most `maxPerSecond` (default 10). The first event contains the whole picture.
import { PictureFeed } from '../picture-feed.ts';
import { cursor, flag, number, optional } from './checks.ts';
import { defineMethod } from './method.ts';

export const follow = defineMethod({
  name: 'follow',
  params: { on: flag, cursor: optional(cursor), maxPerSecond: optional(number) },
  run(lab, { on, cursor: at, maxPerSecond = 10 }) {
    lab.feature(PictureFeed).follow(on, at ?? { at: 'live' }, maxPerSecond);
    return null;
  },
});
