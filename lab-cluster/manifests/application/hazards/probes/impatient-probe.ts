// A liveness or startup probe that gives up before the program can have started.
import type { Probe } from '../../../../api/core/pod/spec/container.ts';
import { defineWording } from '../../finding.ts';
import type { Clause, Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { waitForStart } from '../../shared-repairs.ts';
import { wordsOf } from '../../wording.ts';
import type { PlacedContainer } from '../../workload.ts';
import { sleepSecondsOf, startLineOf } from '../reading/command-lines.ts';
import { imageOf } from '../reading/image-facts.ts';
import { forContainers } from '../reading/pod-rule.ts';

/** Large servers that seldom answer within the half minute that a probe allows by default. */
const SLOW =
  /(?:^|\/)(?:jenkins|keycloak|elasticsearch|opensearch|kibana|logstash|sonarqube|nexus3|gitlab-[ce]e|metabase|cassandra|jira-software|confluence)$/;
const SLOW_SECONDS = 31;

const causes = defineWording({
  sleepsFirst: ({ sleep }: { sleep: number }) => ({ because: `the command first sleeps for ${sleep} s` }),
  knownStart: ({ name, known }: { name: string; known: number }) => ({
    because: `the image ${name} needs about ${Math.ceil(known)} s to start`,
  }),
  readinessDelay: ({ readiness }: { readiness: number }) => ({
    because: `the readiness probe expects a start of ${readiness} s`,
  }),
  slowImage: ({ name }: { name: string }) => ({ because: `the image ${name} often needs longer to start` }),
  givesUpEarly: (evidence: {
    field: 'startupProbe' | 'livenessProbe';
    patience: number;
    reason: Clause;
    probe: Probe;
    placed: PlacedContainer;
    seconds: number;
  }) => {
    const { field, patience, reason, probe, placed, seconds } = evidence;
    return {
      state: 'is restarted before it has started',
      because: `${field} restarts the container if it does not answer within ${patience} s, but ${wordsOf(reason.because)}`,
      repair: waitForStart(probe, [...placed.path, field], seconds),
    };
  },
});

export const impatientProbe = defineRule<Finding>(
  forContainers(function* (placed, _, around) {
    const { container } = placed;
    const field = container.startupProbe === undefined ? 'livenessProbe' : 'startupProbe';
    const probe = container[field];
    if (probe === undefined) return;
    const patience = secondsToGiveUp(probe);
    const { name, definition } = imageOf(container, around);
    const line = startLineOf(placed);
    const statements = (line?.statements ?? []).filter(({ words }) => words.length > 0);
    // A line for the log starts nothing.
    const count = 1 + statements.findIndex(({ words, outputs }) => words[0] !== 'echo' || outputs.length > 0);
    const sleep = statements.length > count ? sleepSecondsOf(line, count) : 0;
    const known = container.command === undefined && probe.exec === undefined ? (definition?.startMs ?? 0) / 1_000 : 0;
    const readiness = field === 'livenessProbe' ? (container.readinessProbe?.initialDelaySeconds ?? 0) : 0;
    const starts: readonly (readonly [number, Finding['outcome'], Clause])[] = [
      [sleep, probe.exec === undefined ? 'fails' : 'may-fail', causes.sleepsFirst({ sleep })],
      [known, 'may-fail', causes.knownStart({ name, known })],
      [readiness, 'may-fail', causes.readinessDelay({ readiness })],
      [SLOW.test(name) ? SLOW_SECONDS : 0, 'may-fail', causes.slowImage({ name })],
    ];
    const [seconds, outcome, reason] = starts.find(([needed]) => needed > patience) ?? [];
    if (seconds === undefined || outcome === undefined || reason === undefined) return;
    yield {
      name: 'probe-gives-up-early',
      outcome,
      stopsPod: 'later',
      path: [...placed.path, field],
      ...causes.givesUpEarly({ field, patience, reason, probe, placed, seconds }),
    };
  }),
);

/** The latest moment of the last try. The first try comes up to one period after the delay. */
function secondsToGiveUp({ initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 }: Probe): number {
  return initialDelaySeconds + periodSeconds * failureThreshold;
}
