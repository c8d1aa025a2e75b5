// Recognises the API server's error for a field that cannot change.

/** Kubernetes has no reason code for this, only these wordings. */
export function isImmutable({ message }: { readonly message: string }): boolean {
  return /immutable|updates .*are forbidden|may not change|cannot change roleRef/.test(message);
}
