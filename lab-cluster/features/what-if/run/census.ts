// Follows the objects of a cluster in the order of their creation, with the words by which commands name them.
import { controllerOf, keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { slot } from '../../../base/sim/machine.ts';
import type { StoreObserver } from '../../../cluster/observe/observe-store.ts';

export type Life = 'active' | 'terminating' | 'gone';
export type WordKind = 'name' | 'address' | 'uid';

export interface Member {
  /** `plural/namespace/name`. */
  readonly key: string;
  /** The key of its topmost controller, or its own. */
  readonly root: string;
  /** If its name is generated: it stands for the objects that could have taken its place. */
  readonly family: string | undefined;
  object: KubeObject;
  life: Life;
}

export interface MemberChange {
  readonly member: Member;
  readonly before: KubeObject | undefined;
}

/** Owners come before what they own. */
const OF_A_STORED_STATE = [
  'deployments',
  'statefulsets',
  'daemonsets',
  'cronjobs',
  'replicasets',
  'jobs',
  'pods',
  'services',
];
const WORD_KINDS = ['name', 'address', 'uid'] as const;
const NODE_OF_DAEMON = [
  'spec',
  'affinity',
  'nodeAffinity',
  'requiredDuringSchedulingIgnoredDuringExecution',
  'nodeSelectorTerms',
  0,
];

export type CensusSource = Pick<StoreObserver, 'revision' | 'generation' | 'changesSince' | 'objectAt'> & {
  listAt(plural: string): readonly KubeObject[];
};

export class Census {
  readonly members = new Map<string, Member>();
  readonly words = new Map<string, { readonly member: Member; readonly kind: WordKind }>();
  readonly #families = new Map<string, Member[]>();
  readonly #store: CensusSource;
  #revision = 0;
  #generation: number | undefined;

  constructor(store: CensusSource) {
    this.#store = store;
  }

  get isBehind(): boolean {
    return this.#store.revision !== this.#revision && this.#store.revision > 0;
  }

  /** Oldest first. */
  family(name: string | undefined, life: Life): readonly Member[] {
    return (this.#families.get(name ?? '') ?? []).filter((member) => member.life === life);
  }

  catchUp(): readonly MemberChange[] {
    const store = this.#store;
    const changes = store.generation === this.#generation ? store.changesSince(this.#revision) : this.#wholeState();
    this.#revision = store.revision;
    this.#generation = store.generation;
    return changes.flatMap(({ object, next }) =>
      /^(?:events|leases)\//.test(object) ? [] : (this.#note(object, next) ?? []),
    );
  }

  #wholeState(): readonly { readonly object: string; readonly next: KubeObject | undefined }[] {
    const stored = OF_A_STORED_STATE.flatMap((plural) =>
      this.#store.listAt(plural).map((each) => `${plural}/${keyOf(each)}`),
    );
    return [...new Set([...stored, ...this.members.keys()])].map((object) => ({
      object,
      next: this.#store.objectAt(object),
    }));
  }

  #note(key: string, next: KubeObject | undefined): MemberChange | undefined {
    const known = this.members.get(key);
    if (next === undefined) {
      if (known !== undefined) known.life = 'gone';
      return known && { member: known, before: known.object };
    }
    const member = known?.object.metadata.uid === next.metadata.uid ? known : this.#add(key, next);
    const before = member === known ? member.object : undefined;
    member.object = next;
    member.life = next.metadata.deletionTimestamp === undefined ? 'active' : 'terminating';
    for (const kind of WORD_KINDS) {
      const word = wordOf(member, kind);
      if (word !== undefined) this.words.set(word, { member, kind });
    }
    return { member, before };
  }

  #add(key: string, object: KubeObject): Member {
    const owner = controllerOf(object);
    const root = this.words.get(owner?.uid ?? '')?.member.root ?? key;
    const hasGeneratedName = object.kind === 'ReplicaSet' ? owner !== undefined : Boolean(object.metadata.generateName);
    const node = valueAt(object, [...NODE_OF_DAEMON, 'matchFields', 0, 'values', 0]);
    const origin = owner === undefined ? [object.metadata.namespace, object.metadata.generateName] : [root, node];
    const family =
      hasGeneratedName && owner?.kind !== 'StatefulSet' ? JSON.stringify([object.kind, ...origin]) : undefined;
    const member: Member = { key, root, family, object, life: 'active' };
    this.members.set(key, member);
    if (family !== undefined) slot<Member[]>(this.#families, family, () => []).push(member);
    return member;
  }
}

/** Undefined unless chance has chosen that word. */
export function wordOf({ object, family }: Member, kind: WordKind): string | undefined {
  if (kind === 'uid') return object.metadata.uid;
  if (kind === 'name') return family === undefined ? undefined : object.metadata.name;
  if (valueAt(object, ['spec', 'hostNetwork']) === true) return undefined;
  const address = valueAt(object, ['status', 'podIP']) ?? valueAt(object, ['spec', 'clusterIP']);
  return typeof address === 'string' && /^\d/.test(address) ? address : undefined;
}
