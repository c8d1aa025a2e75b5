// What can keep a rehearsal from trying something, and the words for it.
import type { Assumption } from '../../../manifests/application/model-types.ts';

const PLAIN = {
  'no-node': 'no simulated node fits its pods',
  'operator-pods': 'an operator manages its pods, and the scenarios act only on built-in workloads',
  'no-workload': 'it has no workload whose pods keep running',
  'failed-parts': 'these scenarios leave out the parts that do not start or cannot be judged',
  'too-slow': 'the pods keep changing, so one step of the scenario does not end',
};

export type Obstacle =
  | { readonly name: keyof typeof PLAIN }
  | { readonly name: 'assumed'; readonly assumption: Assumption }
  | { readonly name: 'unwritable'; readonly container: string; readonly folder: string }
  /** `error` is that of the proxy, the API server or the sender of requests. */
  | { readonly name: 'proxy-fails' | 'request-rejected' | 'no-traffic'; readonly error: string };

export function obstacleText(obstacle: Obstacle): string {
  switch (obstacle.name) {
    case 'assumed':
      return obstacle.assumption.text;
    case 'unwritable':
      return `a shell in container ${obstacle.container} cannot write a file to ${obstacle.folder}`;
    case 'proxy-fails':
      return `requests to its routes fail before they reach a Service: ${obstacle.error}`;
    case 'request-rejected':
      return `the API server rejects the scenario's request: ${obstacle.error}`;
    case 'no-traffic':
      return `it got no requests: ${obstacle.error}`;
    default:
      return PLAIN[obstacle.name];
  }
}

/** Tells the obstacles of one object apart. */
export function obstacleFacts(obstacle: Obstacle): readonly unknown[] {
  if (obstacle.name === 'assumed') return [obstacle.assumption.name, ...obstacle.assumption.path];
  return obstacle.name === 'unwritable' ? [obstacle.container, obstacle.folder] : [obstacle.name];
}
