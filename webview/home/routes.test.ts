// Tests the addresses of pages and steps.
import { expect, test } from 'vitest';
import { hashOf, readRoute, type Route } from './routes.ts';

test.each<[string, Route]>([
  ['#/', { page: 'home' }],
  ['#/exams', { page: 'exams' }],
  ['#/paths', { page: 'paths' }],
  ['#/paths/cka/5', { page: 'paths', path: 'cka', stage: 5 }],
  ['#/review/a-1/2', { page: 'review', attempt: 'a-1', task: '2' }],
  ['#/manual', { page: 'manual', place: '' }],
  ['#/manual/use/keys/open-ports', { page: 'manual', place: 'use/keys#open-ports' }],
  ['#/task/canary', { page: 'step', step: 'task/canary' }],
  ['#/lesson/workspace/my%20course/100%25%23', { page: 'step', step: 'lesson/workspace/my course/100%#' }],
])('reads and writes %s', (hash, route) => {
  expect(readRoute(hash)).toEqual(route);
  expect(hashOf(route)).toBe(hash);
});

test.each(['', '#lesson=lessons/dns', '#/lesson', '#/lesson/%', '#/exams/1', '#/paths/cka/1/2', '#/other'])(
  '"%s" is not a route',
  (hash) => {
    expect(readRoute(hash)).toBeUndefined();
  },
);
