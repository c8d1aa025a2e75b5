// Tests the rules of the stack: what a new level closes, what Back closes, and what each occasion leaves open.
import { expect, test } from 'vitest';
import { after, leave, type Level, type LevelKind, type Occasion, open } from './levels.ts';

/** The rules look only at the kind of a level. */
const levelOfKind = (kind: string) => ({ kind }) as Level;
const stack = (kinds: string) => kinds.split(' ').filter(Boolean).map(levelOfKind);
const kindsOf = (levels: readonly Level[]) => levels.map(({ kind }) => kind).join(' ');

test.each<[string, LevelKind, string]>([
  ['', 'box', 'box'],
  ['result', 'known', 'result known'],
  ['result known box', 'result', 'result'],
  ['result known', 'box', 'result known box'],
  ['box whatIf trial', 'box', 'box'],
  ['box trial', 'whatIf', 'box whatIf'],
  ['box whatIf', 'trial', 'box whatIf trial'],
  ['trial legend', 'trial', 'trial'],
  ['box legend', 'film', 'film'],
  ['film', 'box', 'box'],
  ['film', 'fromFilm', 'fromFilm'],
  ['fromFilm', 'box', 'fromFilm box'],
  ['film', 'legend', 'film legend'],
  ['box legend', 'requests', 'box requests'],
  ['box requests', 'legend', 'box legend'],
])('on the stack "%s", opening %s gives "%s"', (before, kind, expected) => {
  expect(kindsOf(open(stack(before), levelOfKind(kind)))).toBe(expected);
});

test.each<[string, LevelKind, string]>([
  ['result box legend', 'legend', 'result box'],
  ['result box whatIf trial', 'box', 'result'],
  ['result', 'box', 'result'],
])('on the stack "%s", leaving %s gives "%s"', (before, kind, expected) => {
  expect(kindsOf(leave(stack(before), kind))).toBe(expected);
});

test.each<[Occasion, string]>([
  ['selection', 'result known box whatIf trial'],
  ['otherMoment', 'result known box whatIf trial'],
  ['pickedOutside', 'result known box'],
  ['otherSubject', 'result known'],
  ['newerAction', 'box'],
  ['tab', ''],
])('of the deepest stack, the occasion %s leaves "%s"', (occasion, expected) => {
  expect(kindsOf(after(stack('result known box whatIf trial legend'), occasion))).toBe(expected);
});
