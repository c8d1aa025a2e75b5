// The application needs an object that its files do not have. A real cluster may have it.
import { defineCause } from './cause.ts';
import { shownMistake, fromMistake } from './evidence.ts';

const MAY_EXIST = /^missing-(?:config-map|secret|pull-secret|claim|volume|class|service|service-account|role|gateway)$/;

export const outsideObject = defineCause({
  name: 'outside-object',
  verdict: 'not-judged',
  explain(symptom, run) {
    const mistake = symptom.type === 'stuck' ? shownMistake(run, symptom.object) : undefined;
    // With an edit, the model has found the object that was meant.
    if (mistake === undefined || !MAY_EXIST.test(mistake.name) || mistake.repair.edits !== undefined) return undefined;
    // A hook can run before helm creates the other objects of its chart.
    const wanted = run.application.linksOf(mistake.object).flatMap((link) => (link.state === 'broken' ? [link.wants] : []));
    const { release } = run.setup;
    const isInFiles = wanted.some((name) => release.objects.some((object) => release.isManifestOf(object, name)));
    if (symptom.type === 'stuck' && symptom.isHook && isInFiles) return undefined;
    return { ...fromMistake(mistake), advice: 'If your cluster has that object, add a file with a stand-in for it' };
  },
});
