// Tells kubelab's own bugs from the mistakes of users and the problems of their computers.

/**
 * Begins the message of a broken invariant. It also marks a bug whose text has passed from a worker or a server to its
 * client.
 */
export const BUG_MARK = 'bug in the lab: ';

/** How JavaScript engines report wrong code. Node, browsers and parsers also use these error types for wrong input. */
const WRONG_CODE =
  /^Cannot (?:read|set|destructure|convert|assign|add|access|use 'in')|^can't (?:access|find variable)|\bis not (?:a function|a constructor|an object|iterable|defined)\b|\bis (?:undefined|null)$/i;
/** Too little memory, an error of the operating system or the network, or a missing part of the installation. */
const COMPUTER_PROBLEM =
  /[Oo]ut of memory|allocation failed|(?:^|: )E[A-Z]{2,}: |Install kubelab again|Cannot find module|NetworkError|Failed to (?:fetch|load)|Reload the page/;

/**
 * For a place that also catches expected errors. Returns the message and stack of a bug, and undefined for any other
 * error.
 */
export function bugIn(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const isWrongCode = (error instanceof TypeError || error instanceof ReferenceError) && WRONG_CODE.test(error.message);
  return isWrongCode || error.message.startsWith(BUG_MARK) ? detailsOf(error) : undefined;
}

/** Like `bugIn`, for an error that no code has expected. Only the problems of the computer are not bugs. */
export function bugInCrash(error: unknown): string | undefined {
  if (error instanceof Error && 'syscall' in error) return undefined;
  return COMPUTER_PROBLEM.test(messageOf(error)) ? undefined : detailsOf(error);
}

/** The text to send to another thread or process. `bugIn` recognises a bug in an Error with this message. */
export function textToSend(error: unknown, findBug = bugIn): string {
  const bug = findBug(error);
  return bug === undefined ? messageOf(error) : BUG_MARK + bug;
}

/** The message of an expected error. It throws a bug again, so that the user gets a bug report. */
export function expectedMessage(error: unknown): string {
  if (bugIn(error) !== undefined) throw error;
  return messageOf(error);
}

/** The error for the `failure` in the state of a cluster. */
export function clusterStopped(failure: string): Error {
  return new Error(failure.startsWith(BUG_MARK) ? failure : `the cluster has stopped: ${failure}`);
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function detailsOf(error: unknown): string {
  const message = messageOf(error);
  // A sent bug already has the stack that matters.
  if (message.startsWith(BUG_MARK) && /\n(?: +at |.*@)/.test(message)) return message.slice(BUG_MARK.length);
  const stack = (error instanceof Error && error.stack) || message;
  // Only V8 puts the message into the stack.
  return (stack.includes(message) ? stack : `${message}\n${stack}`).replace(BUG_MARK, '');
}
