// The seed from which tests draw their samples. It's always the same, so a result depends only on the code. A whole run
// of test:all chooses a new one for each commit.

const USUAL_SEED = 41_000;

/** KUBELAB_SEED names another seed. */
export function sampleSeed(chosen = process.env['KUBELAB_SEED'] ?? '') {
  if (chosen === '') return USUAL_SEED;
  if (!/^\d{1,9}$/.test(chosen))
    throw new Error(`KUBELAB_SEED must be a whole number of at most 9 digits, not "${chosen}".`);
  return Number(chosen);
}

/** @param {number} seed */
export function describeSeed(seed) {
  return `The samples have the seed ${seed}. KUBELAB_SEED=${seed} draws them again.`;
}
