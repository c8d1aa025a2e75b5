// Tracks what clients know about the objects they write: the last confirmed change, a pending change, and watch events.
// After a crash, the server must have one of the states that are consistent with this.
import type { KubeObject } from '../../index.ts';

export interface NumberedObject extends KubeObject {
  /** `change` and `copy` contain the number of the change. `text` is computed from it. */
  readonly data: { readonly change: string; readonly copy: string; readonly text: string };
}

interface Known {
  /** Number of the last confirmed change. 0 before the first one. */
  change: number;
  present: boolean;
  resourceVersion: string;
  /** The change that was sent but not yet confirmed. */
  pending: { readonly change: number; readonly present: boolean } | undefined;
  /** A watch has reported the pending change, so the server must not lose it. */
  isPendingSeen: boolean;
}

export class KnownObjects {
  readonly #known = new Map<string, Known>();
  confirmedWrites = 0;

  of(name: string): Readonly<Known> {
    return this.#entry(name);
  }

  sent(name: string, present: boolean): number {
    const known = this.#entry(name);
    known.pending = { change: known.change + 1, present };
    known.isPendingSeen = false;
    return known.pending.change;
  }

  confirmed(name: string, resourceVersion: string): void {
    const known = this.#entry(name);
    if (known.pending === undefined) throw new Error(`a response for ${name} without a request`);
    Object.assign(known, known.pending, { pending: undefined, resourceVersion });
    this.confirmedWrites++;
  }

  /** Records a watch event. The event of a deletion contains the last version of the object. */
  seen(type: string, { metadata, data }: NumberedObject): void {
    const known = this.#known.get(metadata.name ?? '');
    if (known?.pending === undefined) return;
    const change = type === 'DELETED' ? Number(data.change) + 1 : Number(data.change);
    if (change === known.pending.change) known.isPendingSeen = true;
  }

  /**
   * Compares the known objects with those of the server, then accepts the server's state as known. Returns the faults.
   */
  compare(objects: readonly NumberedObject[]): readonly string[] {
    const found = new Map(objects.map((object) => [object.metadata.name ?? '', object]));
    const faults = [...found.keys()]
      .filter((name) => !this.#known.has(name))
      .map((name) => `${name}: no client created it`);
    for (const [name, known] of this.#known) {
      const object = found.get(name);
      const fault = faultOf(known, object);
      if (fault !== undefined) faults.push(`${name}: ${fault}`);
      const happened = known.pending !== undefined && isAfter(known.pending, object);
      if (happened) Object.assign(known, known.pending);
      known.pending = undefined;
      known.resourceVersion = object?.metadata.resourceVersion ?? '';
    }
    return faults;
  }

  #entry(name: string): Known {
    let known = this.#known.get(name);
    if (known === undefined) {
      known = { change: 0, present: false, resourceVersion: '', pending: undefined, isPendingSeen: false };
      this.#known.set(name, known);
    }
    return known;
  }
}

/** The text that a change writes: about `length` characters, different for each change. */
export function textOf(change: number, length: number): string {
  return `${change} `.repeat(Math.ceil(length / `${change} `.length));
}

function isAfter(
  { change, present }: { readonly change: number; readonly present: boolean },
  object: NumberedObject | undefined,
): boolean {
  return present ? object !== undefined && Number(object.data.change) === change : object === undefined;
}

function faultOf(known: Known, object: NumberedObject | undefined): string | undefined {
  const { change, present, pending, isPendingSeen, resourceVersion } = known;
  const is = object === undefined ? 'absent' : `at change ${object.data.change}`;
  if (
    object !== undefined &&
    (object.data.copy !== object.data.change ||
      object.data.text !== textOf(Number(object.data.change), object.data.text.length))
  )
    return `change ${object.data.change} is incomplete`;
  if (pending !== undefined && isAfter(pending, object)) return undefined;
  if (pending !== undefined && isPendingSeen)
    return `a watch reported change ${pending.change}, but the object is ${is}`;
  if (!isAfter({ change, present }, object))
    return `change ${change} was confirmed (${present ? 'written' : 'deleted'}), but the object is ${is}`;
  if (object !== undefined && object.metadata.resourceVersion !== resourceVersion)
    return `change ${change} was confirmed with resource version ${resourceVersion}, but now has ${object.metadata.resourceVersion}`;
  return undefined;
}
