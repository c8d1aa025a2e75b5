// Runs scripts with the busybox or the GNU tools that are installed on this computer, each in an empty temporary
// folder.
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { SCRIPT_FOLDER, type ScriptResult, type Setting } from './script-files.ts';

const TIME_LIMIT_MS = 5000;
const MAX_OUTPUT_BYTES = 1 << 20;

export class RealBusybox {
  /** Contains `bin`, with a link for each applet, and the folders of the scripts. */
  readonly #folder = mkdtempSync('/tmp/busybox-');
  readonly #bin = join(this.#folder, 'bin');

  constructor() {
    mkdirSync(this.#bin);
    const busybox = execFileSync('sh', ['-c', 'command -v busybox'], { encoding: 'utf8' }).trim();
    for (const applet of execFileSync(busybox, ['--list'], { encoding: 'utf8' }).trim().split('\n'))
      symlinkSync(busybox, join(this.#bin, applet));
  }

  async run(script: string, setting: Setting): Promise<ScriptResult> {
    // `/tmp/` and six characters: as long as SCRIPT_FOLDER, so that tables with paths keep their widths.
    const folder = mkdtempSync('/tmp/');
    const result = await this.#runIn(folder, script, setting);
    rmSync(folder, { recursive: true, force: true });
    return result;
  }

  close(): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #runIn(folder: string, script: string, { shell, toolkit }: Setting): Promise<ScriptResult> {
    const isGnu = toolkit === 'gnu';
    const environment = { LC_ALL: 'C', PATH: isGnu ? '/usr/bin:/bin:/usr/sbin' : this.#bin, HOME: folder, PWD: folder };
    const program = shell === 'bash' ? '/bin/bash' : isGnu ? '/bin/dash' : join(this.#bin, 'sh');
    // Node passes arguments as UTF-8.
    const child = spawn(program, ['-c', Buffer.from(script, 'latin1').toString('utf8')], {
      argv0: shell,
      cwd: folder,
      env: environment,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const output = collect(child.stdout);
    const errors = collect(child.stderr);
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => end(child.pid), TIME_LIMIT_MS);
      child.once('error', reject);
      child.once('close', (code, signal) => {
        clearTimeout(timer);
        end(child.pid);
        const normal = (text: string): string => text.replaceAll(folder, SCRIPT_FOLDER).replaceAll(this.#bin, '/bin');
        resolve({
          output: normal(output()),
          errors: normal(errors()),
          exitCode: code ?? (signal === 'SIGKILL' ? 137 : 143),
        });
      });
    });
  }
}

/** Ends the processes that a script left behind. */
function end(group: number | undefined): void {
  try {
    if (group !== undefined) process.kill(-group, 'SIGKILL');
  } catch {
    // All have ended.
  }
}

function collect(stream: NodeJS.ReadableStream): () => string {
  const chunks: Buffer[] = [];
  let size = 0;
  stream.on('data', (chunk: Buffer) => {
    size += chunk.length;
    if (size <= MAX_OUTPUT_BYTES) chunks.push(chunk);
  });
  return () => Buffer.concat(chunks).toString('latin1');
}
