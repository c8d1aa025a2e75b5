// A VS Code that can be ended and started again with the same profile. A part of that profile is in the browser's
// storage.
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { openChromiumProfile } from './chromium.mjs';
import { installVsix, makeProfile, removeProfile, startCodeServer, uninstallExtension } from './code-server.mjs';
import { manifest } from './manifest.mjs';
import { vsixFile } from './paths.mjs';
import { browserFlags, openWorkbench } from './workbench.mjs';
import { copySamples } from './workspace.mjs';

/**
 * Calls `act` with a `LastingVscode` of extension/test/life/vscode-profile.ts. A second window gets the other folder.
 * VS Code has a home folder of its own, so projects can have their default place.
 */
export async function withLastingVscode({ isLean }, act) {
  const profile = makeProfile({ 'kubelab.projectsFolder': undefined });
  const home = path.join(profile.folder, 'home');
  const id = `${manifest.publisher}.${manifest.name}`;
  const storage = path.join(profile.userData, 'User/globalStorage', id);
  const [folder, otherFolder] = [copySamples(profile.folder), path.join(profile.folder, 'other')];
  for (const each of [otherFolder, home]) mkdirSync(each);
  let server, context, port;
  const openWindow = async (wanted = context === undefined ? folder : otherFolder) => {
    server ??= await startCodeServer(profile, { port, home, isLean });
    port = new URL(server.url).port;
    context ??= await openChromiumProfile(path.join(profile.folder, 'browser'), browserFlags);
    return (await openWorkbench({ newContext: () => context }, server, { folder: wanted, isLean })).page;
  };
  const quit = async () => {
    try {
      // VS Code saves its state when its page unloads.
      for (const page of context?.pages() ?? []) await page.goto(`${server.url}/healthz`);
    } finally {
      await context?.close();
      await server?.stop();
      server = context = undefined;
    }
  };
  const install = () => installVsix(profile, vsixFile, { isLean });
  try {
    await install();
    await act({
      folder,
      otherFolder,
      home,
      storage,
      userData: profile.userData,
      openWindow,
      pages: () => context?.pages() ?? [],
      quit,
      install,
      uninstall: () => uninstallExtension(profile, id),
    });
  } finally {
    await quit().finally(() => removeProfile(profile));
  }
}
