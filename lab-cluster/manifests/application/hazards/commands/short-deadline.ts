// A deadline that ends before the work can: the wait of a command is longer, or the controller looks too rarely.
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { commandLinesOf, sleepSecondsOf, startLineOf } from '../reading/command-lines.ts';
import { forWorkloads } from '../reading/pod-rule.ts';

/** The CronJob controller wakes up 100 ms after the scheduled time, so it meets longer deadlines. */
const MIN_STARTING_SECONDS = 2;
/** Kubernetes' documentation recommends this. */
const SAFE_STARTING_SECONDS = 10;

const causes = defineWording({
  shortStartingDeadline: ({ starting }: { starting: number }) => ({
    state: 'can miss its runs',
    because: `a run is skipped if the controller is more than ${starting} s late`,
    repair: safe(`Set startingDeadlineSeconds to ${SAFE_STARTING_SECONDS} or more`),
  }),
  shortActiveDeadline: ({
    container,
    seconds,
    deadline,
  }: {
    container: Container;
    seconds: number;
    deadline: number;
  }) => ({
    state: 'fails with DeadlineExceeded',
    because: `container ${container.name} sleeps for ${seconds} s, and the Job is stopped after ${deadline} s`,
    repair: safe(`Set activeDeadlineSeconds to more than ${seconds}`),
  }),
  shortGracePeriod: ({ hook, grace }: { hook: number; grace: number }) => ({
    state: 'is killed before it can shut down',
    because: `the preStop hook sleeps for ${hook} s, and the grace period of the pod ends after ${grace} s`,
    repair: safe(`Set terminationGracePeriodSeconds to more than ${hook}`),
  }),
});

export const shortDeadline = defineRule<Finding>(
  forWorkloads(function* ({ object, path, spec, containers }) {
    const name = 'deadline-too-short';
    const starting = object.kind === 'CronJob' ? valueAt(object, ['spec', 'startingDeadlineSeconds']) : undefined;
    if (typeof starting === 'number' && starting < MIN_STARTING_SECONDS) {
      yield {
        name,
        outcome: 'may-fail',
        path: ['spec', 'startingDeadlineSeconds'],
        ...causes.shortStartingDeadline({ starting }),
      };
    }
    const deadlinePath = [...path.slice(0, -1), 'activeDeadlineSeconds'];
    const deadline = object.kind.endsWith('Job') ? valueAt(object, deadlinePath) : undefined;
    const grace = spec.terminationGracePeriodSeconds ?? 30;
    for (const placed of containers) {
      const { container } = placed;
      const seconds = placed.role === 'sidecar' ? 0 : sleepSecondsOf(startLineOf(placed));
      if (typeof deadline === 'number' && seconds >= deadline) {
        yield {
          name,
          outcome: 'fails',
          path: deadlinePath,
          ...causes.shortActiveDeadline({ container, seconds, deadline }),
        };
      }
      const hook = sleepSecondsOf(commandLinesOf(placed).find(({ use }) => use === 'preStop'));
      if (hook <= grace) continue;
      yield {
        name,
        outcome: 'may-fail',
        path: [...placed.path, 'lifecycle', 'preStop'],
        ...causes.shortGracePeriod({ hook, grace }),
      };
    }
  }),
);
