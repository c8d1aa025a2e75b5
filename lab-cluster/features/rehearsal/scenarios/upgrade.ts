// Applies the application over its previous version.
import { inspect } from '../run/inspect.ts';
import { install } from '../run/install.ts';
import { nodesWithDisks, onOtherNodes } from '../run/placement.ts';
import { underTraffic } from '../run/traffic.ts';
import { defineScenario } from './scenario.ts';

export const upgrade = defineScenario({
  name: 'upgrade',
  summary: 'this version is applied over the previous one',
  startsWithPrevious: true,
  // Only old pods end in an upgrade, so it cannot show that repaired pods end well.
  alsoProvenBy: 'rollout',
  async play(run) {
    await underTraffic(run, 'update', () => onOtherNodes(run, nodesWithDisks(run), () => install(run, run.setup.release)));
    inspect(run);
  },
});
