// Saves the cluster a last time and unlocks its folder. The cluster runs on without being saved.
import { defineMethod } from './method.ts';

export const unkeep = defineMethod({
  name: 'unkeep',
  params: {},
  async run(lab) {
    await lab.keeper.close();
    return null;
  },
});
