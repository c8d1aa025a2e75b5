// Names a revision of a lesson or exam task: a hash of the fields that decide its marks. Hand-ins store it, so the
// method must never change.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { sha256 } from '../../../base/text/digest.ts';
import { hashText } from '../../../base/text/hash-text.ts';
import { sortedJson } from '../../../clients/kubectl/values.ts';
import type { Lesson } from '../lesson.ts';

type Fields = Readonly<Record<string, unknown>>;

const WORDS = new Set(['title', 'wanted', 'about', 'failed', 'figures']);
/** Only these fields hold checks. Below any other, `failed` may be a field of an object. */
const NESTING = new Set(['not', 'any', 'all', 'once', 'always', 'holds', 'rehearse']);

/** It takes the fields as written, because a later release may read them into other values. */
export function lessonRevision({ kind = 'lesson', tasks, rehearsal }: Fields): string {
  return hashOf([
    kind,
    mapsIn(tasks).map(({ optional, goals }) => [optional === true, goalsIn(goals)]),
    ...mapsIn(rehearsal),
  ]);
}

/** Earlier requirements count in a milestone, so their revision is a part of its own. */
export function continuedRevision(own: string, before: Pick<Lesson, 'revision'> | undefined): string {
  return before === undefined ? own : hashOf([own, before.revision]);
}

/** The values are drawn in their order. The items and minutes set the task's weight in an exam. */
export function taskRevision({ values, items, minutes, settle, goals }: Fields): string {
  return hashOf([Object.entries(values ?? {}), items, minutes, settle, goalsIn(goals)]);
}

/**
 * A hash of what makes a lesson's clusters, at its start and after a skip. A history's hash does not cover the written
 * values, so it can miss an edit of these. A difference proves an edit only within one release.
 */
export function setupOf({ cluster, start, setup, files, images, tasks, continues }: Lesson): string {
  const scripts = tasks.map(({ solution, question }) => [solution, question?.outcome]);
  const earlier = continues === undefined ? [] : [setupOf(continues)];
  return String(hashText(sortedJson([cluster, start, setup, files, images, scripts, ...earlier])));
}

function goalsIn(goals: unknown): unknown {
  return mapsIn(goals).map((goal) => conditionOf({ points: 1, ...goal }));
}

function conditionOf(check: Fields): Fields {
  const fields = Object.entries(check).filter(([name]) => !WORDS.has(name));
  return Object.fromEntries(
    fields.map(([name, value]) => [name, NESTING.has(name) ? mapsIn(value).map(conditionOf) : value]),
  );
}

function mapsIn(value: unknown): readonly Fields[] {
  return [value].flat().filter(isPlainObject);
}

function hashOf(value: unknown): string {
  return hexOf(sha256(sortedJson(value))).slice(0, 8);
}
