// Installs WebKitGTK's driver and a display for it, if they are missing.
import { installWithApt } from './apt.mjs';
import { findProgram } from './programs.mjs';

export async function ensureWebkit(say) {
  if (findProgram('WebKitWebDriver') && findProgram('Xvfb')) return;
  const problem = await installWithApt(['webkit2gtk-driver', 'xvfb'], say);
  if (problem !== '') throw new Error(problem);
}
