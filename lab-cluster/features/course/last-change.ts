// Finds the learner's last change in the inputs of a cluster, for an undo.
import type { LoggedInput } from '../../cluster/cluster-types.ts';
import { splitActionMark } from '../../api/shared/requests/action-mark.ts';
import { mayChange } from '../../cluster/time/undoable-change.ts';

/** Inputs that follow each other within this time count as one command, also without a mark. */
const ONE_COMMAND_US = 300_000;

/** Returns the first input of the last command that changed something, from the event `since` on. */
export function lastChange(inputs: readonly LoggedInput[], since: number): LoggedInput | undefined {
  return commandsFrom(inputs, since).at(-1);
}

/** The same for the command that follows the one at the event `at`. */
export function nextChange(inputs: readonly LoggedInput[], at: number): LoggedInput | undefined {
  return commandsFrom(inputs, at)[1];
}

function commandsFrom(inputs: readonly LoggedInput[], since: number): readonly LoggedInput[] {
  const changes = inputs.filter(({ eventCount, input }) => eventCount >= since && mayChange(input));
  const begun = new Set<string>();
  return changes.filter(({ atUs, input }, index) => {
    const id = 'request' in input ? splitActionMark(input.request).mark?.id : undefined;
    if (id !== undefined && begun.has(id)) return false;
    if (id !== undefined) begun.add(id);
    return atUs - (changes[index - 1]?.atUs ?? Number.NEGATIVE_INFINITY) > ONE_COMMAND_US;
  });
}
