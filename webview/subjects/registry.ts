// All kinds of subjects. The type of the view's subject follows from these two lists.
import { cause } from './cause.ts';
import { clusterNow } from './cluster-now.ts';
import { clusterPast } from './cluster-past.ts';
import { component } from './component.ts';
import { draft } from './draft.ts';
import { line } from './line.ts';
import { object } from './object.ts';
import { packet } from './packet.ts';
import { step } from './step.ts';
import type { SceneKind, SelectionKind, SubjectKind } from './subject-kind.ts';

/** What the picture can show. */
const scenes = [clusterNow, clusterPast, step, packet, draft] as const;

/** What the user can select while the picture stays as it is. */
const selections = [object, component, cause, line] as const;

type DataOf<Kind> = Kind extends SubjectKind<infer Data> ? Data : never;

export type Scene = DataOf<(typeof scenes)[number]>;
export type Selection = DataOf<(typeof selections)[number]>;
/** A selection keeps the scene, which becomes the subject again when the user closes the selection. */
export type Subject = Scene | (Selection & { readonly scene: Scene });

const sceneKinds: readonly SceneKind<Scene>[] = scenes;
const selectionKinds: readonly SelectionKind<Selection>[] = selections;

export function sceneKind({ kind }: Scene): SceneKind<Scene> {
  return find(sceneKinds, kind);
}

export function selectionKind({ kind }: Selection): SelectionKind<Selection> {
  return find(selectionKinds, kind);
}

export function subjectKind({ kind }: Subject): SubjectKind<Scene | Selection> {
  return find<SubjectKind<Scene | Selection>>([...sceneKinds, ...selectionKinds], kind);
}

function find<Kind extends { readonly kind: string }>(kinds: readonly Kind[], name: string): Kind {
  const found = kinds.find(({ kind }) => kind === name);
  if (found === undefined) {
    throw new Error(`No subject of the kind ${name} is registered`);
  }
  return found;
}
