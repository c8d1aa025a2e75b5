// The application needs an object that its files do not have. A real cluster may have it.
import { defineCause, defineWording } from './cause.ts';
import { answerAbout, fromMistake } from './evidence.ts';
import { safe } from '../../../base/text/repair-harm.ts';

const words = defineWording({
  mayExist: () => ({ advice: safe('If your cluster has that object, add a file with a stand-in for it') }),
});

export const outsideObject = defineCause({
  name: 'outside-object',
  verdict: 'not-judged',
  explain(symptom, run) {
    const { mistake, absent } = (symptom.type === 'stuck' ? answerAbout(run, symptom.object)?.ruling : undefined) ?? {};
    if (mistake === undefined || absent !== 'dependency') return undefined;
    // A hook can run before helm creates the other objects of its chart.
    const wanted = run.application.linksOf(mistake.object).flatMap((link) => (link.state === 'broken' ? [link.wants] : []));
    const { release } = run.setup;
    const isInFiles = wanted.some((name) => release.objects.some((object) => release.isManifestOf(object, name)));
    if (symptom.type === 'stuck' && symptom.isHook && isInFiles) return undefined;
    return { ...fromMistake(mistake), ...words.mayExist() };
  },
});
