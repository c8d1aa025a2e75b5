// What the view knows about the application, and how the diagram's problems relate to those of the answer.
import type { Card, Diagram, Problem, Traffic } from '../../lab-cluster/pictures/diagram-types.ts';
import type { ProblemRow } from '../../lab-cluster/index.ts';
import { faultyField } from '../protocol.ts';
import { loopObject } from './loops.ts';
import { memo } from './memo.ts';
import { podObject } from './pods.ts';
import { needsDiagram } from './tabs.ts';
import type { Application, ViewData } from './view-data.ts';

/** Undefined while the Application picture is not on screen, because the view then gets no news of it. */
export function shownApplication(view: ViewData): Application | undefined {
  return needsDiagram(view) ? knownApplication(view) : undefined;
}

/** Beside the Architecture picture, it is up to date only while calls fail. */
export function knownApplication(view: ViewData): Application | undefined {
  const { application, cursor, picture, sources, faultyLines } = view;
  if (application === undefined) return undefined;
  const diagram = lasting(application.diagram, picture.problems, sources, faultyLines);
  // Beside the Architecture picture, the diagram may be of another instant. Its calls must not explain this one.
  const isOfPicture = cursor.at === 'past' ? application.timeUs === cursor.timeUs : !application.isPast;
  return {
    ...application,
    diagram,
    traffic: isOfPicture ? application.traffic : noTraffic,
  };
}

const noTraffic: Traffic = {};

/**
 * Leaves out the problems that the next object of a file may still repair, and gives the others their line in the file.
 */
const lasting = memo(
  (
    diagram: Diagram,
    rows: ViewData['picture']['problems'],
    sources: ViewData['sources'],
    lines: ViewData['faultyLines'],
  ): Diagram => {
    if (diagram.problems.length === 0) return diagram;
    const unsettled = new Set(
      rows?.filter(({ isNew }) => isNew).map((row) => noteOf(diagram, { manifest: row.object, link: { row } })),
    );
    const files = new Map(sources.map(({ object, file }) => [object, file]));
    const placed = (problem: Problem): Problem => {
      const [file, line] = [files.get(problem.object), lines[faultyField(problem)]];
      if (problem.place === undefined && typeof line === 'object') return { ...problem, place: line };
      return problem.place !== undefined || file === undefined || typeof line !== 'number'
        ? problem
        : { ...problem, place: { file, line } };
    };
    return { ...diagram, problems: diagram.problems.filter((problem) => !unsettled.has(problem)).map(placed) };
  },
);

/** What identifies a problem of the answer. */
interface Told {
  readonly manifest: string;
  readonly link?: { readonly row?: ProblemRow; readonly note?: Problem };
}

/**
 * The note in the picture that belongs to a problem of the answer. A note may blame a field of another object than its
 * link does.
 */
export function noteOf(diagram: Diagram, { manifest, link }: Told): Problem | undefined {
  const row = link?.row;
  const notes = notesByName(diagram);
  if (row === undefined) return link?.note ?? notes.get(manifest);
  return notes.get(JSON.stringify([row.object, row.mistake, row.path])) ?? notes.get(faultyField(row));
}

const notesByName = memo(({ problems }: Diagram): ReadonlyMap<string, Problem> => {
  return new Map(
    problems
      .toReversed()
      .flatMap((note) => [note.object, faultyField(note), note.key].map((name) => [name, note] as const)),
  );
});

/** The card of an object, or the card that has the object as a pod or a tag, or stands for it. */
export function cardOf({ cards }: Diagram, object: string): Card | undefined {
  const has = ({ key }: { readonly key: string }) => key === object;
  return (
    cards.find(has) ??
    cards.find(
      ({ workload, tags, standsFor = [] }) =>
        workload?.pods.some(has) === true || tags.some(has) || standsFor.includes(object),
    )
  );
}

/** Whether the picture on screen has the object. Without a diagram, these are workloads, pods and Services. */
export function isInPicture(view: ViewData, object: string): boolean {
  const diagram = shownApplication(view)?.diagram;
  if (diagram !== undefined) return cardOf(diagram, object) !== undefined;
  const { loops, pods, services } = view.picture;
  const names = [
    ...loops.map(loopObject),
    ...[...pods.values()].map(podObject),
    ...services.map(({ namespace, name }) => `services/${namespace}/${name}`),
  ];
  return names.includes(object);
}
