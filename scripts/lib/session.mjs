// Runs a function with a new VS Code, and always removes its profile afterwards.
import { installVsix, makeProfile, removeProfile, startCodeServer } from './code-server.mjs';
import { vsixFile } from './paths.mjs';
import { copySamples } from './workspace.mjs';

/**
 * Installs the extensions `vsixFiles`, starts VS Code with a copy of the samples, and calls `act` with
 * `{ profile, folder, server }`.
 */
export async function withVscode(
  { vsixFiles = [vsixFile], settings = {}, allowExtensionTests = false, startsUntrusted = false, isLean = false },
  act,
) {
  const profile = makeProfile(settings);
  try {
    const folder = copySamples(profile.folder);
    for (const file of vsixFiles) await installVsix(profile, file, { isLean });
    const server = await startCodeServer(profile, { allowExtensionTests, startsUntrusted, isLean });
    try {
      return await act({ profile, folder, server });
    } finally {
      await server.stop();
    }
  } finally {
    removeProfile(profile);
  }
}
