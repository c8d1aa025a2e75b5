// Tells observers why a database has turned a client away. The client itself learns only what the real server would
// say.
import type { Connection, DatabaseProduct, ServerFault } from '../network.ts';
import type { Bytes } from '../program.ts';

interface LoginFacts {
  /** The user exists. */
  readonly isKnown: boolean;
  readonly hasPassword: boolean;
}

export function refusedLogin(product: DatabaseProduct, user: Bytes, { isKnown, hasPassword }: LoginFacts): ServerFault {
  const ofPassword = hasPassword ? 'wrong password' : 'no password';
  return { type: 'login', product, user, reason: isKnown ? ofPassword : 'unknown user' };
}

/** `start`: the first four bytes of a message. */
export function noteWebClient({ carries }: Connection, expected: DatabaseProduct, start: Bytes | undefined): void {
  if (start === 'GET ' || start === 'HEAD' || start === 'POST')
    carries?.onFault({ type: 'protocol', expected, got: 'HTTP' });
}
