// A program may fail on the made-up content of a stand-in. That is the user's mistake only if the other objects show it
// by themselves.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { INVENTED } from '../../../api/shared/object/stand-in.ts';
import { ANSWER_CAUSES } from '../../../base/causes/catalogue.ts';
import { type Application, createApplication } from '../../../manifests/application/application.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import type { Surroundings } from '../../../manifests/application/surroundings.ts';
import { isSameMistake, mistakeIdentityOf } from '../cause.ts';
import { reports } from '../kubernetes-messages.ts';
import { type Facts, factsChain, type Finding, isHarmless, type WhySource } from '../question.ts';
import { basisOf } from '../records/stand-ins.ts';
import { examinedCauses } from '../wording/examined.ts';

/** No content of a stand-in leads to these. */
const OTHER_SYMPTOMS = /^(?:pull|config|memory|mount|pending|refused)$/;
const OF_RIGHTS = /^(?:ServiceAccount|Role|ClusterRole)$/;
const OF_SETTINGS = /^(?:Secret|ConfigMap)$/;

/** Undefined unless a stand-in may have caused the failure. */
export function blamedStandIn(finding: Finding, object: KubeObject, source: WhySource): Finding | undefined {
  const { symptom } = finding;
  if (finding.isAssumed || isHarmless(finding) || OTHER_SYMPTOMS.test(symptom?.kind ?? '')) return undefined;
  const application = source.application();
  const basis = basisOf(object, application);
  const isAboutRights =
    symptom?.kind === 'forbidden' ||
    finding.cause === 'access-denied' ||
    finding.mistake?.name === 'request-forbidden' ||
    (symptom?.lines ?? []).some((line) => reports(line, 'access-denied'));
  const invented = basis.find(
    (each) => inventedName(each) !== undefined && OF_RIGHTS.test(each.kind) === isAboutRights,
  );
  if (invented === undefined || factsChain(finding).some((facts) => isOfDataVersion(facts, source))) return undefined;
  const blamed = factsChain(finding).flatMap(({ mistake }) => (mistake ? [mistakeIdentityOf(mistake)] : []));
  const isBlamed = (mistake: Mistake): boolean =>
    blamed.some((each) => isSameMistake(each, mistakeIdentityOf(mistake)));
  const shownIn = (model: Application): readonly Mistake[] =>
    basis.flatMap((each) => model.mistakesOf(each)).filter(isBlamed);
  const shown = shownIn(application);
  const hasRun = symptom !== undefined || isOfRunningProgram(finding);
  if (shown.length === 0 && !hasRun) return undefined;
  // A stand-in has each key that its source gives it.
  if (shown.some(({ name }) => /^missing-(?!service$|service-port$)/.test(name))) return undefined;
  if (shownIn(application.around.index(withoutInventedSettings)).length > 0) return undefined;
  return {
    ...finding,
    cause: 'invented-content',
    assumption: 'invented-content',
    ...examinedCauses.inventedContent({ finding, standIn: inventedName(invented) }),
    isAssumed: true,
  };
}

/** No status shows these causes. Only the program's sockets, answers or files do. */
function isOfRunningProgram({ cause, behind }: Finding): boolean {
  if (cause === 'call-fails') return behind === undefined;
  return cause === 'start-condition' || cause === 'port-closed' || ANSWER_CAUSES.some((each) => each === cause);
}

/** Only the two images decide whether a program can read the data of its predecessor. */
function isOfDataVersion({ cause, subject, container }: Facts, source: WhySource): boolean {
  if (cause !== 'start-condition' || subject?.kind !== 'Pod' || container === undefined) return false;
  return source.startProblem?.(subject as Pod, container)?.dataVersion !== undefined;
}

function inventedName({ metadata }: KubeObject): string | undefined {
  return metadata.annotations?.[INVENTED];
}

function withoutInventedSettings({ objects, images }: Surroundings): Application {
  const own = objects.filter((object) => inventedName(object) === undefined || !OF_SETTINGS.test(object.kind));
  return createApplication({ objects: own, images, scope: 'files' });
}
