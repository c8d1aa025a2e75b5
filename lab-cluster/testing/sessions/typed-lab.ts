// A started lab into whose cluster tests type commands.
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { LabExtras } from '../../host/lab-extras.ts';
import type { BookmarkRow, LabOptions } from '../../host/protocol.ts';
import { DirectLab } from './direct-lab.ts';

export class TypedLab extends DirectLab {
  static async start(options: LabOptions = {}, extras: LabExtras = {}): Promise<TypedLab> {
    const lab = new TypedLab(extras);
    await lab.call('start', { workers: 2, paused: true, ...options });
    return lab;
  }

  get bookmarks(): readonly BookmarkRow[] {
    return this.state?.past?.bookmarks ?? [];
  }

  /** Returns what the script printed. Throws an error if it fails. */
  type(script: string): string {
    const { output, exitCode } = new ScriptRunner(this.cluster).run(`set -e\n${script}`, 180_000);
    if (exitCode !== 0) throw new Error(`${script}\n${output}`);
    return output.trim();
  }

  wait(seconds: number): void {
    this.cluster.runUntil(this.cluster.nowUs + seconds * 1_000_000);
  }
}
