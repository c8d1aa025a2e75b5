// Saves the cluster a last time and unlocks its folder. The cluster runs on without being saved.
import { Keeper } from '../keeper.ts';
import { defineMethod } from './method.ts';

export const unkeep = defineMethod({
  name: 'unkeep',
  params: {},
  async run(lab) {
    await lab.feature(Keeper).close();
    return null;
  },
});
