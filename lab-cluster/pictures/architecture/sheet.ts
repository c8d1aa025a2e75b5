// One painting of the diagram: it collects the parts in layers, and knows how strongly each component is drawn.
import type { Actor, FlowStep, PartKind } from '../flow-types.ts';
import { overlaps } from '../layout/boxes.ts';
import type { Box, Point } from '../layout-types.ts';
import type { Strength } from '../legend/shapes.ts';
import { boxAt, contains } from '../paint/geometry.ts';
import { Pen } from '../paint/pen.ts';
import type { Part } from '../paint/scene.ts';
import type { Architecture, ArchitectureScene, ShownMachine, Status } from './architecture-types.ts';
import { type Area, areaAt } from './area.ts';
import type { FloorPlan, PlanePlan } from './floor-plan.ts';
import type { NodePlan } from './node-plan.ts';
import { seat } from './seating.ts';
import { type Room, withRoom } from './subject-plan.ts';
import { withVerdictPlace } from './verdict-place.ts';

const LAYERS = ['frames', 'wires', 'bodies', 'arrows', 'marks'] as const;

type Layer = (typeof LAYERS)[number];

/** The controllers that wait for these countdowns. */
const WAITERS: Readonly<Record<string, string>> = {
  'not-ready': 'Node lifecycle controller',
  eviction: 'Taint eviction controller',
};

/** What the rest of the diagram needs to know about the subject of the step. */
export interface SubjectLayout {
  readonly room: Room;
  readonly hasTraffic: boolean;
  readonly openNodes: readonly string[];
  /** The cells of folded nodes show only the pods that the subject is about. */
  readonly choosesPods: boolean;
  noteOf(machine: ShownMachine): Status | undefined;
  newsOf(part: PartKind): readonly string[];
  drawsActorOf(step: FlowStep): boolean;
}

export class Sheet {
  readonly subject: SubjectLayout | undefined;
  readonly scene: ArchitectureScene;
  readonly cluster: Architecture;
  readonly plan: FloorPlan;
  readonly open: readonly ShownMachine[];
  readonly folded: readonly ShownMachine[];
  /** The steps up to the current one. Empty outside a replay. */
  readonly steps: readonly FlowStep[];
  readonly current: FlowStep | undefined;
  /** The pods that any step of the replay is about. */
  readonly cast: ReadonlySet<string | undefined>;
  /** The place of an actor whose node the flow does not know, such as CoreDNS or a webhook. */
  readonly guest: Area | undefined;
  /** Where each pod was painted, by node and pod. */
  readonly tiles = new Map<string, Map<string, Area>>();
  /** Where the subject wants the number of a step, by that number. */
  readonly numberPlaces = new Map<number, Point>();
  readonly #acting: readonly Actor[];
  readonly #involved: readonly Actor[];
  readonly #added: (readonly [Layer, Part])[] = [];

  constructor(scene: ArchitectureScene, subject?: SubjectLayout) {
    this.subject = subject;
    this.scene = scene;
    this.cluster = scene.cluster;
    this.steps = scene.flow?.steps.slice(0, scene.step ?? 0).map((step) => withVerdictPlace(scene.cluster, step)) ?? [];
    this.current = this.steps.at(-1);
    const { plan, open, folded } = seat(scene, this.current, subject?.openNodes);
    this.plan = subject ? withRoom(plan, { ...subject, isUnfolded: scene.isUnfolded === true }) : plan;
    this.open = open;
    this.folded = folded;
    const waiter = scene.cluster.countdowns.map(({ kind }) => WAITERS[kind]).find(Boolean);
    const acting = this.current?.actors ?? (waiter ? [{ part: 'controllers', name: waiter } as const] : []);
    this.#acting = this.current && subject?.drawsActorOf(this.current) ? [] : acting;
    this.#involved = this.componentSteps.flatMap(actorsIn);
    const all = this.current ? (scene.flow?.steps ?? []) : [];
    const guestY = this.plan.trunkY + 1;
    this.guest = all.flatMap(actorsIn).some(isGuest) ? areaAt(plan.row.right - 86, guestY - 10, 86, 20) : undefined;
    this.cast = new Set(all.flatMap((step) => [step.objects[0], ...actorsIn(step).map(({ pod }) => pod)]));
  }

