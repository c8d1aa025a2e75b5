// Lists the applied objects that no controller acts on. Otherwise users could think that the cluster has a fault.
import { type KubeObject, simplificationOf } from '../index.ts';

/** Finds the part `no controller creates its pods yet` in the kind's description of its simplifications. */
const NOTHING_ACTS = /(?:^|; )((?:no|nothing|nobody) [^;.]+)\.$/;

/** For example `StatefulSet cassandra: no controller creates its pods yet`. */
export function withoutControllerLines(objects: readonly KubeObject[]): readonly string[] {
  const names = new Map<string, string[]>();
  for (const { apiVersion, kind, metadata } of objects) {
    const reason = NOTHING_ACTS.exec(simplificationOf(apiVersion, kind) ?? '')?.[1];
    if (reason === undefined) continue;
    const key = `${kind}: ${reason}`;
    names.set(key, [...(names.get(key) ?? []), metadata.name]);
  }
  return [...names].map(([key, named]) => key.replace(':', ` ${named.join(', ')}:`));
}
