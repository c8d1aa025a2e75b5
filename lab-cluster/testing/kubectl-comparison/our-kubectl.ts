// Runs the commands of a group with our kubectl, in virtual time. The same group always gives the same history.
import { invariant } from '../../base/sim/invariant.ts';
import { createDirectLink } from '../../features/computer/direct-link.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { Cluster } from '../../index.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import type { Group } from './groups.ts';
import { transcriptOf } from './transcript.ts';

export interface OurAnswer {
  readonly transcript: string;
  readonly startUs: number;
  readonly endUs: number;
}

const SECOND_US = 1_000_000;
const SETUP_US = 200 * SECOND_US;
const COMMAND_LIMIT_MS = 600_000;

/** `dateMs` is the date on the user's computer. */
export function runOurKubectl(group: Group, dateMs: number): readonly OurAnswer[] {
  const cluster = preparedCluster(group);
  const offsetMs = dateMs - cluster.dateMs;
  const link = {
    ...createDirectLink(cluster),
    get dateMs() {
      return cluster.dateMs + offsetMs;
    },
  };
  const runner = new ScriptRunner(cluster, { files: group.files ?? {}, link });
  return group.commands.map(({ text }) => {
    // Each command starts at a whole second, so that both programs see the same ages.
    const startUs = Math.ceil(cluster.nowUs / SECOND_US + 0.5) * SECOND_US;
    cluster.runUntil(startUs);
    const result = runner.run(text, COMMAND_LIMIT_MS);
    // This note follows the real error, which must still match.
    const transcript = transcriptOf({
      ...result,
      stderr: result.stderr.replace(/^kubelab: if \S+ is a plugin .*\n/gm, ''),
    });
    const endUs = cluster.nowUs;
    cluster.runToIdle(group.settleSeconds * SECOND_US);
    return { transcript, startUs, endUs };
  });
}

/** The cluster as the first command finds it. The recorded answers have its generated names. */
export function preparedCluster({ kubernetes, addons = true, files = {}, setup }: Group): Cluster {
  const cluster = bootedCluster({ kubernetes, addons });
  if (setup !== undefined) {
    const { exitCode, stderr } = new ScriptRunner(cluster, { files }).run(`set -e\n${setup}`);
    invariant(exitCode === 0, () => `the setup failed: ${stderr}`);
  }
  cluster.runUntil(cluster.nowUs + SETUP_US);
  return cluster;
}
