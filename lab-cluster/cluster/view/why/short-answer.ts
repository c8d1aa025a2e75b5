// Shortens the sentences of an answer for a report whose cluster is gone. The results are only shown.
import type { Why } from './why.ts';

/** The sentence without the name of the pod, which the reader cannot look at. */
export function textWithoutPod({ text }: Why): string {
  return text.replace(/^(\S+ \S+) [^:]*: (?:its )?pod \S+ (?=[^:]*: )/, '$1 ');
}

/** Empty if the advice needs the running cluster. */
export function adviceForFiles({ next }: Why): string {
  const needsCluster = /^kubectl|: kubectl (?:logs|describe|get)|^Correct the template|^Trace a packet/.test(next);
  return needsCluster ? '' : next.replace(/, then create the Job again.*/, '');
}
