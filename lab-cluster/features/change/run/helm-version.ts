// The files do not say which Helm installs a chart. One that only Helm 4's server-side apply rejects is tried with Helm 3.
import { deliveryOf } from '../../../clients/project/delivery/detect.ts';
import type { Step } from '../../../clients/project/delivery/step-types.ts';
import type { Part, Project, ProjectApplication } from '../../../clients/project/project-types.ts';
import type { TouchedEnvironment } from '../touched/touched-types.ts';

export function needsHelm3(step: Step): boolean {
  const { tool, isChosen } = step.delivery;
  return (
    step.type === 'rejected' && tool === 'helm4' && !isChosen && /field not declared in schema|duplicate entries for key/.test(step.message)
  );
}

export function withHelm3(environment: TouchedEnvironment): TouchedEnvironment {
  const { before, after, pairs } = environment;
  const partOf = (part: Part): Part => {
    const delivery = deliveryOf(part);
    return delivery.tool === 'helm4' && !delivery.isChosen ? { ...part, delivery: { ...delivery, tool: 'helm3' } } : part;
  };
  const parts = new Map([...before.applications, ...after.applications].flatMap((each) => each.parts).map((part) => [part, partOf(part)]));
  const changed = (application: ProjectApplication): ProjectApplication => ({
    ...application,
    parts: application.parts.map((part) => parts.get(part) ?? part),
  });
  const projectOf = (project: Project): Project => ({ ...project, applications: project.applications.map(changed) });
  return {
    ...environment,
    before: projectOf(before),
    after: projectOf(after),
    pairs: pairs.map((pair) => ({ ...pair, before: pair.before && changed(pair.before), after: pair.after && changed(pair.after) })),
  };
}
