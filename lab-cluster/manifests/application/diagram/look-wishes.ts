// Describes a workload for the choice of its look. It reads only the workload, because the Architecture picture has no
// model of links.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { LookWish } from '../../../pictures/legend/looks.ts';
import { workloadOf } from '../workload.ts';

const MAX_CHARACTERS = 20_000;

export function lookWishOf(object: KubeObject, namespace = object.metadata.namespace ?? ''): LookWish {
  let words: ReadonlySet<string> | undefined;
  return { namespace, name: object.metadata.name, words: () => (words ??= wordsOf(object)) };
}

function wordsOf(object: KubeObject): ReadonlySet<string> {
  const texts = workloadOf(object)?.containers.flatMap(({ container: { env = [], command = [], args = [] } }) => [
    ...env.map(({ value = '' }) => value),
    ...command,
    ...args,
  ]);
  return new Set(
    texts
      ?.join(' ')
      .slice(0, MAX_CHARACTERS)
      .split(/[^a-z\d-]+/),
  );
}
