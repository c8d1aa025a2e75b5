// Divides the inputs of a cluster into the learner's commands, to find the one that has deleted an object. Any command
// that may have done so counts, because this is asked while it runs. Which change Undo takes back is another question.
import type { LoggedInput } from '../../../cluster/cluster-types.ts';
import { splitActionMark } from '../../../api/shared/requests/action-mark.ts';
import { mayChange } from '../../../cluster/time/undoable-change.ts';

/** Inputs that follow each other within this time count as one command, also without a mark. */
const ONE_COMMAND_US = 300_000;

/** Returns the first input of the last command that may have changed something, from the event `since` on. */
export function lastCommand(inputs: readonly LoggedInput[], since: number): LoggedInput | undefined {
  return commandsFrom(inputs, since).at(-1);
}

/** The same for the command that follows the one at the event `at`. */
export function nextCommand(inputs: readonly LoggedInput[], at: number): LoggedInput | undefined {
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
