// The film of an application's newest requests, and the path of one of them.
import { trafficFilm as filmOf } from '../../cluster/observe/film/traffic-film.ts';
import { keptWalk } from '../../cluster/observe/observe-request.ts';
import { amount, optional } from './checks.ts';
import { defineMethod } from './method.ts';

export const trafficFilm = defineMethod({
  name: 'trafficFilm',
  params: { toUs: optional(amount) },
  run: ({ cluster }, { toUs }) => filmOf(cluster, toUs),
});

export const filmedRequest = defineMethod({
  name: 'filmedRequest',
  params: { startUs: amount, endUs: amount },
  run: ({ cluster }, { startUs, endUs }) => keptWalk(cluster, startUs, endUs),
});
