// Tests which components the breakpoint picker offers.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { presentComponents } from './write.ts';

test.each([
  ['1.34', false],
  ['1.37', true],
])('%s offers only its own controllers', (kubernetes, hasMigrator) => {
  const names = presentComponents(bootedCluster({ kubernetes, workers: 1 }));
  expect(names).toContain('deployment-controller');
  expect(names.includes('storage-version-migrator-controller')).toBe(hasMigrator);
});
