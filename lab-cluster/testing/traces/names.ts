// Finds the objects here that correspond to recorded objects with generated names.
import type { Kind } from '../../api/kind.ts';
import { kinds } from '../../api/registry.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import { withoutRandomParts } from '../oracle/compare-writes.ts';
import { objectsAt, type RecordedChange, type Recording } from './recording.ts';
import type { Terminal } from './terminal.ts';

/** What a recorded object and one of ours have in common. */
interface Likeness {
  readonly name: string;
  readonly owner: string;
  readonly claim: string;
  readonly phase: string;
  readonly isDeleted: boolean;
}

export class Names {
  readonly #recording: Recording;
  readonly #terminal: Terminal;
  /** From a recorded name to ours. */
  readonly #known = new Map<string, string>();

  constructor(recording: Recording, terminal: Terminal) {
    this.#recording = recording;
    this.#terminal = terminal;
  }

  /** Replaces the generated names in a command. `atMs` is its time in the recording. */
  translate(text: string, atMs: number): string {
    let translated = text;
    // The name of a pod contains that of its owner, so longer names come first.
    const objects = objectsAt(this.#recording, atMs).toSorted((left, right) => right.name.length - left.name.length);
    for (const recorded of objects) {
      if (!text.includes(recorded.name) || withoutRandomParts(recorded.name) === recorded.name) continue;
      const name = this.#known.get(recorded.name) ?? this.#find(recorded, atMs);
      if (name === undefined) continue;
      this.#known.set(recorded.name, name);
      translated = translated.replaceAll(recorded.name, name);
    }
    return translated;
  }

  #find(recorded: RecordedChange, atMs: number): string | undefined {
    const kind = kinds.find((candidate) => candidate.kind === recorded.kind);
    if (kind === undefined || this.#terminal.peek(kind, recorded.name) !== undefined) return undefined;
    const wanted = recordedLikeness(recorded);
    const taken = new Set(this.#known.values());
    const ours = this.#objectsOf(kind).filter(({ metadata }) => !taken.has(metadata.name));
    const alike = ours.filter((object) => isAlike(likenessOf(object), wanted));
    const candidates = alike.length > 0 ? alike : ours.filter((object) => likenessOf(object).name === wanted.name);
    // Of several similar objects, take the one that was created at the same place in the order.
    const rivals = objectsAt(this.#recording, atMs).filter(
      (other) =>
        other.kind === recorded.kind && !this.#known.has(other.name) && isAlike(recordedLikeness(other), wanted),
    );
    const index = rivals.findIndex(({ name }) => name === recorded.name);
    return (candidates[index] ?? candidates.at(-1))?.metadata.name;
  }

  #objectsOf(kind: Kind): readonly KubeObject[] {
    const revision = ({ metadata }: KubeObject): string => metadata.creationTimestamp ?? '';
    return this.#terminal
      .list(kind)
      .toSorted((left, right) => (revision(left) < revision(right) ? -1 : revision(left) > revision(right) ? 1 : 0));
  }
}

function isAlike(left: Likeness, right: Likeness): boolean {
  return (Object.keys(left) as (keyof Likeness)[]).every((key) => left[key] === right[key]);
}

interface WithClaim {
  readonly claimRef?: { readonly name?: string };
}

function recordedLikeness({ name, fields }: RecordedChange): Likeness {
  const claim = (fields['spec.claimRef'] as WithClaim['claimRef'])?.name ?? '';
  return {
    name: withoutRandomParts(name),
    owner: withoutRandomParts(fields.owner?.[0] ?? ''),
    claim,
    phase: phaseOf(fields.status),
    isDeleted: 'deletionTimestamp' in fields,
  };
}

function likenessOf(object: KubeObject): Likeness {
  const { spec, status } = object as KubeObject & { readonly spec?: WithClaim; readonly status?: unknown };
  const owner = controllerOf(object);
  return {
    name: withoutRandomParts(object.metadata.name),
    owner: owner === undefined ? '' : withoutRandomParts(`${owner.kind}/${owner.name}`),
    claim: spec?.claimRef?.name ?? '',
    phase: phaseOf(status),
    isDeleted: object.metadata.deletionTimestamp !== undefined,
  };
}

function phaseOf(status: unknown): string {
  return (status as { readonly phase?: string } | undefined)?.phase ?? '';
}
