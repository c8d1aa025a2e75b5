// Turns the scheduler's count of reasons, such as `3 Too many pods`, into clauses that can stand in a sentence.
import { counted } from '../../../../base/text/phrases.ts';

/** What follows `1 node` and `3 nodes`, by the scheduler's reason. */
const clauses: readonly (readonly [reason: RegExp, one: string, several: string])[] = [
  [/^Too many pods$/, 'has reached its limit of pods', 'have reached their limit of pods'],
  [/^cannot allocate all claims$/, 'has no free device that fits', 'have no free device that fits'],
  [/^resourceclaim not available on the node$/, 'cannot reach its devices', 'cannot reach its devices'],
  [/^Insufficient cpu$/, 'has too little free CPU', 'have too little free CPU'],
  [/^Insufficient (\S+)$/, 'has too little free $1', 'have too little free $1'],
  [/^node\(s\) were unschedulable$/, 'is cordoned', 'are cordoned'],
  [
    /^node\(s\) had untolerated taint.*$/,
    'has a taint that the pod does not tolerate',
    'have taints that the pod does not tolerate',
  ],
  [/^node\(s\) had (.*)$/, 'has $1', 'have $1'],
  [
    /^node\(s\) didn't match Pod's node .*$/,
    'does not match its node selector or affinity',
    'do not match its node selector or affinity',
  ],
  [/^node\(s\) didn't (.*)$/, 'does not $1', 'do not $1'],
  [/^node\(s\) exceed (.*)$/, 'exceeds the $1', 'exceed the $1'],
  [/^node\(s\) (unavailable .*)$/, 'is $1', 'are $1'],
];

/** A reason without a count stays as it is. */
export function unfitText(reasons: string): string {
  return reasons
    .replace(/^0\/\d+ nodes are available: /, '')
    .replace(/(not found)\. not found/, '$1')
    .split(/, (?=\d+ )/)
    .map(clauseOf)
    .join(', and ');
}

function clauseOf(text: string): string {
  const [, digits, reason = ''] = /^(\d+) (.*)$/.exec(text) ?? [];
  if (digits === undefined) return text;
  const nodes = Number(digits);
  const known = clauses.find(([pattern]) => pattern.test(reason));
  if (known === undefined) return `${reason} (${counted(nodes, 'node')})`;
  const [pattern, one, several] = known;
  return `${counted(nodes, 'node')} ${reason.replace(pattern, nodes === 1 ? one : several)}`;
}
