// Maps the reasons for which a pull fails to those that a container runtime can tell apart.

/** Simplified: every registry answers for a withdrawn image as Docker Hub does, as if it had never existed. */
export function pullProblemOf<Reason extends string>(reason: Reason): Exclude<Reason, 'withdrawn'> | 'repository' {
  return reason === 'withdrawn' ? 'repository' : (reason as Exclude<Reason, 'withdrawn'>);
}
