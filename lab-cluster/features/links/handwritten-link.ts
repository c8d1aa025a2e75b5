// Reads the query of a link that was written by hand. docs/teach/teachers.md describes it, and every later release must
// read it.
import { checkedLink, type Link } from './link-format.ts';

const OPTIONS = ['workers', 'preset', 'kubernetes'];
const EXAMPLE = 'run=kubectl+get+nodes';

/** Throws an error that says how to repair the link. */
export function readHandwrittenLink(query: string): Link {
  const commands: string[] = [];
  const options: Record<string, string | number> = {};
  for (const part of query.split('&')) {
    const [, name = '', encoded = ''] = /^([^=]*)=?(.*)/s.exec(part) ?? [];
    // Ignoring a part could run half of a command, so each one must be known.
    if (name !== 'run' && !OPTIONS.includes(name)) throw new Error(unknownPart(name, query));
    const value = decoded(encoded).trim();
    if (value === '') throw new Error(`its parameter ${name} needs a value`);
    if (name === 'run') commands.push(value);
    else if (name in options) throw new Error(`it must have the parameter ${name} only once`);
    else options[name] = name === 'workers' ? Number(value) : value;
  }
  return checkedLink({ options, commands });
}

function unknownPart(name: string, query: string): string {
  if (query === '') return `it needs a command after the "?", such as ${EXAMPLE}`;
  const advice = 'Write an & inside a command as %26';
  return name === ''
    ? `it has an & with no parameter after it. ${advice}`
    : `it has the unknown parameter "${name.slice(0, 40)}". A link can have run, workers, preset and kubernetes. ${advice}`;
}

function decoded(value: string): string {
  try {
    return decodeURIComponent(value.replaceAll('+', ' '));
  } catch {
    throw new Error('it has a % that isn’t part of a valid escape. Write a percent sign as %25');
  }
}
