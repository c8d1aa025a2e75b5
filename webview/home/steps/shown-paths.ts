// Lists the paths that Home offers. A teacher's lessons without a path get one, in the order of their folders.
import { stepsIn } from '../../../lab-cluster/features/paths/course-index.ts';
import type { CourseIndex, Path, Step } from '../../../lab-cluster/features/paths/course-types.ts';
import { chosenPath } from '../../../lab-cluster/features/paths/path-state.ts';
import type { HomeState } from '../protocol.ts';

export function shownPaths({ steps, paths }: CourseIndex): readonly Path[] {
  const listed = new Set(paths.flatMap(({ stages }) => stepsIn(stages)));
  const rows = steps.filter((step) => isTeachers(step) && !listed.has(step.id)).map(({ kind, id }) => ({ [kind]: id }));
  if (rows.length === 0) return paths;
  const title = paths.length === 0 ? 'This course' : 'More lessons';
  const summary = paths.length === 0 ? 'All its steps, in order.' : 'From your teacher, or your own.';
  // The name of a path's file cannot have a dot.
  return [...paths, { name: 'own.lessons', title, label: title, summary, note: '', stages: [{ title, rows }] }];
}

export function ownPath({ course, memory }: Pick<HomeState, 'course' | 'memory'>): Path | undefined {
  return chosenPath(course, memory) ?? shownPaths(course)[0];
}

function isTeachers({ recordId }: Step): boolean {
  return recordId.startsWith('workspace/');
}
