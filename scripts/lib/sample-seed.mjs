// The seed from which tests draw their samples. Each release tries other cases, and each run of one release tries the
// same.

/**
 * 1002003 for version 1.2.3, unless KUBELAB_SEED names another.
 * @param {string} version
 */
export function sampleSeed(version, chosen = process.env['KUBELAB_SEED'] ?? '') {
  if (chosen === '') return version.split('.', 3).reduce((seed, part) => seed * 1000 + Number.parseInt(part, 10), 0);
  if (!/^\d{1,9}$/.test(chosen))
    throw new Error(`KUBELAB_SEED must be a whole number of at most 9 digits, not "${chosen}".`);
  return Number(chosen);
}

/** @param {number} seed */
export function describeSeed(seed) {
  return `The samples have the seed ${seed}. KUBELAB_SEED=${seed} draws them again.`;
}
