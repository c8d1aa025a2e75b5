// Packs the CLI and its library for npm.
import { repositoryFields } from './details-page.mjs';
import { cleanEnv, mustRun } from './exec.mjs';
import { inCopyOf } from './manifest.mjs';
import { root } from './paths.mjs';

/** Returns the package's `filename` in `folder`, and its `size` in bytes. npm first runs prepare.mjs, which completes the build. */
export async function packCommand(folder, publicUrl) {
  const pack = async (cwd) => {
    const { output } = await mustRun('npm', ['pack', '--json', '--ignore-scripts=false', '--pack-destination', folder], {
      cwd,
      env: cleanEnv(),
    });
    return Object.values(JSON.parse(/^[[{]$.*^[\]}]$/ms.exec(output)[0]))[0];
  };
  const packed = await pack(root);
  if (publicUrl === undefined) return packed;
  const files = packed.files.map((file) => file.path);
  return inCopyOf(files, repositoryFields(publicUrl), pack);
}
