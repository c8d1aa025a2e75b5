// Words that the causes of several rules share.
import type { Taint } from '../../../api/core/node/types.ts';
import type { Condition, KubeObject } from '../../../api/shared/object/object.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { defineCauses, wordsOf } from '../diagnosis.ts';
import type { ComponentTrouble, Finding, ExplainedCause } from '../question.ts';
import { lowerFirst } from '../words.ts';

const STATES = {
  pending: 'is pending',
  failed: 'has failed',
  failing: 'fails',
  unstarted: 'does not start',
  unstartable: 'cannot start',
  restarting: 'keeps restarting',
  restartingOnce: 'is restarting',
  unfinished: 'has not finished',
  noJob: 'starts no Job',
  someRequestsLost: 'loses some requests',
  troubled: 'reports a problem',
  noServer: 'reaches no server',
};

const { stated } = defineCauses({
  stated: ({ state, explained }: { state: keyof typeof STATES; explained: ExplainedCause }) => ({
    ...wordsOf(explained),
    state: STATES[state],
  }),
});

export function inState(state: keyof typeof STATES, explained: ExplainedCause): Finding {
  return { ...explained, ...stated({ state, explained }) };
}

export function repairOf({ component, node, state }: ComponentTrouble): string {
  const look = state === 'has no container' ? 'journalctl -u kubelet' : `crictl logs $(crictl ps -a -q --name ${component} | head -1)`;
  return `After ssh ${node}, check /etc/kubernetes/manifests/${component}.yaml and the files that it names. For more: ${look}`;
}

/** The message of a condition as a clause. */
export function clauseOf({ message, reason = '' }: Condition): string {
  return `${(message ?? '').replace(/^(?:No|The|An|These|Filters|Addresses|Backend|Certificate)\b/, (word) => word.toLowerCase())} (${reason})`;
}

/** The cause, which names the faulty object if that is not the one in question or its workload. */
export function becauseOf({ object, because }: Mistake, asked: KubeObject): string {
  const name = `${object.kind} ${object.metadata.name}`;
  const isOwn = object.metadata.uid === asked.metadata.uid || (workloadOf(object) !== undefined && workloadOf(asked) !== undefined);
  return isOwn ? because : `in ${name}, ${because}`;
}

export function taintsText(taints: readonly Taint[]): string {
  return listed([...new Set(taints.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`))]);
}

/** The kubelet's message ends with a colon if the probe's command has printed nothing. */
export function probeReport(message: string): string {
  return lowerFirst(message).replace(/:$/, ' without any output');
}
