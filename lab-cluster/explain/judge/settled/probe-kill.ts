// Finds a container that the kubelet is stopping for its liveness probe. If its pod is deleted meanwhile, only the
// events ever show that.
import { isBelow, type Path } from '../../../api/shared/schema/field-path.ts';
import type { Application } from '../../../manifests/application/application.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import { nameIn, probeFieldIn } from '../kubernetes-messages.ts';

interface ProbeKill {
  readonly container: string;
  readonly field: Path;
  /** The kubelet's message about the probe. */
  readonly evidence: string;
  readonly mistake: Mistake | undefined;
}

/** `eventsOf`: the messages about its pods. */
export function probeKillIn(
  workload: Workload,
  eventsOf: (reason: string) => readonly string[],
  live: () => Application,
): ProbeKill | undefined {
  const names = eventsOf('Killing').map((message) => nameIn(message, 'killed-by-liveness'));
  const killed = workload.containers.find(({ container }) => names.includes(container.name));
  const evidence = killed && eventsOf('Unhealthy').find((message) => probeFieldIn(message).includes('livenessProbe'));
  if (killed === undefined || evidence === undefined) return undefined;
  const field = [...killed.path, 'livenessProbe'];
  const mistake = live()
    .mistakesOf(workload.object)
    .find(({ path }) => isBelow(path, field));
  return { container: killed.container.name, field, evidence: evidence.trim(), mistake };
}
