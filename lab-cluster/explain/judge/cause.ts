// The cause of an object's state as plain data. Code decides from this, and only shows the sentences of an answer.
import type { StartProblem } from '../../components/node/images/conditions/condition-types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import type { ObservedName } from '../../base/causes/catalogue.ts';
import type { CauseOrigin } from '../../base/causes/entry.ts';
import type { FieldEdit, Mistake, ObjectName } from '../../manifests/application/model-types.ts';

export interface Cause {
  readonly name: ObservedName;
  readonly origin: CauseOrigin;
  /** Where it was observed. For a Deployment or a Service, that is often a pod. */
  readonly object: ObjectIdentity;
  readonly container?: string | undefined;
  /** Below the container, or without one below the pod's spec. Empty if no single field is at fault. */
  readonly field: Path;
  /** What Kubernetes or the program has reported. */
  readonly evidence: readonly string[];
  /** The objects and fields from which the rule has concluded it. */
  readonly checked: readonly CheckedField[];
  /** The mistake in the manifests that explains it. */
  readonly mistake?: MistakeIdentity | undefined;
  /**
   * Two lines that contradict each other. Only the real program could tell which one is wrong, so this proves no
   * mistake.
   */
  readonly disagreement?: Disagreement | undefined;
  /** What a start condition of the image does to the program. */
  readonly effect?: StartProblem['effect'] | undefined;
  /** What is wrong with the Service that the program calls. */
  readonly behind?: Cause | undefined;
}

/** A probe or a Service asks for a port on which the placeholder of an unknown program doesn't listen. */
export interface Disagreement {
  /** The port of the probe, or the targetPort, where the user has written it. */
  readonly asking: WrittenField;
  /** The containerPort that says otherwise. Absent if the container declares none. */
  readonly declared?: WrittenField | undefined;
  /** These change the object of `asking` so that the lines agree. Empty unless one repair is the obvious one. */
  readonly edits: readonly FieldEdit[];
}

interface WrittenField {
  readonly object: ObjectIdentity;
  readonly path: Path;
}

export interface CheckedField {
  readonly object: ObjectIdentity;
  /** Empty if the rule has judged the state of the object, and no single field. */
  readonly path: Path;
  readonly value?: unknown;
  /** Why a field comes without its value. */
  readonly omitted?: 'unset' | 'private' | 'long';
}

export interface ObjectIdentity extends ObjectName {
  readonly uid: string;
}

/** An answer leaves the cluster, so it has no whole objects: one may be a Secret. */
export interface MistakeIdentity extends Pick<Mistake, 'name' | 'path'> {
  readonly object: ObjectIdentity;
}

/** The cause, and then those behind it. */
export function chainOf(cause: Cause | undefined): readonly Cause[] {
  return cause === undefined ? [] : [cause, ...chainOf(cause.behind)];
}

/** Nothing is wrong with the pod itself. Its calls fail because of a problem of the Service that it calls. */
export function isBlockedCaller(cause: Cause | undefined): boolean {
  return cause?.name === 'call-fails' && cause.field.length === 0 && cause.behind !== undefined;
}

export function disagreementIn(cause: Cause | undefined): Disagreement | undefined {
  return chainOf(cause).find(({ disagreement }) => disagreement !== undefined)?.disagreement;
}

export function isCausedBy(cause: Cause | undefined, mistake: Mistake): boolean {
  return chainOf(cause).some((each) => isSameMistake(each.mistake, mistakeIdentityOf(mistake)));
}

export function isSameMistake(left: MistakeIdentity | undefined, right: MistakeIdentity): boolean {
  return left?.name === right.name && left.object.uid === right.object.uid && left.path.join() === right.path.join();
}

export function mistakeIdentityOf({ name, object, path }: Mistake): MistakeIdentity {
  return { name, object: objectIdentityOf(object), path };
}

export function objectIdentityOf({ kind, metadata: { namespace, name, uid } }: KubeObject): ObjectIdentity {
  return { kind, namespace, name, uid };
}
