// Changes random fields of working applications, and tests four properties of the diagnosis.
// KUBELAB_EDITS=500 runs 500 seeds, and KUBELAB_EDITS=20@300 runs 20 from seed 300 on.
import { afterAll, expect, test } from 'vitest';
import { BASE_RELEASE, NEWEST_RELEASE } from '../../api/shared/releases/release.ts';
import { sampleSeeds, sliceOf } from '../slice.ts';
import { differentCauses, differentCausesOfTry, falseEvidence, wrongBlame } from './edit-properties.ts';
import { EditedCluster } from './edited-cluster.ts';
import { randomEdit } from './random-edits.ts';

const [count = 16, first] = process.env['KUBELAB_EDITS']?.split('@').map(Number) ?? [];
/** Each has two faults that hide each other, or a cause that is easy to get wrong. */
const HARD_SEEDS = [1011, 1059, 1099, 1118, 1191, 1192, 1249, 1276, 1407, 1455, 1472, 1485, 2117, 2428, 2446];
const drawn =
  first === undefined
    ? [...HARD_SEEDS, ...sampleSeeds('random edits', count)]
    : Array.from({ length: count }, (_, index) => first + index);
const cases = sliceOf('random edits', drawn).map((seed) => {
  const { minor: kubernetes } = seed % 2 === 0 ? BASE_RELEASE : NEWEST_RELEASE;
  return { seed, kubernetes, ...randomEdit(seed) };
});

const outcomes = { repaired: [] as number[], unrepaired: [] as number[] };

afterAll(() => {
  const { repaired, unrepaired } = outcomes;
  const broken = repaired.length + unrepaired.length;
  const share = Math.round((100 * repaired.length) / Math.max(1, broken));
  process.stdout.write(
    `${broken} of ${cases.length} edits broke the application. Typed advice repaired ${repaired.length} (${share} %).\n`,
  );
  if (unrepaired.length > 0) process.stdout.write(`The seeds without a repair are ${unrepaired.join(', ')}.\n`);
});

test.each(cases)('diagnoses the edit of $title (seed $seed, $kubernetes)', async (edit) => {
  const lab = new EditedCluster(edit, edit.kubernetes);
  lab.applyEdit();
  const isBroken = !lab.worksAsBefore();
  const request = lab.trace();
  const answer = lab.run('kubelab why');
  const violations = {
    sameCause: [...differentCauses(lab, request)],
    changedField: [...wrongBlame(lab, edit, request)],
    storedEvidence: [...falseEvidence(lab, edit, request)],
    originalAnswer: [] as string[],
  };
  if (isBroken) {
    const { commands, listed, isRepaired } = lab.followAdvice();
    // `why` may not know of a fault, but it must not name another one than `try`.
    if (isRepaired || (listed.length > 0 && edit.changed.length === 1))
      violations.sameCause.push(...(await differentCausesOfTry(listed, edit, edit.kubernetes)));
    outcomes[isRepaired ? 'repaired' : 'unrepaired'].push(edit.seed);
    // The second of two faults may have no typed advice.
    const mayBeLeft = commands.length < edit.changed.length;
    if (!isRepaired && !mayBeLeft) violations.originalAnswer.push(`it still fails after ${commands.join('; ')}`);
  }
  expect(violations, answer).toEqual({ sameCause: [], changedField: [], storedEvidence: [], originalAnswer: [] });
});
