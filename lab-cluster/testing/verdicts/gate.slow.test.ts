// Tests that try, try --from, test and what-if pass a working application, and agree to stop it when its files
// disagree. KUBELAB_APPLICATIONS sets the size of the sample.
import { describe, expect, test } from 'vitest';
import { createRng } from '../../base/sim/rng.ts';
import { triedChange } from '../../features/change/testing.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { EXIT_CODES } from '../../features/runner/result/result.ts';
import { triedFiles } from '../../features/try/testing.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { INSTALL_INGRESS } from '../random-applications.ts';
import { reportOf } from '../rehearsals/weak-applications.ts';
import { sampleSeeds } from '../slice.ts';
import { type MiswiredApplication, miswiredApplication } from './miswired-applications.ts';

const seeds = sampleSeeds('gate', Number(process.env['KUBELAB_APPLICATIONS'] ?? 6));
/** One command once failed each of these where the others asked about a placeholder's port or a missing Service. */
const WRITTEN_SEEDS = [44_621, 44_486, 44_492, 74_732, 74_756, 18_955];
const drawn = [...new Set([...seeds, ...WRITTEN_SEEDS])].map((seed) => ({
  seed,
  ...miswiredApplication(createRng(0, createRng(seed, 'gate').uuid())),
}));

async function exitCodes({ working, hasIngress }: MiswiredApplication, edited: string) {
  const files = { 'app.yaml': working, 'edited.yaml': edited };
  const shell = new ScriptRunner(bootedCluster({ workers: 2 }), { files, canWait: true });
  if (hasIngress) shell.run(INSTALL_INGRESS);
  shell.run('kubectl apply -f app.yaml; kubectl wait --for=condition=Available --timeout=9m deployments --all');
  return {
    try: EXIT_CODES[(await triedFiles({ 'app.yaml': [edited] })).outcome],
    from: EXIT_CODES[(await triedChange({ 'app.yaml': working }, { 'app.yaml': edited }, { cluster: {} })).outcome],
    test: EXIT_CODES[(await reportOf(edited, { only: ['start'] })).outcome],
    whatIf: (await shell.runWaiting('kubelab what-if edited.yaml')).exitCode,
  };
}

describe.each(drawn)('$title (seed $seed)', (application) => {
  test('passes everywhere while it works', async () => {
    expect(await exitCodes(application, application.annotated), application.title).toEqual({
      try: 0,
      from: 0,
      test: 0,
      whatIf: 0,
    });
  });

  test('is stopped everywhere, with one exit code', async () => {
    const codes = await exitCodes(application, application.miswired);
    const code = codes.try || 'not 0';
    expect(codes, application.title).toEqual({ try: code, from: code, test: code, whatIf: code });
  });
});
