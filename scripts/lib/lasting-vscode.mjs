// A VS Code that can be ended and started again with the same profile. A part of that profile is in the browser's storage.
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { openChromiumProfile } from './chromium.mjs';
import { installVsix, makeProfile, removeProfile, startCodeServer } from './code-server.mjs';
import { shootWindow } from './lean-vscode.mjs';
import { vsixFile } from './paths.mjs';
import { browserFlags, openWorkbench } from './workbench.mjs';
import { copySamples } from './workspace.mjs';

/** Calls `act` with `{ folder, openWindow, quit }`. A second window gets another folder, as on a desktop. A failure writes `screenshot`. */
export async function withLastingVscode(screenshot, act) {
  const profile = makeProfile();
  const [folder, otherFolder] = [copySamples(profile.folder), path.join(profile.folder, 'other')];
  mkdirSync(otherFolder);
  let server, context, port;
  const openWindow = async () => {
    const wanted = context === undefined ? folder : otherFolder;
    server ??= await startCodeServer(profile, { port });
    port = new URL(server.url).port;
    context ??= await openChromiumProfile(path.join(profile.folder, 'browser'), browserFlags);
    return (await openWorkbench({ newContext: () => context }, server, { folder: wanted })).page;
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
  try {
    await installVsix(profile, vsixFile);
    await act({ folder, openWindow, quit });
  } catch (error) {
    const page = context?.pages().at(-1);
    if (page !== undefined) await shootWindow(page, screenshot);
    throw error;
  } finally {
    await quit().finally(() => removeProfile(profile));
  }
}
