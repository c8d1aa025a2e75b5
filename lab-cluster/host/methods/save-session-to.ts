// Writes a session file on this computer, and returns the sentences for the user.
import { text } from './checks.ts';
import { defineMethod } from './method.ts';
import { saveSessionFile } from './save-session-file.ts';

export const saveSessionTo = defineMethod({
  name: 'saveSessionTo',
  params: { path: text },
  run: async (lab, { path }) => (await lab.userFiles()).saveSession(path, await saveSessionFile.run(lab, null)),
});
