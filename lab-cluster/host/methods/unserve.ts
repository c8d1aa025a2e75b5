// Closes the HTTPS server.
import { HttpsServing } from '../https-serving.ts';
import { defineMethod } from './method.ts';

export const unserve = defineMethod({
  name: 'unserve',
  params: {},
  async run(lab) {
    await lab.feature(HttpsServing).end();
    return null;
  },
});
