// Lets similar objects share their equal parts. The pods of a workload differ in little more than their names.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { reuse } from './reuse.ts';

const PREFIX_LIMIT = 64;
const CONDITIONS_LIMIT = 4;

interface WithConditions extends KubeObject {
  readonly status?: { conditions?: unknown };
}

/** Remembers a few recent objects of one server. Both methods change `object`, which must be private to its write. */
export class Siblings {
  /** The last new object with each `generateName`. */
  readonly #lastCreated = new Map<string, KubeObject>();
  /** Newest first. */
  readonly #conditions: unknown[] = [];

  /** For a new object that no later step changes. */
  shareParts(object: KubeObject): void {
    const { generateName } = object.metadata;
    if (generateName === undefined) return;
    const sibling = this.#lastCreated.get(generateName);
    if (sibling !== undefined) reuse(object, sibling);
    else if (this.#lastCreated.size >= PREFIX_LIMIT) this.#lastCreated.clear();
    this.#lastCreated.set(generateName, object);
  }

  /** Times have whole seconds, so objects that change together get equal conditions. */
  shareConditions({ status }: WithConditions, previous: WithConditions): void {
    const conditions = status?.conditions;
    if (status === undefined || conditions === undefined || conditions === previous.status?.conditions) return;
    const known = this.#conditions.find((recent) => deepEqual(recent, conditions));
    if (known !== undefined) status.conditions = known;
    else if (this.#conditions.unshift(conditions) > CONDITIONS_LIMIT) this.#conditions.pop();
  }
}
