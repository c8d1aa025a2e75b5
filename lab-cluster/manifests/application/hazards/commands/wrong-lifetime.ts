// A container must keep running where Kubernetes restarts it, and must end where Kubernetes waits for it.
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import { restartPolicyOf, restartsAfter } from '../../../../api/core/pod/spec/restart-rules.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { KEEPS_RESTARTING } from '../../pod-failures.ts';
import { defineRule } from '../../rule.ts';
import { type Derived, wordsOf } from '../../wording.ts';
import type { PlacedContainer, Workload } from '../../workload.ts';
import { commandLinesOf, pathOfLine, textsOf } from '../reading/command-lines.ts';
import { endlessPartOf } from '../reading/endless.ts';
import { forContainers } from '../reading/pod-rule.ts';
import { lifetimeOf } from './lifetime.ts';

const causes = defineWording({
  endlessHook: () => ({
    state: 'never starts',
    because: 'the postStart hook never ends, and the container counts as running only after it',
    repair: safe('Move the command to a separate container'),
  }),
  restartsAfterSuccess: ({ container, isByPolicy }: { container: Container; isByPolicy: boolean }) => ({
    state: 'never completes',
    because: `container ${container.name} restarts even after exit code 0, and a Job is complete only when all its containers have ended`,
    repair: safe(
      isByPolicy
        ? 'Remove its restartPolicy, or move it to initContainers as a sidecar'
        : 'Exclude exit code 0 from its rules',
    ),
  }),
  endsAtOnce: (evidence: {
    container: Container;
    behaviour: Derived<string>;
    object: KubeObject;
    role: 'sidecar' | 'main';
  }) => {
    const { container, behaviour, object, role } = evidence;
    const once =
      object.kind === 'Pod' || (role === 'main' && container.restartPolicy)
        ? 'set restartPolicy to Never'
        : 'use a Job';
    return {
      because: `container ${container.name} ${wordsOf(behaviour)}, so restartPolicy Always restarts it until it is in CrashLoopBackOff`,
      repair: safe(`Give it a command that keeps running, or for one-off work, ${once}`),
    };
  },
  endlessInit: ({
    container,
    behaviour,
    placed,
  }: {
    container: Container;
    behaviour: Derived<string>;
    placed: PlacedContainer;
  }) => ({
    state: 'stays in Init',
    because: `init container ${container.name} ${wordsOf(behaviour)}, and the other containers start only after it has ended`,
    repair: {
      ...safe('Give it a command that exits, or make it a sidecar with restartPolicy: Always'),
      edits: [{ op: 'set', path: [...placed.path, 'restartPolicy'], value: 'Always' }],
    },
  }),
  endlessJob: ({
    container,
    behaviour,
    isAlone,
  }: {
    container: Container;
    behaviour: Derived<string>;
    isAlone: boolean;
  }) => ({
    state: 'never completes',
    because: `container ${container.name} ${wordsOf(behaviour)}, and a Job is complete only when all its containers have ended`,
    repair: safe(isAlone ? 'Give it a command that exits' : 'Move it to initContainers, with restartPolicy: Always'),
  }),
});

export const wrongLifetime = defineRule<Finding>(
  forContainers(function* (placed, workload, around) {
    const { container, role } = placed;
    const { object, spec } = workload;
    for (const line of commandLinesOf(placed)) {
      if (line.use !== 'postStart' || endlessPartOf(line) === undefined) continue;
      yield {
        name: 'container-never-ends',
        outcome: 'fails',
        stopsPod: 'at-start',
        path: pathOfLine(line),
        ...causes.endlessHook(),
      };
    }
    if (role === 'main' && object.kind.endsWith('Job') && restartsAfter(spec, container, 0)) {
      const isByPolicy = container.restartPolicy === 'Always';
      return yield {
        name: 'container-never-ends',
        outcome: 'fails',
        path: [...placed.path, isByPolicy ? 'restartPolicy' : 'restartPolicyRules'],
        ...causes.restartsAfterSuccess({ container, isByPolicy }),
      };
    }
    const lifetime = lifetimeOf(placed, around);
    if (lifetime === undefined) return;
    const { is, path, because: behaviour } = lifetime;
    const isRestarted = role === 'sidecar' || (role === 'main' && restartPolicyOf(spec, container) === 'Always');
    if (is === 'short' && isRestarted) {
      yield {
        name: 'container-ends-at-once',
        outcome: 'fails',
        ...KEEPS_RESTARTING,
        path,
        ...causes.endsAtOnce({ container, behaviour, object, role }),
      };
    }
    if (is !== 'endless') return;
    if (role === 'init') {
      yield {
        name: 'container-never-ends',
        outcome: 'fails',
        stopsPod: 'at-start',
        path,
        ...causes.endlessInit({ container, behaviour, placed }),
      };
    } else if (role === 'main' && object.kind.endsWith('Job') && !mayBeStopped(workload)) {
      const isAlone = spec.containers.length === 1;
      yield {
        name: 'container-never-ends',
        outcome: isAlone ? 'can-hang' : 'fails',
        path,
        ...causes.endlessJob({ container, behaviour, isAlone }),
      };
    }
  }),
);

/** Another container can end this one with a signal or a request. */
function mayBeStopped({ spec, containers }: Workload): boolean {
  const stops = /quitquitquit|shutdown|\bp?kill|\/quit\b/i;
  return (
    spec.shareProcessNamespace === true ||
    containers.some((placed) => commandLinesOf(placed).some((line) => textsOf(line).some((text) => stops.test(text))))
  );
}
