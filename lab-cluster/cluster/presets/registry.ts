// The presets that a new cluster can have. The first one is the default.
import { bare } from './bare.ts';
import { cka } from './cka.ts';
import { external } from './external.ts';
import { kubeadm } from './kubeadm.ts';
import { managed } from './managed.ts';
import type { Preset } from './preset.ts';
import { stacked } from './stacked.ts';

export const presets: readonly Preset[] = [managed, kubeadm, stacked, external, bare, cka];

export const DEFAULT_PRESET = managed;

export function defaultWorkers(preset: string | undefined): number {
  return presetNamed(preset)?.workers ?? 3;
}

/** Without a name, it returns the default preset. */
export function presetNamed(name = DEFAULT_PRESET.name): Preset | undefined {
  return presets.find((preset) => preset.name === name);
}
