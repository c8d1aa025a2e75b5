// Tells a question after `kubelab help` from the name of a command.

/**
 * `usage`: the help of the command that the first word names. A question can also begin with one, as in "why Pending".
 */
export function isHelpQuery([first = '', ...others]: readonly string[], usage: string | undefined): boolean {
  if (usage === undefined) return others.length > 0 || !/^(?:|-h|(?:--)?(?:help|version))$/.test(first);
  // A subcommand has at most three words, and the help of its command names them.
  const named = new Set(usage.match(/\w+/g));
  return others.length > 2 || others.some((word) => /^(?:\w+|[A-Z]\w*:\S+)\??$/.test(word) && !named.has(word));
}
