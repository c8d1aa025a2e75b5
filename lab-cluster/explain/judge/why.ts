// Says why an object is in its state: its verdict, one sentence, the facts behind it, and what the user can do.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { chooseAdvice } from './advice/choose-advice.ts';
import { findCause } from './causes/find-cause.ts';
import { gatherFacts } from './facts/gather-facts.ts';
import { secretsNear } from './hidden-secrets.ts';
import { Inquiry } from './inquiry.ts';
import type { WhySource } from './question.ts';
import { withoutSecrets } from './report-filter.ts';
import type { Why } from './why-types.ts';
import { answerAfterBug, wordAnswer } from './wording/answer.ts';

export type { Why };

/**
 * Answers one question in four steps. Each step has a folder, runs once, and builds on the result of the step before
 * it.
 */
export function whyOf(source: WhySource, object: KubeObject): Why {
  try {
    // A Deployment often fails because its pod does. The inquiry answers such questions about other objects, each of
    // them once.
    const inquiry = new Inquiry(source, object);
    const facts = gatherFacts(object, source, inquiry.ask);
    const conclusion = findCause(facts, source, inquiry);
    // The advice can be to undo an edit. To find that edit, it asks the same question about the past.
    const advice = chooseAdvice(conclusion, source, whyOf);
    const answer = wordAnswer(conclusion, advice, source);
    // Most objects have no finding, and the answer about such an object quotes nothing.
    const quotes = answer.isProblem || answer.hasRisk === true || answer.because !== '';
    return quotes
      ? withoutSecrets(answer, secretsNear(object, source), () => source.application().around.objects)
      : answer;
  } catch (error) {
    // Screens and lessons ask in the middle of a run, so a bug in a rule must not end the cluster.
    return answerAfterBug(object, error);
  }
}
