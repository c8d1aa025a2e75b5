// One profile lasts for a whole course, with reloads and restarts at places that the seed draws.
import { liveInVscode } from '../../life/vscode-profile.ts';
import { test } from '../fixtures.ts';

test('a long life in one profile loses nothing in its reloads and restarts', async ({ lasting }) => {
  await liveInVscode(lasting);
});
