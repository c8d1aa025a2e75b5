// Decides whether a failure for which the model knows no mistake may come from the simulation.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import type { Application } from '../../clients/application/application.ts';
import { imageOf } from '../../clients/application/hazards/reading/image-facts.ts';
import { workloadOf } from '../../clients/application/workload.ts';
import type { Why } from '../../cluster/view/why/why.ts';

/** A real cluster has other nodes, drivers, controllers and metrics. */
const OF_THIS_CLUSTER =
  /provisioner|controller|metrics|load balancer|node affinity|no node has|matching device|Insufficient|free ports|seccomp|apparmor|sysctl|endpointslices|-stand-in|protocol (?:TCP|TLS|UDP) is not simulated/i;
const OF_PROGRAM = /exit code|still running|probe|backoff limit|deadline|hook/;
/** The simulated interpreters lack most libraries. A Job that has deleted its pods shows no cause. */
const UNPROVEN = /the program fails at line|backoff limit/;
/** A script that uses the internet, or reads objects that only the real cluster has. */
const REACHES_OUT = /:\/\/[\w-]+(?:\.[\w-]+)*\.(?!svc\b|local\b|cluster\b)[a-z]{2,}|\b(?:kubectl|helm|git|pip3?|npm|webhook-name)\b/;
/** An address or a command in a message is not used. */
const MESSAGES = /\becho [^;&|>$`\n]{0,200}(?=[;&\n]|$)/g;

export function mayBeLimit(object: KubeObject, { because, assumed }: Why, live: Application): boolean {
  // Many names contain a word such as controller or webhook.
  const reason = because.replace(/\b(?:container|pod) \S+/g, '').replace(/[\w.-]+/g, (word) => (word === object.metadata.name ? '' : word));
  if (!OF_PROGRAM.test(reason)) return !because.includes('cannot be pulled') && OF_THIS_CLUSTER.test(reason);
  if (UNPROVEN.test(because)) return true;
  if (because.includes('the cause is that')) return false;
  const containers = objectsBehind(object, live).flatMap((each) => workloadOf(each)?.containers ?? []);
  return (
    assumed.some((text) => !text.includes('assumes that the cluster has')) ||
    containers.some(({ container }) => {
      const { command = [], args = [] } = container;
      return (
        imageOf(container, live.around).definition === undefined || REACHES_OUT.test([...command, ...args].join(' ').replace(MESSAGES, ''))
      );
    })
  );
}

/** The object, and all that a request to it can pass or depends on. */
export function objectsBehind(first: KubeObject, live: Application): readonly KubeObject[] {
  const found = new Set([first]);
  for (const object of found) for (const { targets } of live.linksOf(object)) for (const target of targets) found.add(target);
  return [...found];
}

/** Whether this is a Service whose workloads are switched off, or wait for an autoscaler such as KEDA. */
export function isScaledToZero(object: KubeObject, live: Application): boolean {
  const selected = live.linksOf(object).flatMap(({ role, targets }) => (role === 'selects' ? targets : []));
  return selected.length > 0 && selected.every((each) => valueAt(each, ['spec', 'replicas']) === 0);
}
