// Runs scripts in a simulated container, in the same folder and with the same environment as the real busybox.
import { createBaseImage } from '../../unix/files/base-image.ts';
import { ROOT, Volume } from '../../unix/files/volume.ts';
import type { Toolkit } from '../../unix/program.ts';
import { runCommand } from '../../unix/testing.ts';
import type { Tool } from '../../unix/tool.ts';
import { tools } from '../../unix/tools/registry.ts';
import { SCRIPT_FOLDER, type ScriptResult, type Setting } from './script-files.ts';

const TIME_LIMIT_MS = 60_000;

/** Starts a command as another process than the first, which no signal from inside can end. */
const launcher: Tool = {
  names: ['launcher'],
  *run(process) {
    const child = process.start(process.argv.slice(1));
    return child.ok ? yield* child.value.wait() : 127;
  },
};

/** `runCommand` builds an image for each list of tools, so all scripts share one list. */
const moreTools = [launcher];

const images = { busybox: createImage('busybox'), gnu: createImage('gnu') };

export function runSimulated(script: string, { shell, toolkit }: Setting): ScriptResult {
  const environment = {
    LC_ALL: 'C',
    PATH: toolkit === 'gnu' ? '/usr/bin:/bin:/usr/sbin' : '/bin',
    HOME: SCRIPT_FOLDER,
    PWD: SCRIPT_FOLDER,
  };
  const volume = new Volume({ base: images[toolkit] });
  try {
    const { stdout, stderr, exitCode } = runCommand(['launcher', shell, '-c', script], {
      tools: moreTools,
      environment,
      folder: SCRIPT_FOLDER,
      timeoutMs: TIME_LIMIT_MS,
      system: { volume },
    });
    return { output: stdout, errors: stderr, exitCode };
  } catch (error) {
    return { output: '', errors: `crashed: ${error instanceof Error ? error.stack : String(error)}`, exitCode: -1 };
  }
}

function createImage(toolkit: Toolkit): Volume {
  // Debian has no ash. An image with both shells counts as unknown.
  const own =
    toolkit === 'gnu' ? tools.map((tool) => ({ ...tool, names: tool.names.filter((name) => name !== 'ash') })) : tools;
  const volume = new Volume({ base: createBaseImage([...own, launcher], toolkit) });
  const [, parent = '', name = ''] = SCRIPT_FOLDER.split('/');
  const folder = volume.folder(volume.folder(ROOT).entries.get(parent) ?? ROOT);
  volume.create(folder, name, { type: 'folder' }, { uid: 0, gid: 0, mode: 0o700, nowS: 0 });
  return volume.freeze();
}
