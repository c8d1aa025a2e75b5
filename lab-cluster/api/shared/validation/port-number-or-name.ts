// Validates a port that is a number or the name of a container's port. Models pkg/apis/core/validation
// ValidatePortNumOrName.
import { invalid, notSupported, required } from '../errors/field-errors.ts';
import { portName, portNumber } from '../names/names.ts';
import type { Errors } from './common-rules.ts';

export function validatePortNumberOrName(errors: Errors, at: string, port: number | string): void {
  const problems = typeof port === 'number' ? portNumber(port) : portName(port);
  for (const problem of problems) errors.push(invalid(at, port, problem));
}

const PROTOCOLS = ['SCTP', 'TCP', 'UDP'];

export function validateProtocol(errors: Errors, at: string, protocol: string | undefined): void {
  if (protocol === undefined || protocol === '') errors.push(required(at));
  else if (!PROTOCOLS.includes(protocol)) errors.push(notSupported(at, protocol, PROTOCOLS));
}
