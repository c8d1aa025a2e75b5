// Explains a port of a Service that leads to no server. If no container declares it, the real program may still listen
// there.
import { safe } from '../../../base/text/repair-harm.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import type { Loss, SymptomOf } from '../run/symptom.ts';
import { defineWording, type Explanation } from './cause.ts';
import { fromMistake } from './evidence.ts';

const advice = safe('Correct targetPort, or declare it as a containerPort');

const words = defineWording({
  undeclared: ({ mistake, loss }: { mistake: Mistake; loss: Loss | undefined }) => {
    const where = loss === undefined ? '' : `in Service ${loss.service.metadata.name}, `;
    return { because: `${where}${mistake.because}, and kubelab does not know where the real program listens`, advice };
  },
  unknown: (link: { readonly why: string }) => ({
    because: `${link.why}, and kubelab does not know whether they listen there`,
    advice,
  }),
});

export function whyPortIsClosed({ link }: SymptomOf<'closed-port'>): Explanation {
  if (link.state === 'unknown') return { cause: 'undeclared-port', field: link.path, ...words.unknown(link) };
  return link.mistake.name === 'port-not-declared'
    ? undeclared(link.mistake)
    : { cause: 'closed-port', ...fromMistake(link.mistake) };
}

/** Only losses at rest count. Otherwise `--ignore` would also accept the requests that a scenario loses. */
export function undeclaredTarget(loss: Loss, run: RehearsalRun): Explanation | undefined {
  if (loss.fate === 'no-pods' || run.disturbance !== 'none') return undefined;
  const used = run.application.linksOf(loss.service).filter(({ part }) => part === String(loss.port));
  const mistake = used
    .flatMap((link) => (link.state === 'broken' ? link.mistake : []))
    .find(({ name }) => name === 'port-not-declared');
  return mistake && undeclared(mistake, loss);
}

function undeclared(mistake: Mistake, loss?: Loss): Explanation {
  return {
    cause: 'undeclared-port',
    object: mistake.object,
    field: mistake.path,
    ...words.undeclared({ mistake, loss }),
  };
}