  /** The steps up to the current one, without those whose actor stands in the subject's band. */
  get componentSteps(): readonly FlowStep[] {
    return this.steps.filter((step) => !this.subject?.drawsActorOf(step));
  }

  /** From back to front. */
  get parts(): readonly Part[] {
    return LAYERS.flatMap((layer) => this.#added.flatMap(([own, part]) => (own === layer ? [part] : [])));
  }

  /** What the keys reach, in the order of painting, which is that of a request. */
  get stops(): readonly Part[] {
    return this.#added
      .map(([, part]) => part)
      .filter(({ label, role }) => label !== '' && role !== 'line' && role !== 'caption');
  }

  /** A part that shows its whole label needs no `hover`. */
  add(
    layer: Layer,
    { hover, ...facts }: Parameters<Pen['part']>[0] & { readonly hover?: string },
    draw: (pen: Pen) => void,
  ): void {
    const pen = new Pen(this.scene.measure);
    pen.group({ hover: hover ?? facts.label ?? '' }, () => draw(pen));
    this.#added.push([layer, pen.part(facts)]);
  }

  /** Whether nothing has been painted there so far. */
  isFree(box: Box): boolean {
    const isTaken = this.#added.some(([, { solids }]) => solids.some((solid) => overlaps(solid, box)));
    return !isTaken && contains(boxAt(0, 0, this.plan.width, this.plan.height), box);
  }

  actingAs(part: PartKind, machine?: string): Actor | undefined {
    return this.#acting.find((actor) => this.#matches(actor, part, machine));
  }

  /** The last one of that kind that took part, up to the current step. */
  involvedAs(part: PartKind, machine?: string): Actor | undefined {
    return this.#involved.findLast((actor) => this.#matches(actor, part, machine));
  }

  isTaught(part: PartKind): boolean {
    return part === 'you' || (this.scene.taught?.includes(part) ?? true);
  }

  strengthOf(part: PartKind, machine?: string): Strength {
    if (this.actingAs(part, machine)) return 'acting';
    if (this.involvedAs(part, machine)) return 'normal';
    if (!this.isTaught(part)) return 'faint';
    return this.current ? 'calm' : 'normal';
  }

  nodeOf(machine: string | undefined): NodePlan | undefined {
    return this.plan.nodes[this.open.findIndex(({ name }) => name === machine)];
  }

  cellOf(machine: string | undefined): Area | undefined {
    return this.plan.cells[this.folded.findIndex(({ name }) => name === machine)];
  }

  planeOf(actor: Actor): PlanePlan {
    const machine = this.machineOf(actor);
    return this.plan.planes[this.cluster.planes.findIndex(({ name }) => name === machine)] ?? this.plan.planes[0];
  }

  /** An actor of the control plane that names no machine is the leader. */
  machineOf({ part, machine }: Actor): string | undefined {
    if (machine !== undefined) return machine;
    if (part === 'api' || part === 'etcd' || part === 'controllers' || part === 'scheduler')
      return this.cluster[part].machine;
    return undefined;
  }

  #matches(actor: Actor, part: PartKind, machine: string | undefined): boolean {
    return actor.part === part && (machine === undefined || this.machineOf(actor) === machine);
  }
}

export function isGuest({ part, machine }: Actor): boolean {
  return part === 'pod' && machine === undefined;
}

export function actorsIn({ actors, messages }: FlowStep): readonly Actor[] {
  const stores = messages.some(({ revision }) => revision !== undefined);
  return [...messages.flatMap(({ from, to }) => [from, to]), ...actors, ...(stores ? [{ part: 'etcd' } as const] : [])];
}
