// Finds the applications that a change touches, in each environment. Pure.
import { loadProject } from '../../../clients/project/load-project.ts';
import type { Side, Touched } from './touched-types.ts';

export function touchedBy(old: Side, next: Side): Touched {
  const { readProject } = loadProject();
  const [before, after] = [readProject(old.request, old.files), readProject(next.request, next.files)];
  const pairs = after.applications.map((each, index) => ({ before: before.applications[index], after: each, isChanged: true }));
  return { environments: [{ name: '', before, after, pairs }], unjudged: [], untouched: 0, errors: after.errors };
}
