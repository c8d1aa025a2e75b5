// The causal trace that explains a task: the steps that led to the newest change of its objects.
import type { Cluster } from '../lab/cluster-types.ts';
import type { Lesson } from './lesson.ts';
import type { TraceStep } from './lesson-state.ts';
import { pathOf, selected } from './selection.ts';

/** Oldest first. Empty if the task names no objects, or they do not exist. */
export function traceOf(cluster: Cluster, { kind, tasks }: Lesson, index: number): readonly TraceStep[] {
  const selection = tasks[index]?.trace;
  if (selection === undefined) return [];
  const all = selected(cluster, selection);
  // A rollout ends by deleting an old pod, but the new pods explain its result. In a drill, a stuck deletion may be the problem.
  const staying = kind === 'drill' ? all : all.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const newestFirst = (staying.length > 0 ? staying : all)
    .toSorted((a, b) => Number(b.metadata.resourceVersion) - Number(a.metadata.resourceVersion))
    .map((object) => pathOf(selection, object));
  const object = (kind === 'drill' ? newestFirst.find((path) => cluster.why(path)?.isProblem === true) : undefined) ?? newestFirst[0];
  if (object === undefined) return [];
  const steps = cluster.explain({ object }).reasons.toReversed();
  // The learner did not make the starting state of a drill.
  return kind === 'drill' ? steps.map(({ text, span }) => ({ text: text.replace(/^You /, 'A colleague '), span })) : steps;
}
