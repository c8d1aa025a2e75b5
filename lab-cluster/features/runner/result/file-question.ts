// A question that the files raise by themselves, before anything runs. `kubelab try` and `kubelab test` both ask these.
import type { Path } from '../../../api/shared/schema/field-path.ts';
import type { Application } from '../../../manifests/application/application.ts';
import type { Mistake, ObjectName } from '../../../manifests/application/model-types.ts';
import { nameKey, objectNameOf } from '../../../manifests/application/object-names.ts';
import type { Need } from '../../../manifests/project/needs/need-types.ts';
import type { ComposedService, FilePlace } from '../../../manifests/project/project-types.ts';
import type { Release } from '../../../manifests/project/release.ts';
import type { Question } from './ledger.ts';

export interface QuestionedFiles {
  readonly release: Release;
  /** Of the files, without any stand-in. */
  readonly model: Application;
  readonly needs: readonly Need[];
  readonly composed: readonly ComposedService[];
  readonly ignored: readonly string[];
}

/** Its sentence is in two clauses, because each report joins them in its own way. */
export interface FileQuestion extends Omit<Question, 'text' | 'places'> {
  /** Such as `Deployment web may fail`. */
  readonly what: string;
  readonly because: string;
  /** The field of the first object. */
  readonly field: Path;
  readonly places: readonly FilePlace[];
}

/** Undefined for a warning that only concerns a later update or eviction. */
export function questionTypeOf({ outcome, other, note }: Mistake): Question['type'] | undefined {
  if (outcome === 'can-hang') return undefined;
  return (other ?? note?.near) === undefined ? 'predicted-failure' : 'disagreement';
}

/** The comment silences only its own line, so the program's other reasons to crash still count. */
export function adviceAbout({ name, repair, restsOnDisk }: Mistake): string {
  const otherwise = `If your volumes are plain folders, as in kind, minikube or k3s, add "# kubelab-ignore: ${name}" to this line instead`;
  return restsOnDisk ? `${repair.text}. ${otherwise}` : repair.text;
}

/** The line that contradicts the mistake's own line, if there is one. */
export function otherPlaceOf(mistake: Mistake, release: Release): FilePlace | undefined {
  const { object = mistake.other, path = [] } = mistake.note?.field ?? {};
  return object && release.placeOf(objectNameOf(object), path);
}

export function idOf(name: string, object: ObjectName, field: Path): string {
  return `${name} ${nameKey(object)} ${field.join('.')}`;
}
