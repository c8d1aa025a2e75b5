// Finds the subject of the current step with its painter, and the one layout that all steps about it share.
import type { Architecture, ArchitectureScene } from '../architecture-types.ts';
import { seat } from '../seating.ts';
import { actorsIn, type SubjectLayout } from '../sheet.ts';
import type { Heights, Room } from '../subject-plan.ts';
import type { Construction } from './construction-types.ts';
import { constructionPainter } from './paint-construction.ts';
import { accessPainter } from './paint-access.ts';
import { rolloutPainter } from './paint-rollout.ts';
import { schedulingPainter } from './paint-scheduling.ts';
import { storagePainter } from './paint-storage.ts';
import type { SubjectPainter } from './subject-painter.ts';
import type { MapSubject } from './subject-types.ts';

/** Outside a replay, the subject can be the cluster's construction. */
export type AnySubject = MapSubject | Construction;

const PAINTERS: { readonly [Subject in AnySubject as Subject['kind']]: SubjectPainter<Subject> } = {
  rollout: rolloutPainter,
  construction: constructionPainter,
  scheduling: schedulingPainter,
  access: accessPainter,
  storage: storagePainter,
};

export interface ShownSubject {
  readonly subject: AnySubject;
  readonly painter: SubjectPainter<AnySubject>;
  readonly layout: SubjectLayout;
}

/** An opened node needs the room itself. */
export function shownSubject(scene: ArchitectureScene): ShownSubject | undefined {
  const { flow, step = 0, cluster } = scene;
  const current = flow?.steps[step - 1];
  const subject = current ? current.subject : cluster.construction;
  if (subject === undefined || scene.opened !== undefined) return undefined;
  const painter = painterOf(subject);
  const steps = (flow?.steps ?? []).filter(
    (each) => each.subject?.kind === subject.kind && each.subject.key === subject.key,
  );
  const subjects = current ? steps.flatMap((each) => each.subject ?? []) : [subject];
  const usual = seat(scene, current).plan;
  const rooms = subjects.flatMap((each) => painter.room(each, usual) ?? []);
  if (rooms.length === 0) return undefined;
  const layout: SubjectLayout = {
    room: largest(rooms),
    hasTraffic: steps.flatMap(actorsIn).some(({ part }) => part === 'client' || part === 'balancer'),
    openNodes: subjects.flatMap((each) => painter.openNodes?.(each) ?? []),
    choosesPods: painter.podsInCell !== undefined,
    noteOf: (machine) => painter.noteOf?.(subject, machine),
    newsOf: (part) => painter.newsOf?.(subject, part) ?? [],
    drawsActorOf: (each) => painter.drawsActorOf?.(subject, each) ?? false,
  };
  return { subject, painter, layout };
}

export function subjectText(subject: AnySubject, cluster: Architecture): readonly string[] {
  return painterOf(subject).text(subject, cluster);
}

function painterOf({ kind }: AnySubject): SubjectPainter<AnySubject> {
  return PAINTERS[kind];
}

function largest(rooms: readonly Room[]): Room {
  const highest = (all: readonly Heights[]): Heights => ({
    least: Math.max(...all.map(({ least }) => least)),
    most: Math.max(...all.map(({ most }) => most)),
  });
  return { ...rooms[0], band: highest(rooms.map(({ band }) => band)), body: highest(rooms.map(({ body }) => body)) };
}
