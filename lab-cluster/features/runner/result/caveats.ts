// Turns what the judge has assumed about the objects of a run into entries of the ledger.
import { sharedAssumptions } from '../../../explain/judge/settled/shared-assumptions.ts';
import type { Ruled } from '../../../explain/judge/settled/ruling.ts';
import { workloadState } from '../../../explain/judge/settled/workload-state.ts';
import type { AssumptionName } from '../../../manifests/application/model-types.ts';
import { nameKey, objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { needText } from '../../../manifests/project/needs/need-text.ts';
import type { Need } from '../../../manifests/project/needs/need-types.ts';
import type { Caveat } from './ledger.ts';

type Judged = Pick<Ruled, 'object' | 'why'>;

const TYPES: Readonly<Partial<Record<AssumptionName, Caveat['type']>>> = {
  'unknown-image': 'code-not-run',
  'stand-in-image': 'code-not-run',
  'built-image': 'code-not-run',
  'unknown-program': 'code-not-run',
  'not-run': 'code-not-run',
  'ignored-setting': 'unparsed-option',
  'undescribed-tag': 'undescribed-tag',
  'stand-in': 'need',
};

export function caveatsOf(answers: readonly Judged[]): readonly Caveat[] {
  const assumed = sharedAssumptions(answers, () => true).map(({ assumption, answers: touched }): Caveat => {
    const type = TYPES[assumption.name] ?? 'not-simulated';
    const objects = touched.map(({ object }) => object);
    // A Service inherits the assumptions of its pods, but it has no code.
    const owners = type === 'code-not-run' ? objects.filter((object) => workloadOf(object) !== undefined) : objects;
    const { name, summary: text, next: advice } = assumption;
    return { type, id: `${name} ${text}`, name, text, advice, places: [], objects: owners.map(objectNameOf) };
  });
  const switchedOff = answers.filter(
    ({ object }) => workloadOf(object) !== undefined && workloadState(object) === 'off',
  );
  return [...assumed, ...switchedOff.map(neverStarted)];
}

export function caveatOfNeed(need: Need): Caveat {
  const objects = [...new Set(need.neededBy.map(({ object }) => object))].map(objectNameOf);
  const text = `Your cluster needs ${needText(need)}.`;
  const type = need.standIn.isKinder ? 'kinder-disk' : 'need';
  return { type, id: `need ${nameKey(need)}`, name: 'need', text, advice: '', places: [], objects };
}

function neverStarted({ object }: Judged): Caveat {
  const name = objectNameOf(object);
  const text = `${titleOf(name)} has no pods.`;
  return {
    type: 'code-not-run',
    id: `not-run ${nameKey(name)}`,
    name: 'not-run',
    text,
    advice: '',
    places: [],
    objects: [name],
  };
}
