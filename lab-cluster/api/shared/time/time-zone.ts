// Checks the name of a time zone, with Go's error message.
import { ruleOfZone } from './time-zone-rules.ts';

/** Models the error of time.LoadLocation, which needs the exact name in the database. */
export function timeZoneProblem(name: string): string | undefined {
  return name === '' || name === 'UTC' || name === 'Local' || ruleOfZone(name) !== undefined
    ? undefined
    : `unknown time zone ${name}`;
}
