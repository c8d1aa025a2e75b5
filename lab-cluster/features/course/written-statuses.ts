// Finds statuses that the learner wrote instead of a component, and follows each until the cluster has replaced it.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { StoredChange } from '../../cluster/observe/observe-store.ts';

/** One field of a status. `at` is the cluster's number of events. Values are JSON, and empty for an absent field. */
export interface WrittenField {
  /** `pods/default/web` */
  readonly object: string;
  readonly uid: string;
  readonly field: string;
  readonly value: string;
  /** What the field had before the learner wrote it. */
  readonly original: string;
  /** The object whose status the learner wrote: `Pod web`. An owner that has counted that status names it, too. */
  readonly source: string;
  /** A controller wrote this field, and counted the learner's status in it. */
  readonly isCounted: boolean;
  readonly at: number;
  readonly end?: { readonly at: number; readonly timeUs: number } | undefined;
}

/** Endpoints and the rules of nodes follow a corrected status within this time. */
const SETTLING_US = 2_000_000;
/** No goal rests on these, and components do not always write them again. */
const REMARKS = /(?:Time|At|Timestamp|message)$/;
/** The fields with which an object tells its owner that it works. */
const COUNTED =
  /^(?:phase|ready|succeeded|(?:ready|available)Replicas|number(?:Ready|Available)|conditions\.(?:Ready|Available|Complete)\.status)$/;

export class WrittenStatuses {
  /** The plurals of all kinds whose status the learner has written. */
  readonly plurals = new Set<string>();
  readonly #isAllowed: (plural: string) => boolean;
  readonly #fields: Map<string, WrittenField>;
  #seen: { readonly revision: number; readonly generation: number };

  constructor(cluster: Cluster, isAllowed: (plural: string) => boolean, fields: readonly WrittenField[] = []) {
    this.#isAllowed = isAllowed;
    this.#fields = new Map(fields.map((each) => [`${each.object} ${each.field}`, each]));
    this.#seen = { revision: cluster.revision, generation: cluster.parts.store.generation };
  }

