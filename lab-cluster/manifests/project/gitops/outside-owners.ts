// Finds the tool for a subfolder, whose Flux or Argo CD object is elsewhere in the repository.
import { grouped } from '../../application/surroundings.ts';
import { entryOf, inputsOf } from '../applications/heads.ts';
import type { Part, Project } from '../project-types.ts';

type Applications = Project['applications'];

/** Of several environments that apply a part, the chosen one counts. */
export function withToolsOf(whole: Project, applications: Applications): Applications {
  const delivered = [undefined, 'version'].flatMap((wanted) =>
    whole.applications.filter(({ isDelivered, reason }) => isDelivered && reason === wanted),
  );
  const users = grouped(
    delivered.flatMap(({ parts }) => parts),
    inputsOf,
  );
  return withTools(applications, (part) => users.get(entryOf(part)) ?? []);
}

/** For an old version in a plain copy of that subfolder, which has no such object. */
export function withToolsOfNewVersion(old: Project, next: Project): Project {
  const parts = next.applications
    .flatMap((each) => (each.isDelivered ? [] : each.parts))
    .filter(({ delivery }) => delivery?.place !== undefined);
  if (parts.length === 0) return old;
  const closest = (part: Part): readonly Part[] => {
    const steps = entryOf(part).split('/').reverse();
    const likeness = (other: Part): number =>
      [...entryOf(other).split('/').reverse(), '/'].findIndex((step, at) => step !== steps[at]);
    return part.delivery?.place === undefined ? parts.toSorted((a, b) => likeness(b) - likeness(a)) : [];
  };
  return { ...old, applications: withTools(old.applications, closest) };
}

function withTools(applications: Applications, usersOf: (part: Part) => readonly Part[]): Applications {
  const hasChart = (part: Part): boolean => 'rendered' in part && part.rendered.source.type === 'chart';
  const withTool = (part: Part): Part => {
    const delivery = usersOf(part).find((user) => hasChart(user) === hasChart(part))?.delivery;
    return delivery === undefined ? part : { ...part, delivery };
  };
  return applications.map((each) => (each.isDelivered ? each : { ...each, parts: each.parts.map(withTool) }));
}
