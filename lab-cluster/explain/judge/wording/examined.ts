// Words what the judge adds to the finding of any rule: the cause behind its symptom, a better repair, or a doubt.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import type { Assumption, Mistake } from '../../../manifests/application/model-types.ts';
import { defineCauses, type Words, wordsOf } from '../diagnosis.ts';
import type { Finding, ExplainedCause } from '../question.ts';
import type { Brief } from '../why-types.ts';
import { becauseOf } from './shared.ts';

export const examinedCauses = defineCauses({
  /** A pod that waits for its claim keeps its own words, because they name that claim. */
  observed({ finding, kind }: { finding: Finding; kind: string }) {
    const words = wordsOf(finding);
    return { ...words, brief: kind === 'Pod' ? { ...words.brief, ...ownBrief(words) } : briefOf(words) };
  },
  mistake: ({ mistake, object }: { mistake: Mistake; object: KubeObject }) => ({
    because: becauseOf(mistake, object),
    next: mistake.repair,
  }),
  explained({ finding, cause, isGuess, isRepeated }: { finding: Finding; cause: ExplainedCause; isGuess: boolean; isRepeated: boolean }) {
    const [seen, found] = [wordsOf(finding), wordsOf(cause)];
    const link = cause.isAssumed === true ? '' : `the ${isGuess ? 'probable ' : ''}cause is that `;
    const because = isRepeated && !isGuess ? found.because : `${seen.because}; ${link}${found.because}`;
    const parts =
      cause.isAssumed === true
        ? { limit: found.because }
        : {
            cause: found.because,
            ...(!isGuess && { headline: found.headline ?? seen.headline ?? found.because, root: found.headline ?? found.because }),
          };
    return { ...seen, because, brief: { ...briefOf(seen), because, ...parts }, next: found.next ?? seen.next ?? NO_ADVICE };
  },
  repairedByEdit: ({ finding, mistake }: { finding: Finding; mistake: Mistake }) => ({ ...wordsOf(finding), next: mistake.repair }),
  inventedContent({ finding, standIn }: { finding: Finding; standIn: string | undefined }) {
    const words = wordsOf(finding);
    const brief = briefOf(words);
    const doubt = `kubelab has only a stand-in for ${standIn}, which may be the cause`;
    return {
      ...words,
      brief: { ...brief, because: `${brief.because}; ${doubt}`, limit: doubt },
      because: `${words.because}; ${doubt}`,
      next: NO_ADVICE,
    };
  },
  unsimulatedController: ({ finding, assumption }: { finding: Finding; assumption: Assumption }) => ({
    state: wordsOf(finding).state,
    because: assumption.text,
    next: safe(assumption.next),
  }),
});

export function briefOf(words: Words): Brief {
  return words.brief ?? ownBrief(words);
}

function ownBrief({ state, because, headline = because }: Words): Brief {
  return { state, because, symptom: because, headline };
}