  /** The fields as they were at an event. */
  fieldsAt(eventCount: number): readonly WrittenField[] {
    return [...this.#fields.values()]
      .filter(({ at }) => at <= eventCount)
      .map((each) => (each.end !== undefined && each.end.at > eventCount ? { ...each, end: undefined } : each));
  }

  /**
   * Reads the writes since the last call. Returns a sentence for the learner while the stored objects cannot be
   * believed.
   */
  update(cluster: Cluster): string | undefined {
    const { revision, generation } = cluster.parts.store;
    // A backup can bring a replaced status back.
    if (generation !== this.#seen.generation)
      for (const [key, each] of this.#fields) this.#fields.set(key, { ...each, end: undefined });
    else for (const change of cluster.changesSince(this.#seen.revision)) this.#read(cluster, change);
    this.#seen = { revision, generation };
    this.#endReplaced(cluster);
    const found = [...this.#fields.values()].find(
      ({ end }) => end === undefined || cluster.nowUs - end.timeUs < SETTLING_US,
    );
    if (found === undefined) return undefined;
    const rule = `You wrote the status of ${found.source} yourself. This goal counts only what the cluster reports`;
    return found.end === undefined ? `${rule}, so undo that write or delete the object.` : `${rule}.`;
  }

  #read(cluster: Cluster, change: StoredChange): void {
    const { object, plural, revision, next } = change;
    if (next === undefined) return;
    const isOwn = isLearnersWrite(cluster, change);
    const counted = isOwn ? undefined : this.#countedBy(cluster, next);
    if (!isOwn && counted === undefined) return;
    const { before } = cluster.parts.store.versionsAround(object, revision);
    const [old, now] = [fieldsOf(before), fieldsOf(next)];
    const changed = [...new Set([...old.keys(), ...now.keys()])].filter((field) => old.get(field) !== now.get(field));
    if (isOwn && changed.length > 0) this.plurals.add(plural);
    if (changed.length === 0 || (isOwn && this.#isAllowed(plural))) return;
    for (const field of changed.filter((each) => isOwn || (COUNTED.test(each) && now.has(each)))) {
      const key = `${object} ${field}`;
      const [earlier, value] = [this.#fields.get(key), now.get(field) ?? ''];
      const original = earlier !== undefined && earlier.end === undefined ? earlier.original : (old.get(field) ?? '');
      const source = counted?.source ?? `${next.kind} ${next.metadata.name}`;
      const at = earlier?.at ?? cluster.eventCount;
      if (value !== original)
        this.#fields.set(key, {
          object,
          uid: next.metadata.uid ?? '',
          field,
          value,
          original,
          source,
          isCounted: !isOwn,
          at,
        });
    }
  }

  /** A written field of an object that `owner` owns and counts. */
  #countedBy(cluster: Cluster, owner: KubeObject): WrittenField | undefined {
    return [...this.#fields.values()].find(
      ({ object, field, end }) =>
        end === undefined &&
        COUNTED.test(field) &&
        cluster.objectAt(object)?.metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid),
    );
  }

  #endReplaced(cluster: Cluster): void {
    const known = new Map<KubeObject, ReadonlyMap<string, string>>();
    const hasOwn = [...this.#fields.values()].some(({ isCounted, end }) => !isCounted && end === undefined);
    for (const [key, each] of this.#fields) {
      if (each.end !== undefined) continue;
      const stored = cluster.objectAt(each.object);
      if (stored !== undefined && !known.has(stored)) known.set(stored, fieldsOf(stored));
      const stands =
        (stored?.metadata.uid ?? '') === each.uid &&
        stored &&
        (known.get(stored)?.get(each.field) ?? '') === each.value;
      // A count can become true without a write, when a real pod takes the place of the false one.
      const isTrue = each.isCounted && !hasOwn && stored !== undefined && hasItsPods(cluster, stored);
      if (stands !== true || isTrue)
        this.#fields.set(key, { ...each, end: { at: cluster.eventCount, timeUs: cluster.nowUs } });
    }
  }
}

/**
 * Whether the learner chose the status in this write. The trace tells, because a user name or a token can be borrowed.
 * Each request of a component is a step of the trace, and that of a program in a container or on a node is none.
 */
function isLearnersWrite(cluster: Cluster, { span, plural }: StoredChange): boolean {
  const { trace } = cluster.parts.kernel;
  const commit = trace.get(span);
  if (commit === undefined) return false;
  const served = trace.get(commit.cause);
  // With etcdctl, the write does not pass the API server.
  if (served?.kind !== 'serve') return served?.kind === 'input';
  // Only a Node keeps the status with which it is created.
  if (!served.object.endsWith('/status') && !(plural === 'nodes' && served.verb === 'create')) return false;
  const request = trace.get(served.cause);
  if (request?.kind === 'request') return request.host === cluster.parts.machines.laptop.name;
  // Simplified: ingress controllers are programs in containers, too, so each such program may write the status of an
  // Ingress.
  return plural !== 'ingresses' && (request !== undefined || served.cause === 0);
}

/** Whether as many pods of `owner` work as its status says. */
function hasItsPods({ parts: { store } }: Cluster, owner: KubeObject): boolean {
  const isOwnedBy = (owners: readonly KubeObject[], { metadata }: KubeObject): boolean =>
    metadata.ownerReferences?.some(({ uid }) => owners.some((each) => each.metadata.uid === uid)) === true;
  const owners = [owner, ...store.listAt('replicasets').filter((each) => isOwnedBy([owner], each))];
  const pods = store
    .listAt('pods')
    .filter((pod) => isOwnedBy(owners, pod))
    .map(fieldsOf);
  const working = pods.filter(
    (pod) => pod.get('conditions.Ready.status') === '"True"' || pod.get('phase') === '"Succeeded"',
  );
  return [...fieldsOf(owner)].every(([field, value]) => !COUNTED.test(field) || !(Number(value) > working.length));
}

/**
 * The values in the status of an object, by their paths. Empty values count as absent, because the server adds or drops
 * them.
 */
function fieldsOf(object: KubeObject | undefined): ReadonlyMap<string, string> {
  const fields = new Map<string, string>();
  const collect = (value: unknown, path: readonly string[]): void => {
    if (Array.isArray(value))
      for (const [index, item] of value.entries()) collect(item, [...path, nameOf(item) ?? String(index)]);
    else if (isPlainObject(value)) for (const [key, inner] of Object.entries(value)) collect(inner, [...path, key]);
    else if (Boolean(value) && !REMARKS.test(path.at(-1) ?? '')) fields.set(path.join('.'), JSON.stringify(value));
  };
  collect((object as { readonly status?: unknown } | undefined)?.status, []);
  return fields;
}

function nameOf(item: unknown): string | undefined {
  const name = isPlainObject(item) ? (item['type'] ?? item['name']) : undefined;
  return typeof name === 'string' ? name : undefined;
}
