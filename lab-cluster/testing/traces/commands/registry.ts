// Lists the kubectl commands that a recorded session can contain. A new one needs a file in this folder and a line
// here.
import type { ReplayedCommand } from '../define-command.ts';
import { certificateApproveCommand, certificateDenyCommand } from './certificate.ts';
import {
  annotateCommand,
  labelCommand,
  patchCommand,
  scaleCommand,
  setImageCommand,
  setResourcesCommand,
  setSelectorCommand,
  setEnvCommand,
  setServiceAccountCommand,
} from './change.ts';
import { autoscaleCommand, createCommand, exposeCommand, runCommand } from './create.ts';
import { deleteCommand, waitCommand } from './delete.ts';
import { applyCommand, replaceCommand } from './manifests.ts';
import { cordonCommand, drainCommand, taintCommand, uncordonCommand } from './nodes.ts';
import { readCommands } from './read.ts';
import {
  rolloutPauseCommand,
  rolloutRestartCommand,
  rolloutResumeCommand,
  rolloutStatusCommand,
  rolloutUndoCommand,
} from './rollout.ts';

const commands: readonly ReplayedCommand[] = [
  readCommands,
  applyCommand,
  replaceCommand,
  createCommand,
  runCommand,
  exposeCommand,
  autoscaleCommand,
  patchCommand,
  scaleCommand,
  setImageCommand,
  setResourcesCommand,
  setSelectorCommand,
  setEnvCommand,
  setServiceAccountCommand,
  annotateCommand,
  labelCommand,
  deleteCommand,
  waitCommand,
  rolloutStatusCommand,
  rolloutUndoCommand,
  rolloutPauseCommand,
  rolloutResumeCommand,
  rolloutRestartCommand,
  cordonCommand,
  uncordonCommand,
  drainCommand,
  taintCommand,
  certificateApproveCommand,
  certificateDenyCommand,
];

const byName = new Map(commands.flatMap((command) => command.names.map((name) => [name, command] as const)));

/** Finds a command by its first two words, or by the first one. Returns how many words its name has. */
export function findCommand(
  words: readonly string[],
): { readonly command: ReplayedCommand; readonly length: number } | undefined {
  for (const length of [2, 1]) {
    const command = byName.get(words.slice(0, length).join(' '));
    if (command !== undefined) return { command, length };
  }
  return undefined;
}
