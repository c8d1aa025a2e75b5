// Asks for the verdict of each object of an application that has settled, and notes what the simulation only assumes.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { listed } from '../../../base/text/phrases.ts';
import { imageOf } from '../../../clients/application/hazards/reading/image-facts.ts';
import { kindKeyOf } from '../../../clients/application/surroundings.ts';
import { chainOf } from '../../../cluster/view/why/cause.ts';
import type { Run } from './run.ts';
import { wantedPods } from './workloads.ts';
import { hasFinding } from '../../../cluster/view/why/why-types.ts';

/** Load balancers, proxies and the first metrics come later than the pods. */
const LATE_PARTS_SECONDS = 90;
const LOOK_SECONDS = 5;

export function inspect(run: Run): void {
  const broken = (): readonly KubeObject[] => run.objects.filter((object) => isBroken(run, object));
  const isStarting = (pod: Pod): boolean => !run.failed.has(run.ownerOf(pod)) && !isPodReady(pod) && pod.status?.phase !== 'Succeeded';
  let found = broken();
  for (
    let waited = 0;
    waited < LATE_PARTS_SECONDS && (found.length > 0 || run.store.listAt<Pod>('pods').some(isStarting));
    waited += LOOK_SECONDS
  ) {
    run.wait(LOOK_SECONDS);
    found = broken();
  }
  const keys = new Set(found.map((object) => run.keyOf(object)));
  for (const object of found) if (!followsFromFailure(run, object, keys)) run.fail(object);
  leaveOutFollowers(run);
  for (const { object } of run.workloads.filter((workload) => wantedPods(workload) === 0))
    run.report({ type: 'untried', object, because: 'no simulated node fits its pods' });
  noteAssumptions(run);
}

/** Leaves out the objects that would only repeat the finding of a failed one. */
export function leaveOutFollowers(run: Run): void {
  for (const object of run.objects) if (followsFromFailure(run, object)) run.failed.add(run.keyOf(object));
}

/** The scenarios `drain` and `restart` judge budgets and data. */
function isBroken(run: Run, object: KubeObject): boolean {
  if (object.kind === 'PodDisruptionBudget' || followsFromFailure(run, object)) return false;
  const why = run.cluster.why(run.keyOf(object));
  if (why?.isProblem !== true || why.standing === 'past' || why.standing === 'idle') return false;
  return !chainOf(why.cause).some(({ mistake }) => mistake?.name === 'data-outside-volume');
}

/** A Service before a failed workload, or a claim that waits for it, would only repeat its finding. */
function followsFromFailure(run: Run, object: KubeObject, failed: ReadonlySet<string> = run.failed): boolean {
  if (failed.size === 0) return false;
  if (object.kind === 'PersistentVolumeClaim') return run.failed.size > 0;
  return run.application
    .linksOf(object)
    .some(
      ({ role, targets }) =>
        ['routes', 'selects', 'governs'].includes(role) &&
        targets.some((target) => failed.has(run.keyOf(target)) || (role === 'routes' && followsFromFailure(run, target, failed))),
    );
}

function noteAssumptions(run: Run): void {
  const { application } = run;
  const images = run.workloads.flatMap(({ containers }) => containers.map(({ container }) => imageOf(container, application.around)));
  const unknown = [...new Set(images.filter(({ definition }) => definition === undefined).map(({ name }) => name.replace(/.*\//, '')))];
  if (unknown.length > 0)
    run.assumptions.add(
      `No image file describes ${listed(unknown, 20)}. Such a program listens on the declared ports, passes its probes once it has started, and answers without other Services.`,
    );
  for (const object of run.objects) {
    // These depend on what programs and clients really do, which no scenario shows.
    for (const { outcome, name, because } of application.mistakesOf(object))
      if (outcome === 'may-fail' && name !== 'data-outside-volume')
        run.assumptions.add(`${object.kind} ${object.metadata.name} may fail, and that warning alone is not a finding: ${because}.`);
    const why = run.cluster.why(run.keyOf(object));
    if (why?.assumptions?.some(({ name }) => name === 'not-run'))
      run.assumptions.add(`${object.kind} ${object.metadata.name} was not run, so nothing shows that it succeeds.`);
    else if (why && hasFinding(why) && why.standing === 'idle' && why.place?.object.uid === object.metadata.uid)
      run.assumptions.add(`${why.text} No pod fails because of that, so it is not a finding.`);
    else if (why && hasFinding(why) && why.standing === 'past' && why.cause?.container !== undefined)
      run.assumptions.add(`${object.kind} ${object.metadata.name} failed at first and then recovered, which is not a finding.`);
    const own = application.assumptionsOf(object).filter((each) => each.object.metadata.uid === object.metadata.uid);
    const isCustom = kindKeyOf(object) !== object.kind;
    for (const { about, name, text } of own) {
      if (run.assumptions.has(`${text}.`)) continue;
      if (about === 'operator' && isCustom) run.report({ type: 'untried', object, because: text });
      else if (name !== 'unknown-image') run.assumptions.add(`${object.kind} ${object.metadata.name}: ${text}.`);
    }
    const ownsPods =
      isCustom &&
      application.around.objects.some(
        ({ kind, metadata }) =>
          /^(?:Pod|Deployment|\w+Set)$/.test(kind) && metadata.ownerReferences?.some(({ uid }) => uid === object.metadata.uid),
      );
    if (ownsPods)
      run.report({ type: 'untried', object, because: 'an operator manages its pods, and the scenarios act only on built-in workloads' });
  }
}
