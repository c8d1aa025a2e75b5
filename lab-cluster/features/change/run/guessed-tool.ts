// The files do not say which tool installs a chart. One that only Helm 4's server-side apply rejects is tried with Helm
// 3.
import { documentsOf } from '../../../manifests/project/applications/heads.ts';
import { withChosenTool } from '../../../manifests/project/delivery/chosen-tool.ts';
import { deliveryOf } from '../../../manifests/project/delivery/detect.ts';
import type { Step } from '../../../manifests/project/delivery/step-types.ts';
import { isChart } from '../../../manifests/project/installer.ts';
import type { Part, Project, ProjectApplication } from '../../../manifests/project/project-types.ts';
import { linesOfName, type Written } from '../../try/trial.ts';
import type { EnvironmentReport } from '../change-types.ts';
import type { TouchedEnvironment } from '../touched/touched-types.ts';
import { titlesOf } from '../watch/words.ts';

export function needsHelm3(step: Step): boolean {
  const { tool, isChosen } = step.delivery;
  if (step.type !== 'rejected' || tool !== 'helm4' || isChosen) return false;
  // A port with an empty protocol has another key than the stored one, so each upgrade adds it a second time.
  const addsPortAgain =
    step.before !== undefined &&
    step.message.includes('Duplicate value') &&
    /"protocol":(?:null|"")/.test(JSON.stringify(step.manifest));
  return addsPortAgain || /field not declared in schema|duplicate entries for key/.test(step.message);
}

/** `report` is that of Helm 3. Only a previous version that Helm 4 rejects shows that the user has Helm 3. */
export function withHelm4Rejection(report: EnvironmentReport, step: Step, next: Written): EnvironmentReport {
  const objects = [step.object ?? []].flat();
  const fact = `Helm 4 rejects an unknown, empty or repeated field of ${titlesOf(objects)}`;
  if (step.type === 'rejected' && step.isShared)
    return { ...report, assumptions: [`You use Helm 3, because ${fact}.`, ...report.assumptions] };
  const [line] = objects.flatMap((object) => linesOfName(next, object, []));
  const text = `${fact}, and Helm 3 accepts it. Name your version with --tool helm3 or --tool helm4.`;
  return { ...report, notJudged: [{ text, objects, place: line && { ...line, side: 'next' } }, ...report.notJudged] };
}

export function withHelm3(environment: TouchedEnvironment): TouchedEnvironment {
  return withParts(environment, (part) => {
    const delivery = deliveryOf(part);
    return delivery.tool === 'helm4' && !delivery.isChosen
      ? { ...part, delivery: { ...delivery, tool: 'helm3' } }
      : part;
  });
}

/**
 * A chart with a hook that only Argo CD runs is deployed by Argo CD. Undefined if the previous version has no such
 * chart.
 */
export function withArgoForHooks(environment: TouchedEnvironment): TouchedEnvironment | undefined {
  const isGuessed = (part: Part): boolean => isChart(part) && part.delivery === undefined;
  const hasHook = (part: Part): boolean =>
    documentsOf(part).some(
      ({ text }) =>
        /^[^#\n]*argocd\.argoproj\.io\/hook["']?: ["']?\w*Sync/m.test(text) && !text.includes('helm.sh/hook'),
    );
  const pairs = environment.pairs.filter(({ before }) => before?.parts.filter(isGuessed).some(hasHook));
  const charts = pairs.flatMap(({ before, after }) =>
    [before, after].flatMap((each) => each?.parts.filter(isGuessed) ?? []),
  );
  return charts.length === 0
    ? undefined
    : withParts(environment, (part) => (charts.includes(part) ? withChosenTool(part, 'argocd') : part));
}

function withParts(environment: TouchedEnvironment, partOf: (part: Part) => Part): TouchedEnvironment {
  const { before, after, pairs } = environment;
  const parts = new Map(
    [...before.applications, ...after.applications].flatMap((each) => each.parts).map((part) => [part, partOf(part)]),
  );
  const changed = (application: ProjectApplication): ProjectApplication => ({
    ...application,
    parts: application.parts.map((part) => parts.get(part) ?? part),
  });
  const projectOf = (project: Project): Project => ({ ...project, applications: project.applications.map(changed) });
  return {
    ...environment,
    before: projectOf(before),
    after: projectOf(after),
    pairs: pairs.map((pair) => ({
      ...pair,
      before: pair.before && changed(pair.before),
      after: pair.after && changed(pair.after),
    })),
  };
}
