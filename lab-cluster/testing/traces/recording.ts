// Reads the recording of a kubectl session with a real cluster: what was typed, which writes arrived, and how the
// objects ended.
import { readFileSync } from 'node:fs';
import type { KubeObject } from '../../api/shared/object/object.ts';

export interface RecordedStep {
  readonly atMs: number;
  /** The command as it was typed. Absent for a pause or a note. */
  readonly cmd?: string;
  readonly stdin?: string;
  /** What happened to a process of the cluster. With `waitSeconds`, only the reason for the pause. */
  readonly note?: string | null;
  readonly waitSeconds?: number;
  /** How long the command took. */
  readonly ms?: number;
}

export interface RecordedWrite {
  readonly t: number;
  readonly actor: string;
  readonly userAgent: string;
  readonly verb: string;
  /** `pods`, `pods/status`. */
  readonly res: string;
  readonly name: string | null;
  readonly code: number;
  readonly result?: { readonly event?: string; readonly message?: string; readonly on?: string };
}

/** One change that a watcher saw. */
export interface RecordedChange {
  readonly t: number;
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED';
  readonly kind: string;
  readonly name: string;
  /** The interesting fields of the object, with dotted names for those of the spec. */
  readonly fields: Readonly<Record<string, unknown>> & {
    readonly owner?: readonly string[];
    readonly status?: KubeObject;
  };
}

export interface Recording {
  readonly namespace: string;
  readonly startedAt: string;
  /** The release of the recorded cluster. */
  readonly server: string;
  /** What the nodes were, if their kubelets were real programs. */
  readonly nodes?: string;
  readonly steps: readonly RecordedStep[];
  readonly writes: readonly RecordedWrite[];
  readonly watch: readonly RecordedChange[];
}

export function readTrace(file: string): Recording {
  return JSON.parse(readFileSync(file, 'utf8')) as Recording;
}

/** The objects that existed at an instant, in order of creation. */
export function objectsAt({ watch }: Recording, atMs: number): readonly RecordedChange[] {
  const objects = new Map<string, RecordedChange>();
  for (const change of watch) {
    if (change.t > atMs) break;
    const key = `${change.kind}/${change.name}`;
    if (change.type === 'DELETED') objects.delete(key);
    else objects.set(key, change);
  }
  return [...objects.values()];
}
