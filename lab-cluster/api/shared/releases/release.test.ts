// Tests the names, gates and features of releases.
import { expect, test } from 'vitest';
import { createKernel } from '../../../base/sim/kernel.ts';
import type { Sim } from '../../../base/sim/sim.ts';
import { installedRelease, releaseOf, runAs, setInstalledRelease } from './process-release.ts';
import { BASE_RELEASE, type Feature, NEWEST_RELEASE, type Release, releaseNamed, RELEASES } from './release.ts';
import { SIMULATED_GATES } from './simulated-gates.ts';

test.each([
  ['1.34', 'v1.34.9'],
  ['v1.36.0', 'v1.36.0'],
  ['latest', NEWEST_RELEASE.version],
  ['1.33', undefined],
  ['1.36.01', undefined],
  ['1.36-rc.1', undefined],
  ['', undefined],
])('reads the name "%s" as %s', (name, version) => {
  expect(releaseNamed(name)?.version).toBe(version);
});

test.each([
  ['a gate that is off', '1.34', {}, 'ImageVolume', false],
  ['a gate that a later table turns on', '1.35', {}, 'ImageVolume', true],
  ['a gate that is switched on', '1.34', { ImageVolume: true }, 'ImageVolume', true],
  ['a gate that is switched off', '1.35', { ImageVolume: false }, 'ImageVolume', false],
  ['a locked gate', '1.36', { ImageVolume: false }, 'ImageVolume', true],
  ['a beta gate with AllBeta', '1.34', { AllBeta: true }, 'ImageVolume', true],
  ['a beta gate with AllAlpha', '1.34', { AllAlpha: true }, 'ImageVolume', false],
  ['an exception to AllBeta', '1.34', { AllBeta: true, ImageVolume: false }, 'ImageVolume', false],
  ['a gate that does not exist yet', '1.34', { NodeDeclaredFeatures: true }, 'NodeDeclaredFeatures', false],
  ['a removed gate that was on', '1.36', { MemoryManager: false }, 'MemoryManager', true],
  ['a removed gate that was off', '1.36', {}, 'InTreePluginPortworxUnregister', false],
  ['a change of a later minor', '1.35', { NewerFieldDescriptions: true }, 'NewerFieldDescriptions', false],
  ['a change of an earlier minor', '1.37', {}, 'NewerFieldDescriptions', true],
])('answers for %s', (_, name, switches, feature, isOn) => {
  expect(
    releaseNamed(name)
      ?.withGates(switches)
      .has(feature as Feature),
  ).toBe(isOn);
});

test('each simulated gate exists in a release, and no change has the name of a gate', () => {
  const isGate = (name: string): boolean => RELEASES.some(({ gates }) => gates.has(name));
  expect(SIMULATED_GATES.filter((name) => !isGate(name))).toEqual([]);
  expect(NEWEST_RELEASE.tables.flatMap(({ changes }) => changes).filter(isGate)).toEqual([]);
});

test.each(NEWEST_RELEASE.tables)('the table of $minor names each gate once', ({ gates }) => {
  const names = Object.values(gates).flatMap((text) => text.split(/\s+/));
  expect(names.filter((name, index) => name === '' || names.indexOf(name) !== index)).toEqual([]);
});

test('a process runs the installed release until it chooses its own', () => {
  const kernel = createKernel({ seed: 1 });
  expect(installedRelease(kernel)).toBe(BASE_RELEASE);
  setInstalledRelease(kernel, NEWEST_RELEASE);
  const machine = kernel.machine('a', '10.0.0.1');
  const seen: Release[] = [];
  const run = (sim: Sim): void => {
    seen.push(releaseOf(sim));
    runAs(sim, BASE_RELEASE);
    seen.push(releaseOf(sim.child('part')));
  };
  for (const name of ['first', 'second']) kernel.start(machine, { name, run });
  while (kernel.step());
  expect(seen).toEqual([NEWEST_RELEASE, BASE_RELEASE, NEWEST_RELEASE, BASE_RELEASE]);
});
