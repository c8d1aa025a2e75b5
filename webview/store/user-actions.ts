// What the user can do from the explanation of a subject. The conductor does it.
import type { Analogy, PacketOrder, SpanId } from '../../lab-cluster/index.ts';
import type { ObjectCommand } from '../protocol.ts';

export interface UserActions {
  /** `plural/namespace/name` or `plural/name`. */
  selectObject(object: string): void;
  selectComponent(component: string): void;
  /** Explains a step from a list of causes. `text` says what happened in it. */
  selectCause(span: SpanId, text: string): void;
  /** Shows a step by its number in the whole trace. */
  goToTraceStep(number: number): void;
  /** Shows a step with its causes and effects in the trace. */
  showTrace(span: SpanId): void;
  /** Opens the list of past requests. Without a search, it keeps the last one. */
  showRequests(search?: string): void;
  openYaml(object: string): void;
  /** Runs a command of the extension on the object. */
  enter(object: string, command: ObjectCommand): void;
  openSample(): void;
  copy(text: string): void;
  sendPacket(order: PacketOrder): void;
  kill(process: string): void;
  restart(process: string): void;
  setTelling(telling: Analogy): void;
}
