// Finds the workloads that fail only because of another problem of the picture, so that one cause counts once.
import type { Failure } from '../../clients/application/diagram/problems.ts';
import type { Mistake } from '../../clients/application/model-types.ts';

type Found = Mistake | Failure;

/** "Why?" writes it only if the container's own error or its lost request shows the cause. */
const LINK = '; the cause is that ';

/** Sets `cause` of each such failure. A workload whose error does not name the other problem stays a problem of its own. */
export function withCauses(found: readonly Found[]): readonly Found[] {
  // A failure that is kept from an earlier time may name a cause that is repaired.
  const problems = found.map((each) => (each.name === 'observed' && each.cause ? { ...each, cause: undefined } : each));
  const effects = new Set(problems.filter((each) => causeAmong(problems, each) !== undefined));
  const roots = problems.filter((each) => !effects.has(each));
  return problems.map((each) => {
    const cause = effects.has(each) ? causeAmong(roots, each) : undefined;
    return each.name === 'observed' && cause ? { ...each, cause } : each;
  });
}

function causeAmong(problems: readonly Found[], effect: Found): Found | undefined {
  const start = effect.name === 'observed' ? effect.because.indexOf(LINK) : -1;
  if (start < 0) return undefined;
  const text = effect.because.slice(start + LINK.length);
  return problems.find(({ name, object, state, because }) => {
    const isOwn = object.metadata.uid === effect.object.metadata.uid;
    if (name === 'policy-blocks-call') return isOwn && text.includes('NetworkPolicy');
    if (isOwn || !text.startsWith('Service ')) return false;
    if (object.kind === 'Service') return text.includes(`Service ${object.metadata.name} ${state}: ${because}`);
    return text.includes(`pod ${object.metadata.name}-`) && text.includes(because);
  });
}
