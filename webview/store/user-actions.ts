// What the user can do from the explanation of a subject. The conductor does it.
import type { Problem } from '../../lab-cluster/pictures/diagram-types.ts';
import type { BookmarkRow, LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { Analogy, Micros, PacketOrder, SpanId } from '../../lab-cluster/index.ts';
import type { DraftAction, FaultWish, ObjectCommand } from '../protocol.ts';
import type { Entrance } from '../../lab-cluster/pictures/request/entrance-types.ts';

/** An item of a menu, or a button. */
export interface ObjectChoice {
  readonly label: string;
  /** A menu has it one level down. */
  readonly isRare?: boolean;
  readonly act: () => void;
}

export type Activity = LabMethods['activity']['result'];

export interface UserActions {
  /** `plural/namespace/name` or `plural/name`. */
  selectObject(object: string): void;
  /** Selects it, and opens its explanation. */
  explain(object: string): void;
  selectComponent(component: string): void;
  /** Explains a step from a list of causes. `text` says what happened in it. */
  selectCause(span: SpanId, text: string): void;
  /** Opens the replay that has this span, at its step. */
  showTrace(span: SpanId): void;
  /** Opens the list of past requests. Without a search, it keeps the last one. */
  showRequests(search?: string): void;
  readActivity(): Promise<Activity>;
  openYaml(object: string): void;
  /** Opens the faulty line of a problem in the Application picture. */
  openNote(note: Problem): void;
  /** `index` counts from 0. */
  showProblem(index: number): void;
  /** Runs a command of the extension on the object. */
  enter(object: string, command: ObjectCommand, entrance?: Entrance): void;
  applyFault(wish: FaultWish): void;
  repairFault(id: number | 'all'): void;
  reportFault(id: number): void;
  takeFirstStep(): void;
  actOnDraft(action: DraftAction): void;
  /** Lists a folder of etcd. */
  openKeys(prefix: string): void;
  lookAt(timeUs: Micros): void;
  forkHere(): void;
  restoreHere(): void;
  goToBookmark(bookmark: BookmarkRow): void;
  copy(text: string): void;
  sendPacket(order: PacketOrder): void;
  kill(process: string): void;
  restart(process: string): void;
  setAnalogy(analogy: Analogy): void;
}
