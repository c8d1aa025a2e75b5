// Makes programs hang, as in a deadlock, and expects the kubelet to restart them.
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { Probe } from '../../../../api/core/pod/spec/container.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import type { Member, MilestoneRun } from './milestone-run.ts';
import { Unmet } from './unmet.ts';

const PATIENCE_MINUTES = 3;

/**
 * One container of each workload hangs. It's in the oldest pod, because a pod that an earlier step added may not be
 * probed yet.
 */
export function hang(run: MilestoneRun, members: readonly Member[]): void {
  const victims = members.flatMap((member) => {
    const [pod] = run.stayingPods([member]).toSorted(oldestFirst);
    if (pod === undefined) return [];
    const target = `${run.namespace}/${pod.metadata.name}/${member.placed.container.name}`;
    return [{ member, pod, order: { fault: 'hang-program', target }, restarts: restartsOf(run, pod, member) }];
  });
  for (const { order, pod } of victims) {
    run.cluster.apply({ type: 'fault', order });
    run.hungPods.add(pod.metadata.uid);
  }
  const stillHanging = (): typeof victims =>
    victims.filter(({ member, pod, restarts }) => restartsOf(run, pod, member) === restarts);
  for (let second = 0; second < PATIENCE_MINUTES * 60 && stillHanging().length > 0; second++) run.wait(1);
  const [stuck] = stillHanging();
  if (stuck === undefined) return;
  const { object, placed } = stuck.member;
  const subject = `container ${placed.container.name} of ${titleOf(object)}`;
  const text = `We made ${subject} hang, and ${PATIENCE_MINUTES} minutes later it still hadn't been restarted.`;
  // The program still hangs, so it would also fail the requests of later requirements.
  throw new Unmet(`${text} ${whyUnnoticed(placed.container.livenessProbe)}`, {
    moment: run.boxOf(stuck.pod),
    endsCheck: true,
  });
}

/** Timestamps in UTC sort as text. */
function oldestFirst(a: Pod, b: Pod): number {
  const [first, second] = [a.metadata.creationTimestamp ?? '', b.metadata.creationTimestamp ?? ''];
  return Number(first > second) - Number(first < second);
}

function restartsOf(run: MilestoneRun, pod: Pod, { placed }: Member): number | undefined {
  const now = run.store.objectAt(run.keyOf(pod)) as Pod | undefined;
  return now?.status.containerStatuses?.find(({ name }) => name === placed.container.name)?.restartCount;
}

function whyUnnoticed(probe: Probe | undefined): string {
  if (probe === undefined) return 'It has no liveness probe, so nothing noticed.';
  if (probe.tcpSocket !== undefined)
    return "Its liveness probe only opens a connection, and a stuck program's port stays open. Use httpGet, which waits for an answer.";
  const { initialDelaySeconds = 0, periodSeconds, failureThreshold } = probe;
  if (initialDelaySeconds > PATIENCE_MINUTES * 60)
    return `Its liveness probe doesn't start until ${initialDelaySeconds} s after the container does. Lower initialDelaySeconds.`;
  if (probe.exec !== undefined)
    return 'Its liveness probe runs a command, which has to fail soon when the program stops answering. An httpGet probe does that for you.';
  return `Its liveness probe has to fail ${failureThreshold} times, ${periodSeconds} s apart, and then the container still gets its grace period. Make it less patient.`;
}
