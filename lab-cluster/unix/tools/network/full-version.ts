// Decides between busybox's small version of a network tool and the one that distributions have.
import type { Process } from '../../program.ts';

/** An image has the full version if it has no busybox, or if its file names the tool. */
export function hasFullVersion({ files }: Process, name: string): boolean {
  return !files.facts('/bin/busybox').ok || files.facts(`/usr/local/bin/${name}`).ok;
}
