// Words what the judge adds to the findings of the rules: a mistake of the model, the cause behind a symptom, or a
// doubt.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import { asPlaceholder, type InstalledProgram } from '../../../manifests/application/assumptions/installed-programs.ts';
import { placeholderText } from '../../../manifests/application/assumptions/wording/cluster.ts';
import type { Assumption, Mistake } from '../../../manifests/application/model-types.ts';
import type { Explanation } from '../causes/failure.ts';
import { defineCauses, type Words, wordsOf } from '../diagnosis.ts';
import type { Finding } from '../question.ts';
import type { Brief } from '../why-types.ts';
import { becauseOf } from './shared.ts';

interface Examined {
  readonly observation: Finding;
  readonly object: KubeObject;
  readonly explanation: Explanation | undefined;
  /** The mistake that predicts what the rule has found. Its edit is better than advice in words. */
  readonly confirmed: Mistake | undefined;
}

export const examinedCauses = defineCauses({
  mistake: ({ mistake, object }: { mistake: Mistake; object: KubeObject }) => ({
    because: becauseOf(mistake, object),
    next: mistake.repair,
  }),
  explained({ observation, object, explanation, confirmed }: Examined): Words {
    const seen = wordsOf(observation);
    // A pod that waits for its claim keeps its own words, because they name that claim.
    const brief = object.kind === 'Pod' ? { ...seen.brief, ...ownBrief(seen) } : briefOf(seen);
    if (explanation !== undefined) return joinedWords({ ...seen, brief }, observation, explanation);
    return { ...seen, brief, ...(confirmed?.repair.edits !== undefined && { next: confirmed.repair }) };
  },
  inventedContent({ finding, standIn }: { finding: Finding; standIn: string | undefined }) {
    const words = wordsOf(finding);
    const brief = briefOf(words);
    const doubt = `kubelab has made up ${standIn}, which may be the cause`;
    return {
      ...words,
      brief: { ...brief, because: `${brief.because}; ${doubt}`, limit: doubt },
      because: `${words.because}; ${doubt}`,
      next: NO_ADVICE,
    };
  },
  unsimulatedController: ({ observation, assumption }: { observation: Finding; assumption: Assumption }) => ({
    state: wordsOf(observation).state,
    because: assumption.text,
    next: safe(assumption.next),
  }),
});

/** Joins the symptom and its cause into one clause. */
function joinedWords(seen: Words, { symptom }: Finding, { facts, reason }: Explanation): Words {
  const found = wordsOf(reason);
  const joined = (because: string, parts: Partial<Brief>): Words => ({
    ...seen,
    because,
    brief: { ...briefOf(seen), because, ...parts },
    next: found.next ?? seen.next ?? NO_ADVICE,
  });
  if (facts.isAssumed === true) return joined(`${seen.because}; ${found.because}`, { limit: found.because });
  // The message about a missing object or a LimitRange adds nothing to the mistake.
  const name = facts.mistake?.name;
  const isRepeated =
    symptom?.kind === 'config' ||
    symptom?.kind === 'mount' ||
    name === 'missing-claim' ||
    name === 'limit-range-violated';
  const root = found.headline ?? found.because;
  const parts = { cause: found.because, headline: found.headline ?? seen.headline ?? root, root };
  return joined(isRepeated ? found.because : `${seen.because}. That happens because ${found.because}`, parts);
}

export function briefOf(words: Words): Brief {
  return words.brief ?? ownBrief(words);
}

function ownBrief({ state, because, headline = because }: Words): Brief {
  return { state, because, symptom: because, headline };
}

export const predictedCauses = defineCauses({
  labelOfOperator: ({ mistake, setter }: { mistake: Mistake; setter: InstalledProgram }) => ({
    state: mistake.state,
    because: `${mistake.because}; kubelab does not run the operator that may set it: ${placeholderText(asPlaceholder(setter))}`,
  }),
  classOfEmptyClaim: ({ mistake, object }: { mistake: Mistake; object: KubeObject }) => ({
    state: mistake.state,
    because: becauseOf(mistake, object),
    steps: ['Its class cannot be changed, but it has no volume yet, so a new claim loses no data'],
    next: safe('Create that StorageClass, or a new claim with the right spec.storageClassName'),
  }),
  mistake: ({
    isUnboundClaim,
    mistake,
    object,
  }: {
    isUnboundClaim: boolean;
    mistake: Mistake;
    object: KubeObject;
  }) => ({
    state: mistake.state,
    because: becauseOf(mistake, object),
    steps:
      isUnboundClaim && mistake.repair.command === undefined
        ? ['Most of a claim cannot be changed, so a correction needs a new claim']
        : [],
    next: mistake.repair,
  }),
});
