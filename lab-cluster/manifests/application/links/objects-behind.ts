// Follows the links of an object to their ends.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Application } from '../application.ts';

/** The object, and all that a request to it can pass or depends on. */
export function objectsBehind(first: KubeObject, live: Application): readonly KubeObject[] {
  const found = new Set([first]);
  for (const object of found)
    for (const { targets } of live.linksOf(object)) for (const target of targets) found.add(target);
  return [...found];
}
