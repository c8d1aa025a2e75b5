// Finds the Services whose placeholders have answered a Job. A placeholder agrees to everything, so such a success
// proves little.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Link } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { podsBehind } from '../owned-pods.ts';
import type { WhySource } from '../question.ts';
import type { Assumed } from './containers.ts';
import { hasLostItsJobs } from './latest-runs.ts';
import { runAssumptions } from '../wording/assumptions.ts';

/** For workloads that run to their end. The requests of a server are judged one by one, each with its own calls. */
export function madeUpAnswers(object: KubeObject, source: WhySource): readonly Assumed[] {
  const { restartPolicy = 'Always' } = workloadOf(object)?.spec ?? {};
  if (restartPolicy === 'Always') return [];
  const pods = podsBehind(object, source);
  // A reload forgets the calls, and a deleted pod has no owner to give them to. Then each address in the settings
  // counts.
  const isForgotten =
    hasLostItsJobs(object, source) ||
    pods.some((pod) => source.evidence?.(pod).some(({ records }) => records !== 'present'));
  const wasCalled = (link: Link): boolean => link.isSeen === true || (isForgotten && link.isDoubtful !== true);
  const reached = new Set(calledServices(object, source, wasCalled));
  const assumed: Assumed[] = [];
  // The iterator also visits the Services that a called server has called in turn.
  for (const service of reached) {
    const servers = podsBehind(service, source);
    if (servers.some((pod) => source.containers(pod).some(({ placeholderPorts }) => placeholderPorts?.ports.length)))
      assumed.push({ name: 'made-up-answer', ...runAssumptions.madeUpAnswer({ service: service.metadata.name }) });
    else for (const next of servers.flatMap((pod) => calledServices(pod, source, wasCalled))) reached.add(next);
  }
  return assumed;
}

function calledServices(
  object: KubeObject,
  source: WhySource,
  wasCalled: (link: Link) => boolean,
): readonly KubeObject[] {
  const application = source.application();
  const links = application.linksOf(application.around.topOwner(object));
  return links.flatMap((link) => (link.role === 'calls' && wasCalled(link) ? link.targets : []));
}
