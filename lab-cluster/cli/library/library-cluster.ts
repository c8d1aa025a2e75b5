// The library's `startCluster`: a served cluster in the caller's process. public-types.ts has the promises.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseDurationMs } from '../../base/text/duration.ts';
import { HttpsServing } from '../../host/https-serving.ts';
import { check, text, whole, wholeFrom } from '../../host/methods/checks.ts';
import { fault as faultMethod, faultParams } from '../../host/methods/fault.ts';
import { unsavedCertificates } from '../../host/node/disk/data-directory.ts';
import { serveHeldDirectory } from '../../host/node/https/serve-directory.ts';
import { closeLab, createLabForTests, startToIdle } from '../../host/node/lab-for-tests.ts';
import { terminalOutput } from '../../host/node/terminal-output.ts';
import {
  choiceOrUsual,
  chosenRelease,
  DEFAULT_PRESET,
  defaultWorkers,
  gateMistake,
  gateWarnings,
  presets,
} from '../../index.ts';
import { readImageFolder } from '../image-folder.ts';
import { MAX_NODES } from '../usage.ts';
import { apply } from './apply.ts';
import { checkArgument, checkOptions, duration } from './arguments.ts';
import type { LibraryContext } from './context.ts';
import type { Cluster, ClusterOptions, Fault } from './public-types.ts';
import { waitFor } from './wait-for.ts';
import { Waits } from './waits.ts';
import { releaseParams } from '../../host/methods/start-options.ts';

const PRESETS = presets.filter(({ isBare }) => isBare !== true).map(({ name }) => name);
const OPTIONS = {
  nodes: wholeFrom(1, MAX_NODES, `a whole number from 1 to ${MAX_NODES}`),
  preset: check(`one of ${PRESETS.join(', ')}`, (value) => PRESETS.some((name) => name === value)),
  ...releaseParams,
  seed: whole,
  images: text,
  onWarning: check('a function', (value) => typeof value === 'function'),
} satisfies Record<keyof ClusterOptions, unknown>;

export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  checkOptions('startCluster', options, OPTIONS);
  const {
    preset = DEFAULT_PRESET.name,
    nodes = defaultWorkers(preset),
    seed = 1,
    onWarning = (message) => terminalOutput.err(`kubelab: ${message}`),
  } = options;
  const choice = choiceOrUsual(options);
  const release = chosenRelease(choice);
  const mistake = gateMistake(release);
  if (mistake !== undefined) throw new Error(`startCluster: featureGates: ${mistake}`);
  for (const warning of gateWarnings(release)) onWarning(warning);
  const images = options.images === undefined ? [] : readImageFolder(options.images, 'images:');
  const certificates = unsavedCertificates(Date.now());
  const lab = createLabForTests({ serve: (gateway, place) => serveHeldDirectory(gateway, { ...place, certificates }) });
  const dir = createKeyFolder();
  let stopping: Promise<void> | undefined;
  const stop = (): Promise<void> => (stopping ??= closeLab(lab).finally(() => removeKeyFolder(dir)));
  try {
    const { kubeconfig } = await lab.feature(HttpsServing).start({ dir });
    await startToIdle(lab, { workers: nodes, preset, seed, images, ...choice });
    const ctx: LibraryContext = { lab, waits: new Waits(lab), warn: onWarning };
    return {
      kubeconfig,
      kubernetes: release.version,
      apply: apply.bind(undefined, ctx),
      waitFor: waitFor.bind(undefined, ctx) as Cluster['waitFor'],
      advance: advance.bind(undefined, ctx),
      fault: fault.bind(undefined, ctx),
      stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

async function advance({ waits }: LibraryContext, time: string): Promise<void> {
  checkArgument('advance: the time', time, duration);
  await waits.until({ limitMs: Number(parseDurationMs(time)), skipsTime: true, isMet: () => false });
}

async function fault(
  { lab }: LibraryContext,
  ...[name, target, parameters = {}]: Parameters<Cluster['fault']>
): Promise<Fault> {
  checkArgument('fault: the name', name, text);
  checkArgument('fault: the target', target ?? '', text);
  checkArgument('fault: the parameters', parameters, faultParams.parameters);
  const ask = async (request: Parameters<typeof faultMethod.run>[1]): Promise<number | undefined> => {
    const { faults } = faultMethod.run(lab, request);
    lab.afterChange();
    // The port follows the API server before the caller continues.
    await lab.letOthersRun();
    return faults[0]?.id;
  };
  const id = await ask({
    action: 'apply',
    fault: name,
    parameters: { ...parameters },
    ...(target !== undefined && { target }),
  });
  return { repair: async () => void (await ask({ action: 'repair', fault: String(id) })) };
}

/**
 * One listener removes the keys of all clusters that were not stopped, because Node warns about more than ten
 * listeners.
 */
const keyFolders = new Set<string>();
const removeKeyFolders = (): void => keyFolders.forEach(removeKeyFolder);

function createKeyFolder(): string {
  const dir = mkdtempSync(path.join(tmpdir(), 'kubelab-'));
  if (keyFolders.size === 0) process.on('exit', removeKeyFolders);
  keyFolders.add(dir);
  return dir;
}

function removeKeyFolder(dir: string): void {
  keyFolders.delete(dir);
  if (keyFolders.size === 0) process.off('exit', removeKeyFolders);
  rmSync(dir, { recursive: true, force: true });
}
