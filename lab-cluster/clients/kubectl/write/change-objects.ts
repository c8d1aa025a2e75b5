// The loop of `kubectl set` and `rollout`: edits a copy of each object, and sends the difference as a patch.
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Target } from '../cli/builder.ts';
import { fail, KubectlError } from '../cli/errors.ts';
import { threeWayPatch } from '../three-way-patch.ts';
import type { JsonMap } from '../values.ts';
import { podSpecOf } from './pod-spec.ts';
import { forEach, withPrefix } from './targets.ts';
import { typed } from './typed-object.ts';
import type { Writer } from './writer.ts';
import type { PodSpec } from '../../../api/core/pod/spec/pod-spec.ts';

export interface Change {
  /** `image updated`. */
  readonly operation: string;
  /** The text before an error of the server. */
  readonly errorPrefix: string;
  /** An object that stays as it is gets its line, too. */
  readonly reportsUnchanged?: boolean;
  /** Changes the copy in place. Returns errors that do not keep the rest of the change from being sent. */
  edit(copy: KubeObject, target: Target): readonly string[] | void;
}

export function* changeObjects(
  writer: Writer,
  { targets, errors }: { readonly targets: readonly Target[]; readonly errors: readonly KubectlError[] },
  change: Change,
): Task<void> {
  yield* forEach(targets, errors, function* (target) {
    const before = target.object as unknown as JsonMap;
    const copy = cloneValue(target.object);
    const problems = change.edit(copy, target) ?? [];
    const after = writer.annotated(copy as unknown as JsonMap);
    const patch = threeWayPatch(copy.kind, before, after, before);
    if (Object.keys(patch).length > 0 || change.reportsUnchanged === true) {
      const result = writer.isLocal
        ? typed(after)
        : yield* withPrefix(change.errorPrefix, writer.patch(target, 'strategic-merge', patch));
      yield* writer.reportTyped(result, change.operation);
    }
    if (problems.length > 1)
      throw new KubectlError(problems.join('\n'), { printed: problems.map((text) => `error: ${text}`).join('\n') });
    for (const problem of problems) fail(problem);
  });
}

/** Fails for kinds without pods. */
export function podSpecIn(copy: KubeObject, { resource, name }: Target): PodSpec {
  return (
    podSpecOf(copy) ??
    fail(`${resource.plural}/${name} the object is not a pod or does not have a pod template: *v1.${copy.kind}`)
  );
}

/** The containers whose name matches a pattern with `*`, init containers last. */
export function containersNamed({ containers, initContainers = [] }: PodSpec, pattern: string): PodSpec['containers'] {
  const expression = new RegExp(`^${pattern.replace(/[^\w*]/g, '\\$&').replace(/\*+/g, '.*')}$`);
  return [...containers, ...initContainers].filter(({ name }) => expression.test(name));
}
