// Stops the replay of a rewind, a fork or a session file, if one runs.
import { defineMethod } from './method.ts';

export const cancelReplay = defineMethod({ name: 'cancelReplay', params: {}, run: ({ time }) => (time.cancel(), null) });
