// What the painter of a subject tells the architecture diagram, and what it may paint.
import type { FlowStep, PartKind } from '../../flow-types.ts';
import type { Architecture, ShownMachine, Status } from '../architecture-types.ts';
import type { Area } from '../area.ts';
import type { FloorPlan } from '../floor-plan.ts';
import type { Sheet } from '../sheet.ts';
import type { Room } from '../subject-plan.ts';

export interface SubjectPainter<Subject> {
  /** `usual` is the plan without a subject. If no step about the subject asks for room, the diagram keeps that plan. */
  room(subject: Subject, usual: FloorPlan): Room | undefined;
  /** If there are more nodes than places, these get the open ones. The most important comes first. */
  openNodes?(subject: Subject): readonly string[];
  /**
   * What stands beside the name of a node. By default it is the number of its pods. A node that is not ready still says
   * so.
   */
  noteOf?(subject: Subject, machine: ShownMachine): Status | undefined;
  /** The same for the folded nodes together. */
  foldNoteOf?(subject: Subject, machines: readonly ShownMachine[]): Status | undefined;
  /** The pods that the cell of a folded node shows. By default it shows all. */
  podsInCell?(subject: Subject, machine: ShownMachine): ShownMachine['pods'];
  /** Wordings that replace the job of a controller or the scheduler, such as `picks node-3`. */
  newsOf?(subject: Subject, part: PartKind): readonly string[];
  /**
   * Whether the band draws the actor of this step. Then no component lights up, and the band sets `sheet.numberPlaces`.
   */
  drawsActorOf?(subject: Subject, step: FlowStep): boolean;
  /** It runs after the bodies, so a line can end at something that a body has painted. */
  paintBand(sheet: Sheet, subject: Subject, band: Area): void;
  paintBody?(sheet: Sheet, subject: Subject, machine: ShownMachine, body: Area): void;
  /** Whole sentences, for screen readers and the text view. */
  text(subject: Subject, cluster: Architecture): readonly string[];
}
